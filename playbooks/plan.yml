---
# Show what site.yml would change on running clusters, and how; or upgrade.yml, if kafka_version has changed. Reads every node, and changes
# nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml
  vars:
    __kafka_show_tolerance: true

- name: Find the ports of the lag exporters
  ansible.builtin.import_playbook: stages/exporter_ports.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml
  vars:
    __kafka_take_over: true

- name: Plan
  ansible.builtin.import_playbook: stages/plan_changes.yml
  vars:
    __kafka_upgrade: true
    __kafka_explain: true

- name: Compare the monitoring hosts
  ansible.builtin.import_playbook: stages/compare_monitoring.yml

- name: Plan Kafka Connect
  ansible.builtin.import_playbook: stages/connect.yml
  vars:
    __kafka_only_plan: true

- name: Say that nothing was changed
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: false
  tags: [always]
  tasks:
    - name: Plan | Say that nothing was changed
      kraftops.kafka.show_text:
        lines: This was only the plan; no host was changed. Add --diff to see how files would change.
      run_once: true

    - name: Plan | Show the ways out of refused changes
      kraftops.kafka.refuse:
        next_steps: "{{ (__kafka_plan.next_steps if __kafka_plan.refused | default(false) else []) + __kafka_worker_steps }}"
        again: site
        fail: false
      vars:
        __kafka_worker_steps: >-
          {{ groups | kraftops.kafka.connect_workers(hostvars | default({})) | map('extract', hostvars)
             | map(attribute='__kafka_connect_steps', default=[]) | flatten }}
      run_once: true
      when: __kafka_plan.refused | default(false) or __kafka_worker_steps | length > 0
