---
# Version 0.3.0 sets up two clusters of one node each, two workers and a monitoring host, with TLS, logins and ACLs.
ansible:
  env:
    KRAFTOPS_OLD_EXPORTER: "yes"
