---
# Three combined nodes with TLS, logins and ACLs, on which real applications run, and a monitoring host at twenty times the usual pace.
