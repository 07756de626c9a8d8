---
- name: Set up this worker
  vars:
    __kafka_connect_first: "{{ ansible_play_hosts_all | select('in', __kafka_connect_hosts) | first }}"
    __kafka_firewall_closes: false # a worker needs its old ports until its turn
  block:
    - name: Give the workers their topics and logins
      ansible.builtin.include_tasks: access.yml
      when: inventory_hostname == __kafka_connect_first

    - name: Connect | Note that Kafka is prepared
      ansible.builtin.set_fact:
        __kafka_connect_admitted: true

    - name: Connect | Skip the worker if Kafka is not prepared
      ansible.builtin.fail:
        msg: The workers' topics and logins are not set up (see {{ __kafka_connect_first }}), so this worker was left unchanged.
      when: hostvars[__kafka_connect_first].__kafka_connect_admitted is not defined

    - name: Connect | Compare the host with the inventory
      kraftops.kafka.component_info:
        digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
        roles: "{{ __kafka_connect_roles }}"
      register: __kafka_connect_compared

    - name: Connect | Set up what differs
      kraftops.kafka.component:
        role: "{{ __kafka_connect_roles | kraftops.kafka.differing_components(__kafka_connect_compared) }}"
      when: not __kafka_connect_checks | bool

    - name: Connect | Start the worker at boot
      ansible.builtin.systemd_service:
        name: kafka_connect.service
        enabled: true
      when: not __kafka_connect_checks | bool

    - name: Connect | Read what the worker needs
      kraftops.kafka.kafka_connect_worker:
        stage: read
        workers: "{{ __kafka_connect_other_urls }}"
        connectors: "{{ __kafka_connect_declared.connectors }}"
        changing: "{{ __kafka_connect_held | map(attribute='path') | list + (__kafka_unwritten if __kafka_connect_checks | bool else []) }}"
        folders: "{{ [__kafka_connect_libs] + __kafka_worker.plugins | map(attribute='plugin_path') | unique | list }}"
        timeout: "{{ __kafka_connect_timeout }}"
      vars:
        __kafka_unwritten: >-
          {{ __kafka_connect_differences.config_files.changed_files | default([])
             + __kafka_connect_differences.kafka_certificates.reasons | default({}) | list }}
      register: __kafka_connect_state

    - name: Connect | Show the plan
      kraftops.kafka.show_text:
        lines: "{{ [inventory_hostname] | kraftops.kafka.component_lines(hostvars, workers=true) }}"

    # Together, and before the roll, whose gate needs them.
    - name: Start the workers that do not serve
      ansible.builtin.include_tasks: turn.yml
      when: __kafka_connect_state.need == 'start' and not __kafka_connect_checks | bool
  rescue:
    - name: Record the failure
      ansible.builtin.import_tasks: record_failure.yml
