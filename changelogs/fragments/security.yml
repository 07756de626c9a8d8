---
major_changes:
  - kafka_security - ``tls+scram``, the default, starts a new cluster with TLS on all listeners, a certificate authority of its own, and ACLs.
    Nodes, tools and exporters connect with certificates; no node has a password. Certificates are renewed by ``site.yml`` with a rolling restart.
  - security.yml - takes a running cluster from plaintext to TLS, or back, in three rolling restarts while clients go on.
  - kafka_listeners - more listeners for clients, for example with an address for those outside.
  - kafka_users - users with passwords or certificates, what they may produce and consume, and quotas, as code; ``users.yml`` and ``site.yml`` manage them.
  - kafka_security - with ``tls``, clients log in with certificates instead of passwords.
  - kafka_quotas - declares quotas of client ids and addresses, and default quotas. Backups have them too.
