---
# Set up only the Kafka nodes; site.yml adds the monitoring hosts.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts, lock the clusters and plan
  ansible.builtin.import_playbook: stages/lock_and_plan.yml

- name: Accept the plan
  ansible.builtin.import_playbook: stages/accept_plan.yml

- name: Back up before a risky step
  ansible.builtin.import_playbook: stages/back_up.yml
  when:
    - __kafka_backup_reason is defined
    - __kafka_plan.changed

- name: Set up the cluster
  ansible.builtin.import_playbook: stages/set_up_cluster.yml

- name: Join the quorum
  ansible.builtin.import_playbook: stages/join_quorum.yml

- name: Manage users
  ansible.builtin.import_playbook: stages/manage_users.yml

- name: Fit the canary's topic to the brokers
  ansible.builtin.import_playbook: stages/set_up_canary.yml
  vars:
    __kafka_canary_monitors: []

- name: Change running nodes, verify, unlock and report
  ansible.builtin.import_playbook: stages/change_and_report.yml
