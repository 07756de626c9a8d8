---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host with the canary.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --hardened
