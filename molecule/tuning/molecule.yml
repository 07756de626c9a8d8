---
# Three combined nodes whose memory the tests change.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --no-heap
