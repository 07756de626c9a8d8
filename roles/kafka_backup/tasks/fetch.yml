---
- name: Backup | Create a folder on this machine
  ansible.builtin.file:
    path: "{{ __kafka_backup_here }}/{{ inventory_hostname }}"
    state: directory
    mode: "0700"
  delegate_to: localhost
  # The inventory's ansible_become outranks the keyword. -e outranks this too, but becoming oneself needs no sudo.
  vars: &without_sudo
    ansible_become: false
    ansible_become_user: "{{ lookup('ansible.builtin.env', 'USER') }}"

- name: Backup | Fetch the files
  ansible.builtin.fetch:
    src: "{{ __kafka_backup.folder }}/{{ item }}"
    dest: "{{ __kafka_backup_here }}/{{ inventory_hostname }}/"
    flat: true
  loop: "{{ __kafka_backup.files }}"

# The next steps of a run may erase the host's own copy.
- name: Backup | Flush the files to this machine's disk
  ansible.builtin.command:
    argv: [sync, -f, "{{ __kafka_backup_here }}"]
  changed_when: false
  delegate_to: localhost
  vars: *without_sudo
  run_once: true
