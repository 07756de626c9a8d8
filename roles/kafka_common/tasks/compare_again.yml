---
# At the end of a run, compare the components that it has set up once more. The report fails if any still differs.
- name: Compare | Compare what was set up once more
  kraftops.kafka.component_info:
    digest_key: "{{ __kafka_digest_key }}"
    roles: >-
      {{ 'kafka' | kraftops.kafka.tagged_components(__kafka_run_tags, ansible_skip_tags)
         | kraftops.kafka.differing_components(__kafka_compared) }}
  vars:
    __kafka_with_storage: false  # decided before the directories were formatted
  register: __kafka_compared_again
  when: not ansible_check_mode
