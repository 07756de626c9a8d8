---
# Check the whole inventory, regardless of --limit, without contacting a host. Sets __kafka_model for the following plays.

- name: Find the hosts of the inventory
  # This pattern matches even without any host in the inventory, and with every --limit.
  hosts: all:localhost
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: always
  tasks:
    - name: Validate | Find hosts in group kafka
      ansible.builtin.assert:
        that: (groups['kafka'] | default([]) + (__kafka_external if __kafka_takes_external | default(false) else [])) | length > 0
        fail_msg: >-
          No host in group kafka.
          {{ 'The hosts of kafka_external are only monitored: run kraftops.kafka.monitoring.' if __kafka_external
             else 'Add hosts to kafka_controllers and kafka_brokers, both children of kafka.' }}
          {{ '' if groups['all'] else 'The inventory has no hosts at all: check -i and the warnings above.' }}
        quiet: true
      vars:
        __kafka_external: "{{ groups['kafka_external'] | default([]) }}"
      run_once: true

- name: Check the inventory without contacting a host
  # A filter in a play keyword is loaded once by the main process. Otherwise every worker of every task would load all filters of the
  # collection again, which takes 0.2 s of CPU time.
  hosts: >-
    {{ (['kafka', 'monitoring'] + groups['kafka_external'] | default([]) + groups | kraftops.kafka.connect_workers(hostvars | default({})))
       | kraftops.kafka.running_first({}) }}
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: always
  vars:
    # Stored beside the plan and the report, so that their digests are comparable.
    __kafka_digest_key: >-
      {{ lookup('kraftops.kafka.digest_key', kafka_plan_file | default('', true), kafka_report_file | default('', true)) }}
  tasks:
    # The result refers to secrets of the inventory, hence no_log. If the template fails, it is evaluated again to show the error.
    - name: Validate | Check the inventory, or show why it cannot be checked
      run_once: true
      block:
        - name: Validate | Check all hosts and clusters
          ansible.builtin.set_fact:
            __kafka_check: >-
              {{ groups | kraftops.kafka.inventory_check(
                   hostvars, digest_key=__kafka_digest_key, play_variables=query('kraftops.kafka.play_variables'),
                   short=not ansible_diff_mode) }}
          no_log: true
      rescue:
        - name: Validate | Show why the inventory cannot be checked
          kraftops.kafka.show_text:
            lines: "{{ (groups | kraftops.kafka.inventory_check(hostvars, digest_key=__kafka_digest_key)).lines }}"

    - name: Validate | Show the findings
      kraftops.kafka.show_text:
        lines: "{{ __kafka_check.lines if __kafka_show_tolerance | default(false) else __kafka_check.findings }}"
      run_once: true

    - name: Validate | Fail if the inventory has problems
      ansible.builtin.assert:
        that: __kafka_check.problems | length == 0
        fail_msg: "The inventory has {{ __kafka_check.problems | length }} problem(s), listed above. No host was contacted."
        quiet: true
      run_once: true

    - name: Validate | Store the model for the following plays
      ansible.builtin.set_fact:
        __kafka_model: "{{ __kafka_check.model }}"
        __kafka_defaults: "{{ __kafka_check.defaults }}"
        # The rest is no longer needed, and every template lookup would copy it.
        __kafka_check: "{{ {'log_levels': __kafka_check.log_levels, 'answers': __kafka_check.answers} }}"
      run_once: true
      no_log: true

    - name: Validate | Check the confirmations
      kraftops.kafka.confirmation_check:
      run_once: true

# This does not contact a host either. These variables belong to the hosts of the group monitoring, which --limit may exclude.
- name: Check the alert settings
  hosts: monitoring
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: always
  tasks:
    - name: Validate | Check the alert settings
      ansible.builtin.import_role:
        name: kraftops.kafka.prometheus
        tasks_from: validate.yml
