---
- name: Start three combined nodes, three spare hosts and a client
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: disks
    containers_inventory: ../molecule/disks/inventory
    containers_debian: "13"
