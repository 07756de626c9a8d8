---
# A host that cannot be read is reported with all others.
- name: Adoption | Read this host
  kraftops.kafka.kafka_installation_info:
    resources: true
  register: __kafka_installations
  failed_when: false
  ignore_unreachable: true
