---
__kafka_finalize: "{{ lookup('kraftops.kafka.confirmed', 'kafka_finalize', cluster=__kafka_cluster.name) }}"
# With several clusters, a confirmation must name its cluster.
__kafka_features_prefix: "{{ __kafka_cluster.name ~ ':' if __kafka_model.clusters | length > 1 else '' }}"
__kafka_feature_plan: "{{ __kafka_model | kraftops.kafka.feature_plan(hostvars, __kafka_cluster.name, __kafka_finalize) }}"
__kafka_features_release: "{{ __kafka_cluster.version.split('.')[:2] | join('.') }}"
__kafka_features_outcome: >-
  {{ 'finalized.' if __kafka_finalized is changed and not ansible_check_mode else
     'Kafka accepts these levels; nothing was finalized. To finalize them, ' ~
     ('run without --check.' if __kafka_finalize | string else 'add -e kafka_finalize=' ~ __kafka_features_prefix ~ __kafka_features_release ~ '.') }}
