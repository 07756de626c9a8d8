---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host with the built-in lag exporter.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --hardened
