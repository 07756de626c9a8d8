---
# Set up only the monitoring hosts: the same as site.yml --tags monitoring, plus the exporters on them. The only playbook
# that contacts the group kafka_external, which gets its exporters (docs/monitor_existing_cluster.md).
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml
  vars:
    __kafka_takes_external: true

- name: Read the monitoring hosts
  ansible.builtin.import_playbook: stages/preflight_monitoring.yml

- name: Check the hosts that are only monitored
  ansible.builtin.import_playbook: stages/check_external.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Compare the monitoring hosts
  ansible.builtin.import_playbook: stages/compare_monitoring.yml

- name: Set up monitoring
  ansible.builtin.import_playbook: stages/set_up_monitoring.yml

- name: Set up the canary
  ansible.builtin.import_playbook: stages/set_up_canary.yml

- name: Close ports
  ansible.builtin.import_playbook: stages/close_ports.yml

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Set up the exporters of the hosts that are only monitored
  ansible.builtin.import_playbook: stages/exporters_external.yml

- name: Report
  ansible.builtin.import_playbook: stages/report.yml
