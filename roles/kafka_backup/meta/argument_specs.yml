---
argument_specs:
  main:
    short_description: (Internal) Saves what Kafka nodes consist of, except their messages
    description:
      - Writes to C(/var/lib/kraftops/backup/<time>-<reason>) on each host, which only root can read, and keeps the newest 5. Automatic backups are
        counted separately (docs/backup.md).
      - Internal. Run the playbook C(kraftops.kafka.backup).
    options:
      kafka_backup_reason:
        description: Why the backup is made; part of its name.
        type: str
        default: manual
      kafka_backup_dir:
        description: Folder on the control node to which the backups are fetched too; empty for none.
        type: str
        default: ""
