---
# No host is contacted here.
- name: Adoption | Describe the cluster
  ansible.builtin.set_fact:
    # Before ansible-core 2.19, only the lookup keeps braces in the name of a group or a user from being evaluated later.
    __kafka_adoption: "{{ lookup('ansible.builtin.vars', '__kafka_adoption_found') }}"
  vars:
    __kafka_adoption_found: "{{ ansible_play_hosts_all | kraftops.kafka.adoption_plan(hostvars, kafka_adopt_inventory) }}"
  run_once: true

- name: Adoption | Show what was found
  kraftops.kafka.show_text:
    lines: "{{ __kafka_adoption.problems + __kafka_adoption.lines }}"
  run_once: true

- name: Adoption | Stop if something is in the way
  kraftops.kafka.refuse:
    msg: "{{ __kafka_adoption.problems | length }} problem(s) found, listed above. Nothing was changed or written."
    next_steps:
      - {text: "Correct the problems that are listed above, then run again", playbook: again}
  run_once: true
  when: __kafka_adoption.problems | length > 0
