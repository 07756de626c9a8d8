---
# Two clusters of one node each, and a monitoring host, with TLS, logins and ACLs.
