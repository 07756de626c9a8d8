---
- name: Recovery | Show the next step, and fail if partitions are still offline
  kraftops.kafka.refuse:
    msg: Some partitions still have no leader (listed above).
    next_steps: "{{ __kafka_election.next_steps }}"
    fail: "{{ __kafka_election.is_undone and not ansible_check_mode }}"
  run_once: true
