---
# One node and one worker, with TLS, logins and ACLs. The worker's host also has the database and the repository.
