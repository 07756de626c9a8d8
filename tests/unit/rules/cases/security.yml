---
KafkaCertificateExpiresSoon:
  labels: {cluster: a, instance: b1, path: /etc/kafka/node.pem}
  series:
    kafka_tls_certificate_expiry_timestamp_seconds{cluster="a", instance="b1", path="/etc/kafka/node.pem"}: $expires
  # 29.9 and 30.2 days; the test takes an hour.
  fires: [{expires: 2583360}]
  quiet: [{expires: 2609280}]
KafkaCertificateExpiresVerySoon:
  labels: {cluster: a, instance: b1, path: /etc/kafka/node.pem}
  series:
    kafka_tls_certificate_expiry_timestamp_seconds{cluster="a", instance="b1", path="/etc/kafka/node.pem"}: $expires
  fires: [{expires: 596160}]
  quiet: [{expires: 613440}]
KafkaAuthenticationFailures:
  labels: {cluster: a, instance: b1, listener: CLIENT}
  from: 8m
  settles: 10m
  series:
    kafka_server_socketservermetrics_failed_authentication_total{cluster="a", instance="b1", listener="CLIENT", networkProcessor="0"}: $count
    kafka_server_socketservermetrics_failed_authentication_total{cluster="a", instance="b1", listener="CLIENT", networkProcessor="1"}: 0
  fires: [{count: 0+5.1}]
  quiet: [{count: 0+4.9}]
KafkaCertificateNotServed:
  labels: {cluster: a, instance: b1}
  series:
    kafka_tls_listener_outdated{cluster="a", instance="b1", listener="CLIENT_TLS"}: $outdated
    kafka_tls_listener_outdated{cluster="a", instance="b1", listener="INTERNAL"}: 0
  fires: [{outdated: 1}]
  quiet: [{outdated: 0}]
KafkaControllerLoginFailing:
  labels: {cluster: a, instance: b1}
  settles: 2m
  series: {'kafka_server_raftchannelmetrics_failed_authentication_total{cluster="a", instance="b1"}': $count}
  fires: [{count: 0+1}]
  quiet: [{count: 7}]
KafkaReauthenticationFailures:
  labels: {cluster: a, instance: b1, listener: CLIENT_TLS}
  settles: 2m
  series:
    kafka_server_socketservermetrics_failed_reauthentication_total{cluster="a", instance="b1", listener="CLIENT_TLS"}: $count
  fires: [{count: 0+1}]
  quiet: [{count: 7}]
KafkaPlaintextConnections:
  labels: {cluster: a}
  series:
    kafka_plaintext_connections{cluster="a", instance="b1", listener="CLIENT"}: $count
    kafka_plaintext_connections{cluster="a", instance="b2", listener="CLIENT"}: 0
  fires: [{count: 1}]
  quiet: [{count: 0}]
