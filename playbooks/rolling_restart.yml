---
# Restart every node, with the same gates as for any change, for example after an update of Java. Use --limit to restart
# only some nodes. Run it again to resume.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Plan
  ansible.builtin.import_playbook: stages/plan_changes.yml
  vars:
    __kafka_request: restart
    __kafka_set_up: false

- name: Accept the plan
  ansible.builtin.import_playbook: stages/accept_plan.yml

- name: Restart the nodes
  ansible.builtin.import_playbook: stages/change.yml
  vars:
    __kafka_request: restart

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Report
  ansible.builtin.import_playbook: stages/report.yml
  vars:
    __kafka_request: restart
