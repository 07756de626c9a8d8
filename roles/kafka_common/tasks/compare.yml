---
# Compare the components of a host with their desired state. Changes nothing. The plan shows what differs, and only that is set up.
- name: Compare | Compare the components of this host
  kraftops.kafka.component_info:
    digest_key: "{{ __kafka_digest_key }}"
    roles: "{{ __kafka_group | default('kafka') | kraftops.kafka.tagged_components(__kafka_run_tags, ansible_skip_tags) }}"
  register: __kafka_compared
