---
# A cluster of its own, because its disks are small and fill up.
