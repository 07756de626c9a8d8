---
# Relative to the current folder. Ansible would resolve the path against the playbook's folder, which reinstalling the collection replaces.
__kafka_backup_here: "{{ kafka_backup_dir | expanduser | realpath }}/{{ __kafka_backup.folder | basename }}"
