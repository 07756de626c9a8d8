---
# For `defaults_from: topics.yml` beside the deprecated `tasks_from: topics`. The defaults are in the role kafka_topics.
{}
