---
# The steps that open and close ports. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# A run opens ports before anything listens on them, and closes others at its end (tasks/close.yml), when nothing needs them any more.
- name: Open and close ports
  when: kafka_firewall_enabled | bool
  cache: [__kafka_firewall_wanted]
  firewall_rules:
    ports: "{{ __kafka_firewall_wanted.ports }}"
    users: "{{ __kafka_firewall_wanted.users }}"
    open: "{{ __kafka_firewall_opens | default(true) }}"
    close: "{{ __kafka_firewall_closes | default(true) }}"
    # Runs that remove nodes open no ports, but the inventory may have changes that were not rolled out yet.
    needs_successors: "{{ __kafka_firewall_leaving is defined }}"
