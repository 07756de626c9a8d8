---
bugfixes:
  - recover_quorum.yml failed on a new host, after it had stopped all controllers. It now sets such a host up before it stops any.
