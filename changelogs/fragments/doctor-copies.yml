---
minor_changes:
  - The doctor names a stopped broker whose copy of an offline partition is missing or short, with the offsets and the next step.
  - The doctor and status.yml name a broker that is held back. ``kafka_node_info`` returns ``held`` for it.
bugfixes:
  - The doctor and the runbooks advised ``systemctl start`` and ``restart`` for Kafka, which bypass the safety checks and can lose messages. They now
    name site.yml, rolling_restart.yml or replace.yml.
