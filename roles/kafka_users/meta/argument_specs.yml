---
argument_specs:
  main:
    short_description: Manages the users of a cluster
    description:
      - Manages users, ACLs and quotas through one broker of the cluster; see P(kraftops.kafka.kafka_users#module).
      - For users. It takes the lock of the cluster, as the playbook C(kraftops.kafka.users) does.
    options:
      kafka_users:
        description: 'Users by name, for clusters with TLS. Each has a password, and what it may do: produce (topics),
          consume (topics and groups), transactional (ids), quota; state: absent locks it out. A user
          whose name is the subject of a certificate, or who has oauth: true, has no password. keep_password: true
          leaves the stored password of an existing user unchanged.'
        type: dict
        default: {}
      kafka_acls:
        description: 'Permissions that the above cannot express: {principal: shop, operation: describe, cluster: true}.
          state: absent removes one.'
        type: list
        elements: dict
        default: []
      kafka_quotas:
        description: 'Quotas for client ids, addresses, or each user: {user: "*", quota: {producer_byte_rate: 10485760}}.'
        type: list
        elements: dict
        default: []
      kafka_acls_remove:
        description: Remove ACLs of declared users that are not declared themselves; true, or the name of the cluster. For use on the
          command line (-e).
        type: raw
        default: false
