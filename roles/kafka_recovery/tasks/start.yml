---
# The cluster may still count a broker as in sync that has lost its messages. Which ones may start is known once there is a quorum.
- name: Recovery | Let combined nodes start as controllers only
  kraftops.kafka.kafka_hold:
    state: controller
  register: __kafka_hold
  when: inventory_hostname in __kafka_recovery.starting and 'broker' in __kafka_node.roles

- name: Recovery | Start Kafka on all controllers
  kraftops.kafka.kafka_restart:
  when:
    - inventory_hostname in __kafka_recovery.starting
    - __kafka_metadata.leader_id | default(-1) < 0 # an interrupted run may have started it as a controller

- name: Recovery | Wait until they have a leader
  kraftops.kafka.kafka_node_ready:
    node_id: "{{ __kafka_node.node_id }}"
    controller: "{{ __kafka_controller_address }}"
    broker: "{{ '' if inventory_hostname in __kafka_recovery.starting else __kafka_broker_address }}"
    log: "{{ __kafka_node.app_log_dir }}/server.log"
    timeout: "{{ kafka_start_timeout }}"
    stall_timeout: "{{ kafka_start_stall_timeout }}"
  when: inventory_hostname in __kafka_recovery.voters and not __kafka_recovery.bare

- name: Recovery | Reserve space on the new disks
  kraftops.kafka.disk_reserve:
    directories: "{{ __kafka_reserve_directories }}"
    size: "{{ kafka_disk_reserve | string }}"
    acknowledged: "{{ kafka_acknowledged_warnings | default([]) }}"
  when: inventory_hostname in __kafka_recovery.starting and not __kafka_recovery.bare

- name: Recovery | Show the outcome
  kraftops.kafka.show_text:
    lines: ["{{ __kafka_recovery_next if __kafka_recovery.bare else __kafka_recovery_done }}"]
  run_once: true

- name: Start the brokers of combined nodes
  when: __kafka_combined | length > 0 and not __kafka_recovery.bare
  vars:
    __kafka_combined: "{{ __kafka_recovery.starting | intersect(__kafka_cluster.brokers) }}"
  block:
    - name: Start those that may
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_start
        tasks_from: release.yml

    # Their copies end where each was killed. With all disks there, the longest one has every message, so its election loses none.
    - name: Let the longest copies lead
      ansible.builtin.include_tasks: partitions.yml
      vars:
        __kafka_also_without: "{{ __kafka_combined }}"
      when:
        - __kafka_recovery.blank | length == 0
        - hostvars[__kafka_recovery.hosts | first].__kafka_starts.refusals | length > 0

    - name: Stop if a broker is still held back
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_start
