---
- name: Backup | Create a folder on this machine
  ansible.builtin.file:
    path: "{{ __kafka_backup_here }}/{{ inventory_hostname }}"
    state: directory
    mode: "0700"
  delegate_to: localhost
  # The inventory's ansible_become outranks the keyword. -e outranks this too, but becoming oneself needs no sudo.
  vars:
    ansible_become: false
    ansible_become_user: "{{ lookup('ansible.builtin.env', 'USER') }}"

- name: Backup | Fetch the files
  ansible.builtin.fetch:
    src: "{{ __kafka_backup.folder }}/{{ item }}"
    dest: "{{ __kafka_backup_here }}/{{ inventory_hostname }}/"
    flat: true
  loop: "{{ __kafka_backup.files }}"
