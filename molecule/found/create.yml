---
- name: Start the hosts of the old clusters
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: found
    containers_inventory: ../molecule/found/old
    containers_debian: "13"
