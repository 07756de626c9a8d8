---
- name: Start the nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: migrate
    containers_inventory: "{{ lookup('ansible.builtin.env', 'KRAFTOPS_INVENTORY') or 'secured' }}"
    # The librdkafka of Debian 12 cannot log in to Kafka 4 (docs/security.md).
    containers_debian: "{{ '13' if lookup('ansible.builtin.env', 'KRAFTOPS_KAFKA') is match('4') else '12' }}"
