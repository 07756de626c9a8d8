---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host.
