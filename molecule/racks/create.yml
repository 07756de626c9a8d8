---
- name: Start nine brokers, a controller and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: racks
    containers_inventory: ../molecule/racks/inventory
    containers_debian: "13"
