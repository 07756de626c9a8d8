---
- name: Connect | Note that the turn has begun
  ansible.builtin.set_fact:
    __kafka_connect_turn: begun

- name: Connect | Wait until the worker can be spared
  kraftops.kafka.kafka_connect_worker:
    stage: begin
    workers: "{{ __kafka_connect_other_urls }}"
    connectors: "{{ __kafka_connect_declared.connectors }}"
    timeout: "{{ __kafka_connect_timeout }}"
  register: __kafka_connect_begun

- name: Connect | Write the worker's files
  kraftops.kafka.config_files:
    digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
    files: >-
      {{ lookup('kraftops.kafka.component_steps', 'kafka_connect', stage=['files']).kafka_connect.steps[0].config_files.files
         | map('combine', {'hold': false}) | list }}
    keep: /etc/kafka_connect/turn/previous
    keep_for: "{{ __kafka_connect_begun.turn }}"
  register: __kafka_connect_written

- name: Restart the worker, or roll it back
  block:
    - name: Connect | Restart the worker
      kraftops.kafka.kafka_restart:
        unit: kafka_connect.service

    - name: Connect | Wait until the worker serves and the tasks run
      kraftops.kafka.kafka_connect_worker:
        stage: verify
        connectors: "{{ __kafka_connect_declared.connectors }}"
        timeout: "{{ __kafka_connect_timeout }}"

    - name: Connect | Note that the turn is done
      ansible.builtin.set_fact:
        __kafka_connect_turn: done
  rescue:
    - name: Roll the worker back
      when: __kafka_connect_written.previous | length > 0
      block:
        - name: Connect | Restore the previous files
          kraftops.kafka.config_files:
            digest_key: "{{ lookup('kraftops.kafka.digest_key') }}"
            files: "{{ __kafka_connect_written.previous }}"

        - name: Connect | Start the worker with the previous files
          kraftops.kafka.kafka_restart:
            unit: kafka_connect.service
          failed_when: false

        - name: Connect | Wait until the worker serves again
          kraftops.kafka.kafka_connect_worker:
            stage: verify
            connectors: "{{ __kafka_connect_declared.connectors }}"
            timeout: "{{ __kafka_connect_timeout }}"
          register: __kafka_connect_back
          failed_when: false

    - name: Connect | End the failed turn
      kraftops.kafka.kafka_connect_worker:
        stage: end

    - name: Connect | Report the failed turn
      kraftops.kafka.refuse:
        msg: >-
          {{ ansible_failed_result.msg }}
          {{ 'There were no previous files to restore.' if __kafka_connect_back is skipped else
             'Rolled back ' ~ inventory_hostname ~ ' to its previous files' ~
             (', but that did not help: ' ~ __kafka_connect_back.msg if 'msg' in __kafka_connect_back else '; it is serving again.') }}
        next_steps:
          - {text: "Correct the cause, or undo the change of the workers in the inventory, then run again", playbook: again}
