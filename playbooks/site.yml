---
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Read the monitoring hosts
  ansible.builtin.import_playbook: stages/preflight_monitoring.yml

- name: Check the hosts, lock the clusters and plan
  ansible.builtin.import_playbook: stages/lock_and_plan.yml

- name: Compare the monitoring hosts
  ansible.builtin.import_playbook: stages/compare_monitoring.yml

- name: Accept the plan
  ansible.builtin.import_playbook: stages/accept_plan.yml

- name: Set up the cluster
  ansible.builtin.import_playbook: stages/set_up_cluster.yml
  vars:
    __kafka_exporters_wait: true

- name: Join the quorum
  ansible.builtin.import_playbook: stages/join_quorum.yml

- name: Manage users
  ansible.builtin.import_playbook: stages/manage_users.yml

- name: Set up monitoring
  ansible.builtin.import_playbook: stages/set_up_monitoring.yml

- name: Switch the exporters between HTTP and TLS
  ansible.builtin.import_playbook: stages/switch_exporters.yml

- name: Set up the canary
  ansible.builtin.import_playbook: stages/set_up_canary.yml

- name: Change running nodes, verify, unlock and report
  ansible.builtin.import_playbook: stages/change_and_report.yml
