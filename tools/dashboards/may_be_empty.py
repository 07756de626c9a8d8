"""Panels that may be empty, and panels whose values do not change under load, each with the reason. All others must have changing data.

An empty panel shows its reason instead of "No data". A single query is named by the panel's title, a colon and its legend.
"""

from __future__ import annotations

from collections.abc import Mapping

CONSUMERS, OVERVIEW, BROKERS, LOGS = "kafka-consumers", "kafka-overview", "kafka-brokers", "kafka-logs"
CONNECT = "kafka-connect"
_NO_WORKER, _NO_TASK, _NO_MIRROR = "No worker reports", "No worker reports a task", "No mirror is measured"
_NO_YESTERDAY = "Prometheus has no data from yesterday"
_NO_ALERT = "No alert is pending or firing"
_NO_TLS = "No node reports a certificate"
_NOT_TIERED = "No broker has tiered storage"
_NONE_DRAINS = "No group is catching up with a lag"
_NONE_STALLED = "No stalled groups known"
_NO_CANARY = "No canary is running: see kafka_canary_enabled"
MAY_BE_EMPTY: Mapping[tuple[str, str], str] = {
    (OVERVIEW, "Availability"): "no canary",
    (OVERVIEW, "Error budget left"): "no canary",
    (OVERVIEW, "Within latency objective"): "no canary",
    (OVERVIEW, "Latency budget left"): "no canary",
    (OVERVIEW, "Probes, by broker"): _NO_CANARY,
    (OVERVIEW, "Failed probes"): "No probe has failed, or no canary is running",
    (OVERVIEW, "Round trip"): _NO_CANARY,
    (OVERVIEW, "Alerts"): _NO_ALERT,
    (OVERVIEW, "Unavailable nodes"): "All nodes are available",
    (OVERVIEW, "Stalled"): "not known",
    (OVERVIEW, "Stalled groups"): _NONE_STALLED,
    (OVERVIEW, "Unhealthy partitions"): "None at the last check",
    (OVERVIEW, "Message in per second: {{topic}}, yesterday"): _NO_YESTERDAY,
    (OVERVIEW, "Message in per minute: {{topic}}, yesterday"): _NO_YESTERDAY,
    (OVERVIEW, "Lag by Consumer Group: {{consumergroup}} · {{topic}}, yesterday"): _NO_YESTERDAY,
    (OVERVIEW, "Message consume per minute: {{consumergroup}} · {{topic}}, yesterday"): _NO_YESTERDAY,
    (
        BROKERS,
        "Errors by code",
    ): "No request has failed: Kafka creates an error's series when the error first occurs",
    (BROKERS, "Certificates: time left"): _NO_TLS,
    (BROKERS, "Served certificates: time left"): _NO_TLS,
    (BROKERS, "Outdated listeners"): _NO_TLS,
    (BROKERS, "Connections without TLS"): "The cluster is not migrating to TLS",
    (BROKERS, "Copy lag"): _NOT_TIERED,
    (BROKERS, "Remote storage: traffic"): _NOT_TIERED,
    (BROKERS, "Remote storage: errors per minute"): _NOT_TIERED,
    (CONSUMERS, "Partitions 15 min behind"): "not known yet",
    (CONSUMERS, "Stalled"): "not known",
    (CONSUMERS, "Stalled groups"): _NONE_STALLED,
    (CONSUMERS, "Nearest to data loss"): "no risk known",
    (CONSUMERS, "Distance from data loss"): "Not known, or retention has not deleted anything yet",
    (CONSUMERS, "Partitions that are stuck"): "No stuck partitions known",
    (CONSUMERS, "Time to drain"): _NONE_DRAINS,
    (CONSUMERS, "Groups and topics: Time to drain"): _NONE_DRAINS,
    (CONSUMERS, "Consumer groups: Members"): "The lag exporter reports no members",
    (CONSUMERS, "Groups and topics: From data loss"): "retention has not deleted anything yet",
    ("kafka-balance", "First disk full in"): "no disk is filling",
    ("kafka-monitoring", "Alerts about monitoring"): _NO_ALERT,
    ("kafka-monitoring", "Reading time of the lag exporter"): "Only the built-in lag exporter reports this",
    (LOGS, "Loggers with errors and warnings"): "No errors or warnings in the selected time range",
    (LOGS, "Errors and warnings, by host"): "No errors or warnings in the selected time range",
    (LOGS, "Undeclared levels"): "All levels are as declared",
    (LOGS, "Temporary levels"): "No temporary levels",
    (CONNECT, "State of workers"): _NO_WORKER,
    (CONNECT, "State of mirrors"): "No mirror copies into this cluster",
    (CONNECT, "Connectors and their tasks"): "No connectors known",
    (CONNECT, "Records per second"): _NO_TASK,
    (CONNECT, "Failed and skipped records"): _NO_TASK,
    (CONNECT, "Mirror lag in time"): _NO_MIRROR,
    (CONNECT, "Mirror lag in messages"): _NO_MIRROR,
    (CONNECT, "Findings in the copies"): _NO_MIRROR,
    (CONNECT, "Source retention used"): "No topic with a retention time is measured",
    (CONNECT, "Groups with stale offsets"): _NO_MIRROR,
    (CONNECT, "Tasks, by worker"): _NO_WORKER,
    (CONNECT, "Rebalances of workers"): _NO_WORKER,
    (CONNECT, "Heap of workers"): _NO_WORKER,
}

# Kafka 3.9 lacks some of their metrics; their descriptions say from which version on they are available.
NOT_ON_3_9 = {
    (OVERVIEW, "Unavailable nodes"),  # those without heartbeats
    (CONSUMERS, "Groups by protocol"),
    (CONSUMERS, "KIP-848 groups by state"),
    (CONSUMERS, "Rebalances per minute"),
    (CONSUMERS, "Coordinator partitions by state"),
    (CONSUMERS, "Coordinator queue time"),
    ("kafka-kraft", "Voters"),
    ("kafka-kraft", "Controller thread idle ratio"),
    ("kafka-kraft", "Age of the last heartbeat"),
}

# With jmx_exporter_profile `large`, partition sizes are not exported; bytes written and read by topic still are.
NOT_ON_LARGE = {
    ("kafka-balance", "Data, by broker"),
    ("kafka-balance", "Growth of data"),
    ("kafka-topics", "Total size"),
    ("kafka-topics", "All topics"),  # its column Size
    ("kafka-topics", "Size on disk"),
    ("kafka-topics", "Growth by topic"),
    ("kafka-topics", "Replicas, by broker"),
}

# Grouped by the reason why load does not change them. The claim `monitoring` provokes what does, where possible.
_HEALTHY = "0 on a healthy cluster"
_PLAN = "describes the cluster's layout, which load does not change"
_STATE = "changes when a node stops, starts or is elected"
_MOVES = "changes when partitions are moved"
_RUN = "changes when a playbook runs"
_QUIET = "changes with events in groups, not with messages"
_STEADY: Mapping[tuple[str, str], tuple[str, ...]] = {
    (OVERVIEW, _STATE): ("Brokers", "Controllers"),
    (OVERVIEW, _HEALTHY): (
        "Offline partitions",
        "Under min ISR",
        "At min ISR",
        "Under-replicated",
        "Fenced brokers",
        "Offline log dirs",
        "Unclean elections, 1 h",
        "Targets down",
        "Partitions without lag data",
        "Failed requests",
    ),
    (OVERVIEW, _PLAN): ("Partitions per topic",),
    (CONSUMERS, _QUIET): (
        "Groups",
        "Groups by protocol",
        "KIP-848 groups by state",
        "Rebalances per minute",
        "Coordinator partitions by state",
        "Lag in time, measured",
    ),
    (CONSUMERS, _HEALTHY): ("Stuck partitions", "Lost messages", "Never committed", "Partitions without lag data"),
    ("kafka-topics", _PLAN): ("Topics", "Partitions", "Replicas, by broker"),
    ("kafka-topics", _HEALTHY): ("Offline partitions", "Under-replicated", "Failed requests", "Rejected records"),
    (BROKERS, _STATE): ("State", "Connections"),
    (BROKERS, _RUN): ("Versions and pending restarts",),
    (BROKERS, _MOVES): ("Moved by reassignments",),
    (BROKERS, _HEALTHY): (
        "Failed logins per minute",
        "Expired connections",
        "Failed login renewals per minute",
        "Failed logins to controllers",
        "Outdated listeners",
        "Replicas out of sync",
        "ISR changes per minute",
        "Lag of followers",
        "Dead fetchers",
        "Log cleaner",
        "Requests in the queue",
    ),
    (BROKERS, "99th percentile of flushes, which are rare with the demo's small segments"): ("Log flush time",),
    ("kafka-kraft", _PLAN): ("Voters", "Active and fenced brokers", "Metadata version"),
    ("kafka-kraft", _STATE): (
        "Active controller",
        "Spare controllers",
        "New leaders, 1 h",
        "Role in the quorum",
        "Leader seen by each node",
        "Epoch",
        "Active controller seen by each node",
    ),
    ("kafka-kraft", _HEALTHY): ("Fenced brokers", "Metadata errors", "Heartbeat timeouts, 10 min"),
    ("kafka-kraft", "Kafka writes a snapshot once an hour"): ("Size of the newest snapshot",),
    ("kafka-balance", _MOVES): (
        "Leader imbalance",
        "Leader skew",
        "Replica skew",
        "Leaders, by broker",
        "Replicas, by broker",
        "Deviation from the average",
        "Uneven topics",
        "Partitions being moved",
        "Bytes moved by reassignments",
    ),
    ("kafka-balance", _STATE): ("At risk", "Partitions at risk"),
    ("kafka-balance", _PLAN): ("In too few racks", "Partitions in too few racks"),
    ("kafka-hosts", _HEALTHY): ("Swap", "Errors and drops", "TCP retransmissions", "Pages read from disk"),
    ("kafka-hosts", "containers share the clock, open files and disks of their host"): (
        "Clock",
        "Open files of the host",
        "Bytes read from disks",
    ),
    ("kafka-monitoring", _HEALTHY): (
        "Targets down",
        "Failed rules, 1 h",
        "Configuration",
        "Alertmanagers",
    ),
    ("kafka-monitoring", _PLAN): ("Series", "Series per target"),
    ("kafka-monitoring", _RUN): ("JMX: rules loaded",),
    ("kafka-monitoring", "no alert fires, so none is sent"): ("Notifications to receivers",),
    (LOGS, _HEALTHY): (
        "Loggers at an undeclared level",
        "Hosts that report no levels",
        "Hosts without counters",
        "Errors, 1 h",
        "Fatal, 1 h",
        "Warnings, 1 h",
        "Errors and warnings, by host",
        "Errors, by log",
    ),
    (LOGS, "changes with the log configuration"): ("Maximum size",),
    (LOGS, "a healthy node logs little"): (
        "Growth in 1 h",
        "Events, by host",
        "Events, by level",
        "Noisiest loggers",
        "Growth of logs, by host",
        "Growth of logs, by file",
        "Log files",
        "Size of logs",
        "Size of all logs",
        "Fullest log",
    ),
}
STEADY: Mapping[tuple[str, str], str] = {
    (uid, title): reason for (uid, reason), titles in _STEADY.items() for title in titles
}
