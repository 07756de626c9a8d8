---
__kafka_data_questions: >-
  {{ __kafka_properties | kraftops.kafka.data_questions(__kafka_loaded.state, __kafka_loaded.live.configs) }}
__kafka_asks_data: >-
  {{ __kafka_broker_address | length > 0 and __kafka_loaded.state.running and not __kafka_predecessor
     and __kafka_data_questions.removed | length + __kafka_data_questions.limits | length > 0 }}
