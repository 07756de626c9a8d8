---
# One node, two workers and a monitoring host, with TLS, logins and ACLs.
