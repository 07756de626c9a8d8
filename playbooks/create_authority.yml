---
# Create the CAs of an inventory ahead of the first run, without contacting a host. Existing ones are left unchanged. See docs/awx.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Create the CAs
  hosts: kafka:monitoring
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  vars:
    __kafka_authorities: "{{ __kafka_model | kraftops.kafka.own_authorities }}"
    __kafka_keys: "{{ __kafka_authorities | map(attribute='folder') | map('regex_replace', '$', '/ca.key') | map('quote') | join(' ') }}"
  tasks:
    - name: Authority | Create those that are missing
      kraftops.kafka.kafka_authority:
        folder: "{{ item.folder }}"
        cluster: "{{ item.cluster }}"
        days: "{{ item.days }}"
        step: create
      loop: "{{ __kafka_authorities }}"
      loop_control: {label: "{{ item.folder }}"}
      run_once: true

    - name: Authority | Say what to do with the keys
      kraftops.kafka.show_text:
        lines: >-
          {{ ['Back up the keys. Before you commit them, encrypt those that are not encrypted yet:', 'ansible-vault encrypt ' ~ __kafka_keys]
             if __kafka_authorities else ['This inventory needs no CA of its own.'] }}
      run_once: true
