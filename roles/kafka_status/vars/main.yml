---
__kafka_status_hosts: "{{ groups['kafka'] | kraftops.kafka.status_hosts(hostvars) }}"
