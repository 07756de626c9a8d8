---
# Reboot every Kafka host (or those of --limit), one at a time and with the same gates as a rolling restart; -e kafka_reboot_upgrade=true
# upgrades the packages before. Run it again to resume. See docs/nodes.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Plan
  ansible.builtin.import_playbook: stages/plan_changes.yml
  vars:
    __kafka_request: reboot
    __kafka_set_up: false

- name: Accept the plan
  ansible.builtin.import_playbook: stages/accept_plan.yml

- name: Reboot the hosts
  ansible.builtin.import_playbook: stages/change.yml
  vars:
    __kafka_reboot: true
    __kafka_request: reboot

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Report
  ansible.builtin.import_playbook: stages/report.yml
  vars:
    __kafka_request: reboot
