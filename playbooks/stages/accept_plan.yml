---
# Continue only if no change in the plan is refused.
- name: Accept the plan
  hosts: kafka_checked
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    # Written before any change, so that a file that is not writable does not interrupt the rolling restart.
    - name: Write the report as JSON
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_report
        tasks_from: write.yml

    - name: Release the lock
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_lock
        tasks_from: release.yml
      run_once: true
      when: __kafka_plan.refused

    - name: Plan | Fail if a change is refused
      kraftops.kafka.refuse:
        msg: The plan contains refused changes (listed above). Nothing was changed.
        next_steps: "{{ __kafka_plan.next_steps }}"
      run_once: true
      when: __kafka_plan.refused
