---
# Take a running cluster one step towards what kafka_security asks for, with one rolling restart; three steps lead from plaintext to TLS, or
# back. Each step can be interrupted and run again, and the cluster works after each.
- name: Take the next step with everything else that differs
  ansible.builtin.import_playbook: site.yml
  vars:
    __kafka_secure: true

- name: Say what comes next
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Security | Say what comes next
      kraftops.kafka.show_text:
        lines: "{{ __kafka_preflight.security.next }}"
      run_once: true
