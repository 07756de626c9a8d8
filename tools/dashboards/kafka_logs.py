"""Logs: events in Kafka's own logs, their size, and log levels that differ from the declared ones."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    BAD,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    HOSTS,
    LEVEL_CHANGES,
    PLAIN,
    RATE,
    WARN,
    Dashboard,
    Query,
    Row,
    graph,
    high,
    low,
    number,
    table,
)

HOST = f'{CLUSTER}, instance=~"$host"'
BYTES, LIMIT = f"kafka_log_file_bytes{{{HOST}}}", f"kafka_log_file_limit_bytes{{{HOST}}}"
COUNTS = f"kafka_log_events_total{{{HOST}}}"
ERRORS = f'kafka_log_events_total{{{HOST}, level=~"ERROR|FATAL"}}'
# 0 if events are counted but there are none.
COUNTED = f'up{{job="mtail", {HOST}}}'
FREE = f"kafka_log_filesystem_free_bytes{{{HOST}}} / kafka_log_filesystem_size_bytes{{{HOST}}}"

EVENT_NUMBERS = (
    number(
        "Errors, 1 h",
        "ERROR and FATAL events on all selected hosts; a stack trace counts as one. Normal: few. If there are many, "
        "the logs playbook shows them, grouped.",
        f"round(sum(increase({ERRORS}[1h]))) or sum({COUNTED}) * 0",
        steps=(("orange", 1.0), ("red", 100.0)),
        width=6,
    ),
    number(
        "Fatal, 1 h",
        "Events that say that Kafka is terminating or cannot start, on all selected hosts. Normal: 0. Otherwise, "
        "check that node's logs before they are rotated away.",
        f"round(sum(increase(kafka_log_fatal_events_total{{{HOST}}}[1h]))) or sum({COUNTED}) * 0",
        steps=BAD,
        width=6,
    ),
    number(
        "Warnings, 1 h",
        "WARN events on all selected hosts. Normal: some, when nodes restart or clients connect and disconnect.",
        f'round(sum(increase(kafka_log_events_total{{{HOST}, level="WARN"}}[1h]))) or sum({COUNTED}) * 0',
        steps=PLAIN,
        width=6,
    ),
    number(
        "Hosts without counters",
        "Selected hosts whose mtail does not answer: events in their logs are not counted. Normal: 0.",
        f"count({COUNTED}) - sum({COUNTED})",
        steps=WARN,
        width=6,
    ),
)
EVENT_PANELS = (
    *(replace(panel, missing=("not counted", "transparent")) for panel in EVENT_NUMBERS),
    graph(
        "Errors and warnings, by host",
        "Events per minute. Normal: none, or a few now and then. If they rise on one host, that host has a problem; "
        "if they rise on all others, they cannot reach it.",
        Query(
            f'sum by (instance, level) (rate(kafka_log_events_total{{{HOST}, level=~"WARN|ERROR|FATAL"}}[{RATE}])) * 60',
            "{{instance}} {{level}}",
        ),
        unit="cpm",
    ),
    graph(
        "Errors, by log",
        "ERROR and FATAL events per minute, by log file. The file shows which part of Kafka has the problem.",
        Query(f"sum by (file) (rate({ERRORS}[{RATE}])) * 60 or sum by (file) (rate({COUNTS}[{RATE}])) * 0", "{{file}}"),
        unit="cpm",
    ),
    graph(
        "Events, by host",
        "Events of all levels per minute. Normal: steady, and similar on nodes with the same role.",
        Query(f"sum by (instance) (rate({COUNTS}[{RATE}])) * 60", "{{instance}}"),
        unit="cpm",
    ),
    replace(
        graph(
            "Events, by level",
            "Events per minute on all selected hosts. If there is DEBUG or TRACE, see Levels below.",
            Query(f"sum by (level) (rate({COUNTS}[{RATE}])) * 60", "{{level}}"),
            unit="cpm",
        ),
        stack=True,
    ),
    replace(
        table(
            "Loggers with errors and warnings",
            "The 20 loggers with the most errors and warnings in the selected time range. The logs playbook shows the "
            "messages. The logger is empty for messages with several lines.",
            (("level", "Level"), ("logger", "Logger"), ("file", "Log")),
            Query(
                "topk(20, round(sum by (level, logger, file) "
                f'(increase(kafka_log_events_total{{{HOST}, level=~"WARN|ERROR|FATAL"}}[$__range]))) > 0)',
                "Events",
            ),
        ),
        width=12,
    ),
    replace(
        table(
            "Noisiest loggers",
            "The 20 loggers with the most events of any level in the selected time range: they fill the logs.",
            (("level", "Level"), ("logger", "Logger"), ("file", "Log")),
            Query(f"topk(20, round(sum by (level, logger, file) (increase({COUNTS}[$__range]))) > 0)", "Events"),
        ),
        width=12,
    ),
)

NOW = (
    number(
        "Size of all logs",
        "Size of Kafka's own logs (not its data), including rolled files.",
        f"sum({BYTES})",
        "bytes",
        PLAIN,
        width=5,
    ),
    number(
        "Maximum size",
        "Maximum size of the logs: each has a size and a number of rolled files (kafka_log_file_size, "
        "kafka_log_file_count). The disk must have space for this.",
        f"sum({LIMIT})",
        "bytes",
        PLAIN,
        width=5,
    ),
    number(
        "Fullest log",
        "The log that is closest to its limit. Any value is normal; at 100 %, the oldest rolled file is deleted, so "
        "the log covers less time.",
        f"max(max by (instance, file) ({BYTES}) / max by (instance, file) ({LIMIT}))",
        "percentunit",
        PLAIN,
    ),
    number(
        "Least free space",
        "Percentage of free space on the filesystem with the logs, on the worst host. Normal: above 20 %. When it is "
        "full, logging stops, and so does Kafka if its data is on the same filesystem.",
        f"min({FREE})",
        "percentunit",
        low(0.1, 0.2),
        width=5,
    ),
    number(
        "Growth in 1 h",
        "How much the logs of all selected hosts grew within an hour. Normal: steady. If it is far more than usual, a "
        "logger was left at DEBUG, or something keeps failing.",
        f"sum(clamp_min(delta({BYTES}[1h]), 0))",
        "bytes",
        PLAIN,
        width=5,
    ),
)

VOLUME = (
    graph(
        "Growth of logs, by host",
        "Bytes per second, over ten minutes. Normal: near zero on a quiet cluster. If it jumps on one host, check its "
        "server.log. If it jumps on all hosts, check the log levels.",
        Query(f"sum by (instance) (clamp_min(deriv({BYTES}[10m]), 0))", "{{instance}}"),
        unit="Bps",
    ),
    graph(
        "Growth of logs, by file",
        "Bytes per second for each type of log, for all selected hosts together. kafka-request.log grows with every "
        "request if its level is DEBUG.",
        Query(f"sum by (file) (clamp_min(deriv({BYTES}[10m]), 0))", "{{file}}"),
        unit="Bps",
    ),
    graph(
        "Size of logs",
        "By host, including rolled files. Normal: it rises to its limit over weeks and remains there.",
        Query(f"sum by (instance) ({BYTES})", "{{instance}}"),
        unit="bytes",
    ),
    replace(
        graph(
            "Free space for logs",
            "Percentage of free space on the filesystem with the logs. Normal: above 20 %.",
            Query(f"min by (instance) ({FREE})", "{{instance}}"),
            unit="percentunit",
        ),
        maximum=1.0,
    ),
    replace(
        table(
            "Log files",
            "All logs of the selected hosts, the largest first, and how much of its limit each one uses. Files that "
            "are not in the log configuration are listed as `other` and have no limit.",
            (("instance", "Host"), ("file", "Log")),
            Query(f"max by (instance, file) ({BYTES})", "Size", "bytes"),
            Query(f"max by (instance, file) ({LIMIT})", "Limit", "bytes"),
            Query(
                f"max by (instance, file) ({BYTES}) / max by (instance, file) ({LIMIT})",
                "Limit used",
                "percentunit",
                high(0.9, 1.1),
            ),
        ),
        height=12,
    ),
)

LEVELS = (
    number(
        "Loggers at an undeclared level",
        "Loggers whose live level is neither declared in the inventory nor temporary, on all selected hosts. Normal: "
        "0. Otherwise, someone changed them by hand. Restore the declared levels with the log_levels playbook, or "
        "declare the new ones.",
        f"sum(kafka_log_level_drifted_loggers{{{HOST}}})",
        steps=WARN,
        width=12,
    ),
    number(
        "Hosts that report no levels",
        "Selected hosts whose node did not report its log levels. Normal: 0. Otherwise the node is down, or rejects "
        "the check.",
        f"count(kafka_log_level_check_success{{{HOST}}}) - sum(kafka_log_level_check_success{{{HOST}}})",
        steps=WARN,
        width=12,
    ),
    replace(
        table(
            "Undeclared levels",
            "Normal: none. A forgotten DEBUG or TRACE level fills the disk and slows down the node.",
            (("instance", "Host"), ("logger", "Logger"), ("declared", "Declared"), ("live", "Live")),
            Query(f"max by (instance, logger, declared, live) (kafka_log_level_drift{{{HOST}}})", "Differs"),
        ),
        width=12,
    ),
    replace(
        table(
            "Temporary levels",
            "Temporary log levels, and when they end. Normal: none, or those of someone who is investigating a "
            "problem.",
            (("instance", "Host"), ("logger", "Logger"), ("level", "Level")),
            Query(
                f"max by (instance, logger, level) (kafka_log_level_temporary_until_seconds{{{HOST}}}) - time()",
                "Ends in",
                "s",
            ),
        ),
        width=12,
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-logs",
    title="Kafka logs",
    description="Events in Kafka's own logs, their size, and log levels that differ from the declared ones.",
    variables=(CLUSTERS, HOSTS),
    events=(*EVENTS, LEVEL_CHANGES),
    rows=(Row("", EVENT_PANELS), Row("Disk space", NOW), Row("Volume", VOLUME), Row("Levels", LEVELS)),
)
