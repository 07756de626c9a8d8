---
- name: Start the virtual machine and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: machine
    containers_inventory: ../molecule/machine/inventory
    containers_debian: "13"
    containers_options: [--image-for=node-1=machine]
