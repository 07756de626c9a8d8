---
# A cluster of its own, because it loses power and disks, and is uninstalled in the end.
