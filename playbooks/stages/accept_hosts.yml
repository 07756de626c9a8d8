---
# Stop if read_hosts.yml has found problems. Otherwise, the group kafka_checked has the nodes that the run may change.
- name: Preflight
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  gather_facts: false
  strategy: linear
  become: false
  tags: [always]
  tasks:
    - name: Preflight | Stop before anything is changed
      kraftops.kafka.refuse:
        msg: "{{ __kafka_preflight.problems | length }} problem(s) found, listed above. Nothing was changed."
        next_steps: "{{ __kafka_preflight.next_steps }}"
      run_once: true
      when: __kafka_preflight.problems | length > 0

    - name: Preflight | Stop if a node that the run is for would be skipped
      kraftops.kafka.refuse:
        msg: "{{ __kafka_skipped.lines | join(' ') }} The run stops here."
        next_steps: "{{ __kafka_skipped.next_steps }}"
      vars:
        __kafka_skipped: >-
          {{ __kafka_model | kraftops.kafka.skipped_nodes(
               hostvars, ansible_play_hosts_all, limit=ansible_limit | default(''), leaving=__kafka_leaving | default([]),
               renews=__kafka_renews is defined) }}
      run_once: true
      when:
        - __kafka_preflight.left_alone | length > 0 or __kafka_renews is defined
        - __kafka_skipped.lines | length > 0

    # In the order of the inventory. group_by adds hosts in a random order, which would also make the host of run_once tasks random.
    - name: Preflight | Continue with the nodes that answered
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_checked]
      loop: "{{ ansible_play_hosts | select('in', __kafka_preflight.nodes) | list }}"
      changed_when: false
      run_once: true
