---
# For `defaults_from: balance.yml` beside the deprecated `tasks_from: balance`. The defaults are in the role kafka_balance.
{}
