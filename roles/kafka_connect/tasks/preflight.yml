---
- name: Check this worker
  vars:
    __kafka_verdict: "{{ __kafka_model | kraftops.kafka.component_verdict(hostvars, inventory_hostname, __kafka_connect_roles) }}"
  block:
    - name: Connect | Read the worker's host
      kraftops.kafka.host_info:
        questions: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname, 'components') }}"
        roles: "{{ __kafka_connect_roles }}"
        java_home: "{{ kafka_java_home | default('') }}"
      register: __kafka_components_report
      ignore_unreachable: true

    - name: Connect | Show the findings
      kraftops.kafka.show_text:
        lines: "{{ __kafka_verdict.warnings + __kafka_verdict.problems }}"

    - name: Connect | Skip a host that did not answer
      kraftops.kafka.refuse:
        msg: The host could not be read (see above), so its worker was left unchanged.
        next_steps:
          - {text: "Make {{ inventory_hostname }} reachable, or take it out of the group kafka_connect, then run again", playbook: again}
      when: "'report' not in __kafka_components_report"

    - name: Connect | Skip a host that has problems
      kraftops.kafka.refuse:
        msg: "{{ __kafka_verdict.problems | length }} problem(s) found, listed above. The worker was left unchanged."
        next_steps:
          - {text: "Correct the problems that are listed above, then run again", playbook: again}
      when: __kafka_verdict.problems | length > 0
  rescue:
    - name: Record the failure
      ansible.builtin.import_tasks: record_failure.yml
