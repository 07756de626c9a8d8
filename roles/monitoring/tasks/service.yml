---
- name: Service | Run or remove the proxy of the JMX exporter
  kraftops.kafka.systemd_units:
    units: "{{ __monitoring_proxy_units if __monitoring_has_proxy else [] }}"
    gone: "{{ __monitoring_proxy_unit }}"
  when: __monitoring_has_proxy or 'systemd_units' in __kafka_compared.components.monitoring.steps | default({})
