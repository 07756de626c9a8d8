---
galaxy_info:
  author: The kraftops.kafka maintainers
  description: Leads a cluster out of full disks
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
dependencies: [kraftops.kafka.kafka_common]
