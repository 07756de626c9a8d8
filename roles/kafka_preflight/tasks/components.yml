---
# Check this host for the roles in __kafka_roles, where the preflight of whole clusters does not run. Changes nothing.
- name: Preflight | Read this host for its components
  kraftops.kafka.host_info:
    ports: "{{ __preflight.ports }}"
    units: "{{ __preflight.units }}"
    names: "{{ __preflight.names }}"
    users: "{{ __preflight.users }}"
    certificates: "{{ __preflight.certificates }}"
    system: "{{ __preflight.system }}"
    sources: "{{ __preflight.sources }}"
    roles: "{{ __kafka_roles }}"
  vars:
    __preflight: "{{ __kafka_model | kraftops.kafka.preflight_questions(inventory_hostname, 'components') }}"
  register: __kafka_components_report
  ignore_unreachable: true

- name: Preflight | Read the Kafka that is only monitored
  kraftops.kafka.kafka_installation_info:
  register: __kafka_installations
  when: inventory_hostname in __kafka_model.external_nodes and 'report' in __kafka_components_report

- name: Judge this host
  vars:
    __kafka_verdict: "{{ __kafka_model | kraftops.kafka.component_verdict(hostvars, inventory_hostname, __kafka_roles) }}"
  block:
    - name: Preflight | Show the findings of this host
      kraftops.kafka.show_text:
        lines: "{{ __kafka_verdict.warnings + __kafka_verdict.problems }}"

    - name: Preflight | Stop before this host is changed
      kraftops.kafka.refuse:
        msg: "{{ __kafka_verdict.problems | length }} problem(s) found, listed above. {{ __kafka_roles | join(', ') }}: nothing was changed."
        next_steps:
          - {text: "Correct the problems that are listed above, then run again", playbook: again}
      when: __kafka_verdict.problems | length > 0
      any_errors_fatal: true
