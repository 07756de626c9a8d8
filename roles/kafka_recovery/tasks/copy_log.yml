---
# From the host with the best copy to the lost controllers, over this machine.
- name: Copy the log
  block:
    - name: Recovery | Create a temporary folder on this machine
      ansible.builtin.tempfile:
        state: directory
        prefix: kafka-recovery-
      register: __kafka_recovery_folder
      delegate_to: localhost
      # The inventory's ansible_become outranks the keyword. -e outranks this too, but becoming oneself needs no sudo.
      vars: &without_sudo
        ansible_become: false
        ansible_become_user: "{{ lookup('ansible.builtin.env', 'USER') }}"
      run_once: true

    - name: Recovery | Fetch the metadata log
      ansible.builtin.fetch:
        src: "{{ __kafka_backup.folder }}/metadata_log.tar.gz"
        dest: "{{ __kafka_recovery_folder.path }}/"
        flat: true
      when: inventory_hostname == __kafka_recovery.source

    - name: Recovery | Copy it to the lost controllers
      ansible.builtin.copy:
        src: "{{ __kafka_recovery_folder.path }}/metadata_log.tar.gz"
        dest: "{{ __kafka_recovery_archive }}"
        mode: "0600"
      when: inventory_hostname in __kafka_recovery.lost
  always:
    - name: Recovery | Remove the temporary folder
      ansible.builtin.file:
        path: "{{ __kafka_recovery_folder.path }}"
        state: absent
      delegate_to: localhost
      vars: *without_sudo
      run_once: true
      when: __kafka_recovery_folder.path is defined
