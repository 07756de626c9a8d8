---
# A cluster of its own, because the build 7d460eab sets it up: three combined nodes with the default security, and a monitoring host.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --image-for=broker-2=firewalls --image-for=broker-3=firewalls
    KRAFTOPS_OLD_EXPORTER: "yes"
