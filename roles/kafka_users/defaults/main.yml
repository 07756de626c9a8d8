---
# Users by name, for clusters with TLS. Each has a password, and what it may do (docs/users.md):
#   shop: {password: "{{ vault_shop_password }}", produce: [orders], consume: {topics: [payments-*], groups: [shop]}}
#   "CN=partner,O=Example": {produce: [orders]}   # logs in with a certificate that has this subject
#   billing: {keep_password: true, produce: [invoices]}   # exists already, with a password that stays as it is
kafka_users: {}

# Permissions that the above cannot express: {principal: shop, operation: describe, cluster: true}.
kafka_acls: []

# Quotas for client ids, addresses, or each user: {user: "*", quota: {producer_byte_rate: 10485760}}.
kafka_quotas: []

# Remove ACLs of declared users that are not declared themselves.
kafka_acls_remove: false
