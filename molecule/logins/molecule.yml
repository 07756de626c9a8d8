---
# Three combined nodes with TLS and ACLs, and a monitoring host that also has the clients and the token issuer.
