---
- name: Start the hosts of the old cluster
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: found-0-2
    containers_inventory: ../molecule/found_0_2/old
    containers_debian: "13"
