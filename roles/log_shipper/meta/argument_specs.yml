---
argument_specs:
  main:
    short_description: (Internal) Ships Kafka's own logs to a search server
    description:
      - Sends the events of the server, controller, state change, request, cleaner and authorizer logs to Elasticsearch or OpenSearch, with
        a separate rsyslog instance. See docs/log_shipping.md.
      - Internal. Run the playbook C(kraftops.kafka.site).
    options:
      log_shipper_enabled:
        type: bool
        description: >-
          Send Kafka's own logs to a search server. If false, the shipper is removed from the hosts, except for the system's packages.
        default: false
      log_shipper_urls:
        type: list
        elements: str
        description: >-
          Addresses of the search servers (Elasticsearch 8 or 9, OpenSearch 2 or 3), each with scheme and port, such as
          https://search-1:9200.
        default: []
      log_shipper_user:
        type: str
        description: User for HTTP basic authentication; empty for none.
        default: ""
      log_shipper_password:
        type: str
        description: Password for HTTP basic authentication; empty for none.
        default: ""
      log_shipper_ca:
        type: str
        description: >-
          CA certificates for the search servers, as PEM text; empty for those that the host trusts.
        default: ""
      log_shipper_require:
        type: bool
        description: >-
          Fail if no search server answers during a run. By default that is only a warning, and a later run starts the shipper.
        default: false
      log_shipper_index_settings:
        type: dict
        description: "Additional index settings for the template, such as {index.lifecycle.name: kafka-logs}."
        default: {}
      log_shipper_template_priority:
        type: int
        description: Priority of the index template; Elasticsearch's own template for logs has 100.
        default: 200
      log_shipper_queue_size:
        type: int
        description: >-
          Maximum number of events in memory that wait for the search server; more events wait in Kafka's log files.
        default: 20000
      log_shipper_batch_size:
        type: int
        description: Maximum number of events per request.
        default: 500
      log_shipper_event_size:
        type: int
        description: Maximum size of an event in bytes; longer ones are split into several documents.
        default: 262144
      log_shipper_checkpoint_interval:
        type: int
        description: Seconds between checkpoints; a restart resumes from the last one.
        default: 10
      log_shipper_memory_max:
        type: str
        description: Memory limit of the shipper, in systemd's format.
        default: "256M"
