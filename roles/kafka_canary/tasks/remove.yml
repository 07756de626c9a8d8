---
# Runs for one broker of a cluster that is uninstalled. A monitoring host that is down does not hold that up.
- name: Remove the canary of this cluster from the monitoring host
  delegate_to: "{{ __kafka_model.monitoring | first }}"
  ignore_unreachable: true
  block:
    - name: Canary | Stop it, and remove its unit
      kraftops.kafka.systemd_units:
        units: []
        gone: kafka_canary-{{ __kafka_canary_cluster.name }}.service

    - name: Canary | Remove its settings and its password
      kraftops.kafka.config_files:
        absent_globs: ["/etc/kafka_canary/{{ __kafka_canary_cluster.name }}.json", "/etc/kafka_canary/{{ __kafka_canary_cluster.name }}.env"]
