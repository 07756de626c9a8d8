---
# A cluster of its own, because the build 99717142 sets it up: three combined nodes with the default security, and a monitoring host.
ansible:
  env:
    KRAFTOPS_OLD_EXPORTER: "yes"
