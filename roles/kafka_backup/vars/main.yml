---
# From the current folder. Ansible would take a relative path from that of the playbook, which a reinstall of the collection replaces.
__kafka_backup_here: "{{ kafka_backup_dir | expanduser | realpath }}/{{ __kafka_backup.folder | basename }}"
