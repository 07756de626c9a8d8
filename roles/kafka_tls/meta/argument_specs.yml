---
argument_specs:
  main:
    short_description: (Internal) Certificates of a Kafka node
    description:
      - Issues the certificates of a node in a cluster with TLS, and renews them in time.
      - The cluster has its own certificate authority on the control node, or uses that of a company. Private keys that are created on the
        hosts never leave them.
      - Internal. Run the playbook C(kraftops.kafka.certificates).
    options:
      kafka_tls_mode:
        description: 'Who signs the certificates: own, the cluster''s own authority, which the first run creates; csr, another one, to which
          you send the requests of the hosts; files, another one, from which you have certificates with their keys (docs/certificates.md).'
        type: str
        choices: [own, csr, files]
        default: own
      kafka_tls_dir:
        description: 'Folder on the control node with the cluster''s certificate authority, or the requests or certificates of its hosts; empty
          for .kafka_tls/<cluster> beside the inventory. Back it up: without its key, no node can be added and no certificate renewed. Keys may
          be encrypted with Ansible Vault.'
        type: str
        default: ''
      kafka_tls_days:
        description: Lifetime of certificates in days. They are renewed when a third of it is left. The authority lives ten times as long.
        type: int
        default: 397
      kafka_tls_names:
        description: Further names and addresses by which clients reach this host, such as that of a load balancer. Certificates always have
          kafka_address.
        type: list
        elements: str
        default: []
      kafka_super_users:
        description: 'More users who may do everything, besides the subjects that we request. Needed if another authority gives the nodes''
          certificates subjects of its own: CN=broker-1,O=example.'
        type: list
        elements: str
        default: []
      kafka_monitor_principal:
        description: The subject of the lag exporter's certificate, if another authority changes it, or in an adopted cluster.
        type: str
        default: ''
