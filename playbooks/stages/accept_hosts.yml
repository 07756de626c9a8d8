---
# Stop if read_hosts.yml has found problems. Otherwise, the group kafka_checked has the nodes that the run may change.
- name: Preflight
  hosts: kafka:monitoring
  gather_facts: false
  become: false
  tags: [always]
  tasks:
    - name: Preflight | Stop before anything is changed
      kraftops.kafka.refuse:
        msg: "{{ __kafka_preflight.problems | length }} problem(s) found, listed above. Nothing was changed."
        next_steps: "{{ __kafka_preflight.next_steps }}"
      run_once: true
      when: __kafka_preflight.problems | length > 0

    # In the order of the inventory. group_by adds hosts in a random order, which would also make the host of run_once tasks random.
    - name: Preflight | Continue with the nodes that answered
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_checked]
      loop: "{{ ansible_play_hosts | select('in', __kafka_preflight.nodes) | list }}"
      changed_when: false
      run_once: true
