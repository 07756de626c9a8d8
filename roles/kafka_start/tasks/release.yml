---
# One round of the brokers that are held back, and then the next.
- name: Judge the brokers that are held back
  ansible.builtin.include_tasks: judge.yml
  vars:
    __kafka_start_moment: release
  when: inventory_hostname == __kafka_start_reader

# A task that is skipped here would overwrite the results of the hosts of earlier rounds.
- name: Start those that may
  ansible.builtin.include_tasks: start.yml
  when: inventory_hostname in __kafka_round.starting

- name: Start | Say which copies are elected
  kraftops.kafka.show_text:
    lines: "{{ __kafka_round.notes }}"
  when: inventory_hostname == __kafka_start_reader and __kafka_start_elects | bool

- name: Start | Let the longest copies lead
  kraftops.kafka.kafka_unclean_election:
    bootstrap: "{{ __kafka_cluster.bootstrap }}"
    leaders: "{{ __kafka_round.leaders }}"
    without: "{{ __kafka_round.without }}"
  delegate_to: "{{ __kafka_round.held | first | default(inventory_hostname) }}" # a controller may have no login for brokers
  when: inventory_hostname == __kafka_start_reader and __kafka_start_elects | bool and __kafka_round.leaders is defined

- name: Start | Let the active controller fence the stopped brokers
  kraftops.kafka.kafka_fencing:
    controllers: "{{ __kafka_round.fencing.controllers }}"
    metadata_log_dir: "{{ __kafka_round.fencing.directory }}"
    brokers: "{{ __kafka_round.fencing.brokers }}"
    partitions: "{{ __kafka_round.fencing.partitions }}"
    bootstrap: "{{ __kafka_round.fencing.bootstrap }}"
  delegate_to: "{{ __kafka_round.fencing.host | default(inventory_hostname) }}"
  register: __kafka_fencing
  when: inventory_hostname == __kafka_start_reader and __kafka_round.fencing | length > 0 and not ansible_check_mode

- name: Go on with the others
  ansible.builtin.include_tasks: release.yml
  when: >-
    __kafka_round.starting | length > 0 or __kafka_start_elects | bool
    or hostvars[__kafka_start_reader].__kafka_fencing.fenced | default(false)
