---
# The lock is a file on the declared controllers of each cluster in this run, including those outside the limit, so that all runs compete
# for the same hosts and need no running Kafka. Run again, these tasks renew the lock, and stop a run that has lost it. One host of the
# play does this for all, but not with run_once, which would end the play at the first unreachable controller, although that is ignored
# here.
- name: Lock | Take or renew the lock of each cluster in this run
  kraftops.kafka.kafka_cluster_lock:
    state: held
    replace: "{{ '*' if not __kafka_lock_renewed | default(false) and __kafka_lock_broken | bool else '' }}"
    path: "{{ __kafka_lock_path }}"
  vars:
    __kafka_lock_broken: "{{ lookup('kraftops.kafka.confirmed', 'kafka_break_lock', cluster=__kafka_model.nodes[item].cluster) }}"
  delegate_to: "{{ item }}"
  loop: "{{ __kafka_lock_hosts }}"
  register: __kafka_locks
  # Controllers that do not grant the lock are evaluated below; a majority is enough.
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false
  when: not ansible_check_mode

# One condition, because each skipped task would cost time at every turn of a rolling restart.
- name: Report what the controllers answered
  ansible.builtin.include_tasks: answers.yml
  when: (__kafka_lock_verdict.replaced + __kafka_lock_verdict.notes + __kafka_lock_verdict.refusals) | length > 0
