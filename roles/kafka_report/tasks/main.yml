---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site

- name: Report the run
  ansible.builtin.import_tasks: run.yml
