---
# kafka_log_level_override: {kafka.server: DEBUG}   # Temporary levels by logger; {} ends the active ones.
# Duration of temporary levels, and its maximum.
kafka_log_level_ttl: 1h
kafka_log_levels_max_ttl: 24h

# live sets levels on the running nodes; restart also does a rolling restart afterwards.
kafka_log_levels_apply: live

# How many nodes change together in each step; numbers or percentages of all nodes.
kafka_log_levels_serial: [1, 25%, 100%]

# kafka_log_report_file: levels.json   # File on the control node for the report of kraftops.kafka.log_report as JSON.
