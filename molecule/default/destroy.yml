---
- name: Remove the seven hosts of the example
  ansible.builtin.import_playbook: ../shared/destroy.yml
  vars:
    containers_name: "{{ lookup('ansible.builtin.env', 'KRAFTOPS_CLUSTER') or 'molecule' }}"
