---
# Two clusters in one inventory, each as small as a cluster can be.
