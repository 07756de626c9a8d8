---
# The turn of the nodes in __kafka_stopped_at has failed. No later play runs, so write the report and release the lock here.
- name: Release the lock
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_lock
    tasks_from: release.yml

- name: Write the report
  ansible.builtin.import_role:
    name: kraftops.kafka.kafka_report
    tasks_from: write.yml

- name: Turn | Stop the rolling restart
  kraftops.kafka.refuse:
    msg: "Rolling restart stopped at {{ __kafka_stopped_at | join(', ') }} (details above). Run again to resume."
    next_steps: "{{ (__kafka_model | kraftops.kafka.run_report(hostvars, groups['kafka_checked'], stopped_at=__kafka_stopped_at[0])).next_steps }}"
    again: "{{ 'site' if __kafka_new_authority is defined else '' }}"
  run_once: true # so it fails for all hosts of a batch
