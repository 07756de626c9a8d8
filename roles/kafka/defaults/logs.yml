---
# For `defaults_from: logs.yml` beside the deprecated `tasks_from: logs`. The defaults are in the role kafka_logs.
{}
