---
# What the inventory declares. An aggregation over no series returns nothing, so a rule that only counts reporting nodes stays silent when all
# of them are down; the alerts compare with these records instead. `each` creates one rule per cluster or node.
groups:
  - name: kafka_inventory
    rules:
      - record: kafka:cluster:expected
        each: cluster
        expr: vector(1)
      # Only monitored: the collection's own checks do not run on its hosts.
      - record: kafka:cluster:external
        each: external
        expr: vector(1)
      # A cluster that was taken over as it is has none until the inventory gives the exporter a login.
      - record: kafka:lag_exporter:expected
        each: lag_exporter
        expr: vector(1)
      - record: kafka:canary:expected
        each: canary
        expr: vector(1)
      - record: kafka:controllers:expected
        each: cluster
        expr: vector([[ controllers ]])
      - record: kafka:brokers:expected
        each: cluster
        expr: vector([[ brokers ]])
      - record: kafka:node:expected
        each: node
        expr: vector(1)
      - record: kafka:controllers:up
        expr: count by (cluster) (up{job="kafka", role=~"controller|combined"} == 1) or kafka:controllers:expected * 0
      - record: kafka:brokers:up
        expr: count by (cluster) (up{job="kafka", role=~"broker|combined"} == 1) or kafka:brokers:expected * 0
