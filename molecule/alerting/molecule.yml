---
# Two monitoring hosts beside the smallest cluster, all hardened.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --hardened
