---
- name: Connectors | Find the workers that answer
  kraftops.kafka.kafka_connect_secrets:
  register: __kafka_connect_answer

- name: Connectors | Work through one worker of the cluster, if possible a healthy one
  when: inventory_hostname == (__kafka_connect_asked | selectattr('1.healthy') | list + __kafka_connect_asked)[0][0]
  vars:
    __kafka_connect_asked: >-
      {{ __kafka_connect_hosts | zip(__kafka_connect_hosts | map('extract', hostvars) | map(attribute='__kafka_connect_answer', default={}))
         | selectattr('1.healthy', 'defined') | list }}
  block:
    - name: Connectors | Check the mirrors
      ansible.builtin.include_tasks: check_mirrors.yml

    - name: Connectors | Create the mirrors' topics on the target
      kraftops.kafka.kafka_mirror_topics:
        connectors: "{{ __kafka_connect_declared.connectors | selectattr('name', 'in', __kafka_mirror_checked.incomplete) | list }}"
      register: __kafka_mirror_created
      when: __kafka_mirror_checked.incomplete | default([]) | length > 0

    - name: Connectors | List the secret files of all workers, also outside the limit
      kraftops.kafka.kafka_connect_secrets:
      delegate_to: "{{ item }}"
      loop: "{{ __kafka_connect_hosts }}"
      register: __kafka_connect_listed
      # A worker that cannot be read matters only if a config changes.
      any_errors_fatal: false
      ignore_unreachable: true
      failed_when: false

    - name: Connectors | Validate, apply, and wait for the tasks
      kraftops.kafka.kafka_connectors:
        connectors: "{{ __kafka_connect_declared.connectors }}"
        workers: "{{ __kafka_connect_hosts | map('extract', __kafka_model.workers) | list | items2dict('name', 'url') }}"
        files: "{{ __kafka_connect_listed.results | selectattr('files', 'defined') | list | items2dict('item', 'files') }}"
        marks: "{{ __kafka_mirror_checked.marks | default({}) }}"
        held: "{{ __kafka_mirror_checked.held | default([]) + __kafka_mirror_created.held | default([]) }}"
      register: __kafka_connectors

    - name: Connectors | Show the differences
      kraftops.kafka.show_text:
        title: Connectors of {{ __kafka_worker.cluster }}
        lines: "{{ __kafka_mirror_created.lines | default([]) + __kafka_connectors.lines }}"

    - name: Connectors | Stop if a change was refused or has failed
      kraftops.kafka.refuse:
        msg: "{{ __kafka_connector_problems | join('\n') }}"
        next_steps: "{{ __kafka_connectors.next_steps + __kafka_mirror_checked.next_steps | default([]) + __kafka_mirror_created.next_steps | default([]) }}"
      vars:
        __kafka_connector_problems: >-
          {{ __kafka_connectors.problems + __kafka_mirror_checked.problems | default([]) + __kafka_mirror_created.problems | default([]) }}
      when: __kafka_connector_problems | length > 0

- name: Connectors | Remove the secret files that nothing refers to
  kraftops.kafka.kafka_connect_secrets:
    declared: "{{ __kafka_connect_declared.files | list }}"
    folders: [/etc/kafka_connect, /run/kafka_connect]
