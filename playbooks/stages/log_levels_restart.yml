---
# The end of log_levels.yml with a restart, for changes that a running process cannot load: log files of 3.9, or a process that was
# started without monitoring its log configuration.
- name: Check the hosts
  ansible.builtin.import_playbook: preflight.yml

- name: Plan
  ansible.builtin.import_playbook: plan_changes.yml
  vars:
    __kafka_request: anew # each of these nodes, even if it has served an earlier request
    __kafka_set_up: false

- name: Accept the plan
  ansible.builtin.import_playbook: accept_plan.yml

- name: Restart the nodes
  ansible.builtin.import_playbook: change.yml

- name: Verify
  ansible.builtin.import_playbook: verify_log_levels.yml

- name: Release the locks
  ansible.builtin.import_playbook: unlock.yml

- name: Report
  ansible.builtin.import_playbook: report.yml
