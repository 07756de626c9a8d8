---
- name: Start the seven hosts of the example
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: "{{ lookup('ansible.builtin.env', 'KRAFTOPS_CLUSTER') or 'molecule' }}"
    containers_inventory: example
    containers_debian: "13"
    containers_hardened: true
