---
# Rules of the JMX exporter for a worker of Kafka Connect: four series for the worker, and three for each task. The states of tasks come from
# the probe, because a task that no worker runs has no bean. Kafka puts a connector's name in quotes if it has special characters.
lowercaseOutputName: true
includeObjectNames:
  - "kafka.connect:type=connect-worker-metrics"
  - "kafka.connect:type=connect-worker-rebalance-metrics"
  - "kafka.connect:type=source-task-metrics,*"
  - "kafka.connect:type=sink-task-metrics,*"
  - "kafka.connect:type=task-error-metrics,*"
rules:
  # kafka_connect_worker_connectors and kafka_connect_worker_tasks
  - pattern: '^kafka\.connect<type=connect-worker-metrics><>(connector|task)-count:'
    name: kafka_connect_worker_$1s
    type: GAUGE
    cache: true
  - pattern: '^kafka\.connect<type=connect-worker-rebalance-metrics><>rebalancing:'
    name: kafka_connect_worker_rebalancing
    type: GAUGE
    cache: true
  - pattern: '^kafka\.connect<type=connect-worker-rebalance-metrics><>completed-rebalances-total:'
    name: kafka_connect_worker_rebalances_total
    type: COUNTER
    cache: true
  - pattern: '^kafka\.connect<type=(source|sink)-task-metrics, connector="?(.+?)"?, task=(\d+)><>(?:source-record-write|sink-record-send)-total:'
    name: kafka_connect_task_records_total
    type: COUNTER
    labels: {type: "$1", connector: "$2", task: "$3"}
    cache: true
  - pattern: '^kafka\.connect<type=task-error-metrics, connector="?(.+?)"?, task=(\d+)><>total-(records-skipped|record-failures):'
    name: kafka_connect_task_$3_total
    type: COUNTER
    labels: {connector: "$1", task: "$2"}
    cache: true
