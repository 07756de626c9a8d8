---
# A cluster of its own, because its controllers lose their disks: three combined nodes, secured from their first start.
