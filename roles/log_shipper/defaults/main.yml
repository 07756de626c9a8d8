---
# Send Kafka's own logs to a search server. If false, the shipper is removed from the hosts, except for the system's packages.
log_shipper_enabled: false
# Addresses of the search servers (Elasticsearch 8 or 9, OpenSearch 2 or 3), each with scheme and port: https://search-1:9200.
log_shipper_urls: []
# Name and password of HTTP basic authentication; empty for none.
log_shipper_user: ""
log_shipper_password: ""
# CA certificates for the search servers, as PEM text; empty for those that the host trusts.
log_shipper_ca: ""
# Fail if no search server answers during a run. By default that is only a warning, and a later run starts the shipper.
log_shipper_require: false
# Additional index settings for the template: {index.lifecycle.name: kafka-logs}.
log_shipper_index_settings: {}
# Priority of the index template; Elasticsearch's own template for logs has 100.
log_shipper_template_priority: 200
# Maximum number of events in memory that wait for the search server; more events wait in Kafka's log files.
log_shipper_queue_size: 20000
# Maximum number of events per request.
log_shipper_batch_size: 500
# Maximum size of an event in bytes; longer ones are split into several documents.
log_shipper_event_size: 262144
# Seconds between checkpoints; a restart resumes from the last one.
log_shipper_checkpoint_interval: 10
# Memory limit of the shipper, in systemd's format.
log_shipper_memory_max: 256M
