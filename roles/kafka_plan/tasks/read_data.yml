---
- name: Plan | Read what a shorter retention would delete
  kraftops.kafka.kafka_retention_info:
    address: "{{ __kafka_broker_address }}"
    directories: "{{ __kafka_data_questions.directories }}"
    removed: "{{ __kafka_data_questions.removed }}"
    limits: "{{ __kafka_data_questions.limits }}"
  vars:
    __kafka_data_questions: >-
      {{ __kafka_properties | kraftops.kafka.data_questions(__kafka_loaded.state, __kafka_loaded.live.configs) }}
  register: __kafka_data
  when:
    - __kafka_broker_address | length > 0
    - __kafka_loaded.state.running and not __kafka_predecessor
    - __kafka_data_questions.removed | length + __kafka_data_questions.limits | length > 0
