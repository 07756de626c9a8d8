---
# Roll out another version of Kafka (kafka_version), newer or older, in a rolling restart. Run it again to resume. See docs/kafka_upgrade.md.
# It installs the new version beside the old one; a running node keeps the files of its version until its turn.
- name: Set up the Kafka nodes, and change their version
  ansible.builtin.import_playbook: kafka.yml
  vars:
    __kafka_upgrade: true
    __kafka_backup_reason: upgrade
