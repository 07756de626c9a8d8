---
# Move applications from a mirror's source to its target. --check is the drill, and a killed run can be repeated. See docs/switch_over.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Choose the mirror
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  run_once: true
  tags: [always]
  tasks:
    - name: Switch-over | Choose the mirror
      ansible.builtin.set_fact:
        __kafka_switch: "{{ __kafka_model | kraftops.kafka.switch_over_scope(kafka_switch_over_mirror | default(''), ansible_play_hosts_all) }}"

    - name: Switch-over | Stop without a mirror and its hosts
      kraftops.kafka.refuse:
        msg: "{{ __kafka_switch.msg }} No host was contacted."
        next_steps: "{{ __kafka_switch.next_steps }}"
      when: __kafka_switch.msg is defined

- name: Lock both clusters
  ansible.builtin.import_playbook: stages/lock.yml
  vars:
    __kafka_lock_for: "{{ __kafka_switch.locked }}"
    __kafka_lock_optional: ["{{ __kafka_switch.source }}"]

- name: Switch over
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars | default({})) + ['kafka_brokers'] }}"
  gather_facts: false
  strategy: linear
  become: true
  tags: [always]
  tasks:
    - name: Switch-over
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_switch_over

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
  vars:
    __kafka_lock_for: "{{ __kafka_switch.locked }}"
