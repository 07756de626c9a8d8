---
major_changes:
  - Clusters with TLS, logins, an authorizer, several listeners for clients, or other advertised addresses can be taken over as they are, with
    kafka_security set to found. Their secrets stay on their hosts.
minor_changes:
  - Clients can log in with SCRAM-SHA-256, PLAIN and OAUTHBEARER (kafka_sasl_mechanisms, kafka_oauth, and mechanisms in kafka_listeners).
  - An entry of kafka_listeners can have its own certificate and a bind_address.
  - kafka_host_properties sets Kafka's properties for one host.
bugfixes:
  - A user with state absent is locked out of SCRAM-SHA-256 too, if such a password was set by hand.
