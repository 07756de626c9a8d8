---
# A combined node still serves its partitions without a quorum.
- name: Recovery | Check the files that the surviving controllers need to start
  kraftops.kafka.kafka_start_info:
  register: __kafka_start_files
  when:
    - inventory_hostname in __kafka_recovery.voters | difference(__kafka_recovery.lost)
    - __kafka_running | bool

- name: Recovery | Fail if one of them could not start again
  kraftops.kafka.refuse:
    msg: >-
      No controller was stopped, because Kafka on {{ inventory_hostname }} could not start again:
      {{ __kafka_start_files.problems | join('; ') }}.
    next_steps: [{text: "Restore these files, for example from a backup or from another node. Then run again", playbook: again}]
  when: __kafka_start_files.problems | default([]) | length > 0

# A broker that asks for a controller before it stops would wait for five minutes.
- name: Recovery | Stop Kafka on all controllers
  kraftops.kafka.kafka_stop:
    kill: "{{ 'broker' in __kafka_node.roles }}"
  when: inventory_hostname in __kafka_recovery.voters
