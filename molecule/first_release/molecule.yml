---
# A cluster of its own, because the build 66ae3f4 sets it up: three controllers and three brokers without TLS, and a monitoring host.
ansible:
  env:
    KRAFTOPS_OLD_EXPORTER: "yes"
