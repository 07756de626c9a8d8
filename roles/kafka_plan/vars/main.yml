---
# Only a running broker of this collection has live configs. The condition must stand here, because ansible-core below 2.19
# evaluates each variable that a template names, even behind a false `and`.
__kafka_data_questions: >-
  {{ __kafka_properties | kraftops.kafka.data_questions(__kafka_loaded.state, __kafka_loaded.live.configs)
     if __kafka_broker_address | length > 0 and __kafka_loaded.live is defined else {'removed': [], 'limits': []} }}
__kafka_asks_data: "{{ __kafka_data_questions.removed | length + __kafka_data_questions.limits | length > 0 }}"
