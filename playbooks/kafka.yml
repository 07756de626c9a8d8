---
# Set up only the Kafka nodes; site.yml adds the monitoring hosts.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml
  vars:
    __kafka_take_over: true

- name: Request certificates
  ansible.builtin.import_playbook: stages/request_certificates.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Plan
  ansible.builtin.import_playbook: stages/plan_changes.yml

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

- name: Change running nodes
  ansible.builtin.import_playbook: stages/change.yml

- name: Create the missing topics
  ansible.builtin.import_playbook: stages/create_topics.yml
  when: __kafka_backup_reason is not defined # an upgrade or a replacement does nothing else

- name: Verify the log levels
  ansible.builtin.import_playbook: stages/verify_log_levels.yml

- name: Ship the logs
  ansible.builtin.import_playbook: stages/ship_logs.yml

- name: Close ports
  ansible.builtin.import_playbook: stages/close_ports.yml

- name: Look again
  ansible.builtin.import_playbook: stages/compare_again.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Report
  ansible.builtin.import_playbook: stages/report.yml
