---
# One round of the brokers that are held back, and then the next.
- name: Judge the brokers that are held back
  ansible.builtin.include_tasks: judge.yml
  vars:
    __kafka_start_moment: release
  when: inventory_hostname == __kafka_start_reader

# A task that is skipped here would overwrite the results of the hosts of earlier rounds.
- name: Start those that may
  ansible.builtin.include_tasks: start.yml
  when: inventory_hostname in __kafka_round.starting

- name: Go on with the others
  ansible.builtin.include_tasks: release.yml
  when: __kafka_round.starting | length > 0
