---
KafkaTieredCopyStalled:
  labels: {cluster: a, instance: b1, node_id: "11"}
  from: 1m
  settles: 2m
  series:
    kafka_server_brokertopicmetrics_remotecopyerrors_total{cluster="a", instance="b1", node_id="11"}: $errors
    kafka_server_brokertopicmetrics_remotecopylagsegments{cluster="a", instance="b1", node_id="11"}: $waiting
    kafka_server_brokertopicmetrics_remotecopybytes_total{cluster="a", instance="b1", node_id="11"}: $copied
  fires:
    - {errors: 0+1, waiting: 0, copied: 500}
    - {errors: 0+1, waiting: 3, copied: 0+500}
    - {errors: 4, waiting: 1, copied: 500}
  quiet:
    - {errors: 4, waiting: 3, copied: 0+500}
    - {errors: 4, waiting: 0, copied: 500}
