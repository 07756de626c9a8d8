---
- name: Start a node and two monitoring hosts
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: alerting
    containers_inventory: ../molecule/alerting/inventory
    containers_debian: "13"
    containers_hardened: true
