---
- name: Start the nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: migrate
    containers_inventory: "{{ lookup('ansible.builtin.env', 'KRAFTOPS_INVENTORY') or 'secured' }}"
    containers_debian: "12"
