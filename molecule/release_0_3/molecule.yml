---
# A cluster of its own, because version 0.3.0 sets it up: three combined nodes with the default security, and a monitoring host.
ansible:
  env:
    KRAFTOPS_OLD_EXPORTER: "yes"
