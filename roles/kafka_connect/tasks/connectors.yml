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

    - name: Connectors | Compare the mirrors' copies with their sources
      kraftops.kafka.kafka_mirror_ledger:
        connectors: "{{ __kafka_connect_declared.connectors }}"
        login: "{{ __kafka_connect_declared.login }}"
        held: "{{ __kafka_mirror_checked.held | default([]) + __kafka_mirror_created.held | default([]) }}"
        confirmed:
          kafka_confirm_gaps: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_gaps', cluster=__kafka_worker.cluster) }}"
          kafka_confirm_mirror_restart: "{{ lookup('kraftops.kafka.confirmed', 'kafka_confirm_mirror_restart', cluster=__kafka_worker.cluster) }}"
          kafka_copy_again: "{{ lookup('kraftops.kafka.confirmed', 'kafka_copy_again', cluster=__kafka_worker.cluster) }}"
      register: __kafka_mirror_reviewed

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
        marks: "{{ __kafka_mirror_checked.marks | default({}) | combine(__kafka_mirror_reviewed.marks, recursive=true) }}"
        held: "{{ __kafka_mirror_reviewed.held }}"
      register: __kafka_connectors

    - name: Connectors | Show the differences
      kraftops.kafka.show_text:
        title: Connectors of {{ __kafka_worker.cluster }}
        lines: "{{ __kafka_mirror_created.lines | default([]) + __kafka_mirror_reviewed.lines + __kafka_connectors.lines }}"

    - name: Connectors | Stop if a change was refused or has failed
      kraftops.kafka.refuse:
        msg: "{{ __kafka_connector_problems | join('\n') }}"
        next_steps: "{{ __kafka_connector_results | map(attribute='next_steps', default=[]) | flatten }}"
      vars:
        __kafka_connector_results: "{{ [__kafka_mirror_reviewed, __kafka_connectors, __kafka_mirror_checked, __kafka_mirror_created] }}"
        __kafka_connector_problems: "{{ __kafka_connector_results | map(attribute='problems', default=[]) | flatten }}"
      when: __kafka_connector_problems | length > 0

- name: Connectors | Remove the secret files that nothing refers to
  kraftops.kafka.kafka_connect_secrets:
    declared: "{{ __kafka_connect_declared.files | list }}"
    folders: [/etc/kafka_connect, /run/kafka_connect]
