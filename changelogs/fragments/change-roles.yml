---
minor_changes:
  - Combined nodes become brokers with dedicated controllers in two runs of site.yml, without moving data. The second run needs
    kafka_change_roles.
bugfixes:
  - A node that remove.yml had taken out could not come back with other roles. replace.yml now adds it again.
