---
- name: Validate | Check the alert settings
  ansible.builtin.set_fact:
    __prometheus_problems: "{{ __prometheus_checked.lines }}"

- name: Stop if the alert settings are invalid
  when: __prometheus_problems | length > 0
  block:
    - name: Validate | Show problems in the alert settings
      kraftops.kafka.show_text:
        lines: "{{ __prometheus_problems }}"

    - name: Validate | Fail if the alert settings are invalid
      ansible.builtin.fail:
        msg: "The alert settings have {{ __prometheus_problems | length }} problem(s), listed above. No host was contacted."
