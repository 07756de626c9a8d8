---
- name: Show the moves
  ansible.builtin.include_role:
    name: kraftops.kafka.kafka_balance
  vars:
    __kafka_drain: {brokers: "{{ __kafka_removal.drain }}", through: "{{ inventory_hostname }}", execute: false}

- name: Remove | Stop if a replica cannot be moved
  kraftops.kafka.refuse:
    msg: "{{ __kafka_balance.impossible | join('. ') }}. No replica was moved, and no node was stopped."
    next_steps: "{{ __kafka_balance.next_steps }}"
  when: __kafka_balance.impossible | length > 0

- name: Move the replicas
  when: not ansible_check_mode
  block:
    - name: Cordon
      ansible.builtin.import_tasks: cordon.yml

    - name: Drain
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_balance
      vars:
        __kafka_drain: {brokers: "{{ __kafka_removal.drain }}", through: "{{ inventory_hostname }}", execute: true}
  rescue:
    - name: Uncordon
      ansible.builtin.import_tasks: uncordon.yml

    - name: Remove | Fail because the brokers are not empty
      kraftops.kafka.refuse:
        msg: >-
          Not all replicas were moved (details above). No node was stopped, and the brokers accept new replicas again. Run again to resume.
        next_steps:
          - {text: To find out what is wrong with the cluster, playbook: doctor}
          - {text: "When the cause is gone, resume", playbook: again}
