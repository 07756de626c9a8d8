---
# The results of the run so far; at its end also the hosts that dropped out, because Ansible excludes them from all later plays.
__kafka_report_now: >-
  {{ __kafka_model | kraftops.kafka.run_report(
       hostvars, groups['kafka_checked'] | default([]), check=ansible_check_mode, finished=__kafka_report_finished | default(false),
       requested=__kafka_request is defined,
       lost=ansible_play_hosts_all | difference(ansible_play_hosts) if __kafka_report_finished | default(false) else []) }}
