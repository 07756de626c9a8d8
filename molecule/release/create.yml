---
- name: Start three combined nodes and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: release
    containers_inventory: ../molecule/release/inventory
    containers_debian: "13"
    containers_options: [--image-for=broker-2=firewalls, --image-for=broker-3=firewalls]
