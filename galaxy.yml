---
namespace: kraftops
name: kafka
version: 0.4.0
readme: README.md
authors:
  - The kraftops.kafka maintainers
description: Turns an inventory into a running, monitored Apache Kafka cluster in KRaft mode, and keeps operating it safely.
license_file: LICENSE
tags: [kafka, kraft, monitoring, prometheus, grafana, database]
# The collection has no public address. ansible-lint wants this key, and a Galaxy server wants its value before it publishes.
repository: ""
dependencies: {}
build_ignore:
  - .ansible
  - .ansible-lint
  - .ci
  - .collections
  - .config
  - .gitattributes
  - .github
  - .hypothesis
  - .gitignore
  - .mypy_cache
  - .pytest_cache
  - .python-version
  - .ruff_cache
  - .yamllint
  - "*.tar.gz"
  - "*.kafka_tls*"
  - "*__pycache__*"
  - Makefile
  - kafka-doctor.json
  - kafka-logs-*.log
  - changelogs/fragments
  - molecule
  - pyproject.toml
  - tests
  - tools
