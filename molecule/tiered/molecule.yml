---
# Three combined nodes with TLS, logins and ACLs, and a monitoring host. The tests add the plug-in.
