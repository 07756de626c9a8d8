---
- name: Start two clusters of one node each, two workers and a monitoring host
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: workers
    containers_inventory: ../molecule/workers/inventory
    containers_debian: "13"
    containers_options: [--image-for=east-1=firewalls, --image-for=worker-1=firewalls]
