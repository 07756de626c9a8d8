---
# Who signs the certificates: own, the cluster's own authority, which the first run creates; csr, another one, to which you send the requests of the
# hosts; files, another one, from which you have certificates with their keys (docs/certificates.md).
kafka_tls_mode: own

# Folder on the control node with the cluster's certificate authority, or the requests or certificates of its hosts; empty for .kafka_tls/<cluster>
# beside the inventory. Back it up: without its key, no node can be added and no certificate renewed. Keys may be encrypted with Ansible Vault.
kafka_tls_dir: ""

# Lifetime of certificates in days. They are renewed when a third of it is left. The authority lives ten times as long.
kafka_tls_days: 397

# Further names and addresses by which clients reach this host, such as that of a load balancer. Certificates always have kafka_address.
kafka_tls_names: []

# More users who may do everything, besides the subjects that we request. Needed if another authority gives the nodes' certificates subjects of its
# own: CN=broker-1,O=example.
kafka_super_users: []

# The subject of the lag exporter's certificate, if another authority changes it.
kafka_monitor_principal: ""
