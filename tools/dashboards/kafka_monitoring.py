"""Monitoring itself: whether all targets are scraped, at what cost, and whether an alert would reach someone."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    BAD,
    BELOW,
    CLUSTER,
    CLUSTERS,
    CORES,
    EVENTS,
    PLAIN,
    RATE,
    Dashboard,
    Query,
    Row,
    at_width,
    graph,
    number,
    table,
)
from tools.dashboards.trouble import alerts

# Prometheus and Alertmanager serve all clusters, so their own metrics have no label `cluster`.
OURS = 'job="prometheus"'


def _target(metric: str) -> Query:
    """Query one series per target."""
    return Query(f"max by (job, instance) ({metric}{{{CLUSTER}}})", "{{job}} {{instance}}")


NOW = (
    number(
        "Targets down",
        "Targets of this cluster that do not answer. Normal: 0. Alerts do not work for a target that is down.",
        f"count(up{{{CLUSTER}}}) - sum(up{{{CLUSTER}}})",
        steps=BAD,
    ),
    number(
        "Slowest scrape",
        "The slowest scrape in this cluster. Normal: below a second. Above the timeout (10 s), the target is "
        "considered down.",
        f"max(scrape_duration_seconds{{{CLUSTER}}})",
        "s",
        (("orange", 2.0), ("red", 8.0)),
    ),
    number(
        "Series",
        "Series that the targets return at each scrape. Normal: steady. A jump means that a label contains user names "
        "or ids.",
        f"sum(scrape_samples_post_metric_relabeling{{{CLUSTER}}})",
        "short",
        PLAIN,
    ),
    number(
        "Failed rules, 1 h",
        "Failed rule evaluations. Normal: 0. The Rules page of Prometheus, or its log, shows which rule failed and "
        "why.",
        f"round(sum(increase(prometheus_rule_evaluation_failures_total{{{OURS}}}[1h])))",
        steps=BAD,
    ),
    replace(
        number(
            "Configuration",
            "Whether Prometheus accepted its configuration at the last reload. If it refused the new one, it continues "
            "with the old one, and its log shows the reason.",
            f"min(prometheus_config_last_reload_successful{{{OURS}}})",
            steps=(("red", BELOW), ("green", 1.0)),
        ),
        states={"1": ("loaded", "green"), "0": ("refused", "red")},
    ),
    number(
        "Alertmanagers",
        "Alertmanagers to which Prometheus sends alerts. Normal: 1 or 2. At 0, alerts reach no one.",
        f"min(prometheus_notifications_alertmanagers_discovered{{{OURS}}})",
        steps=(("red", BELOW), ("green", 1.0)),
    ),
    replace(
        table(
            "Targets",
            "All targets of this cluster, the slowest first. A target that is down shows 0 series.",
            (("job", "Job"), ("instance", "Instance")),
            Query(f"max by (job, instance) (scrape_duration_seconds{{{CLUSTER}}})", "Scrape", "s"),
            Query(
                f"min by (job, instance) (up{{{CLUSTER}}})",
                "Answers",
                states={"1": ("yes", "green"), "0": ("no", "red")},
            ),
            Query(f"max by (job, instance) (scrape_samples_scraped{{{CLUSTER}}})", "Series", "short"),
        ),
        height=10,
    ),
)

SCRAPES = (
    graph(
        "Duration of scrapes",
        "Normal: below a second. The JMX exporter takes longer with many topics; from a few thousand partitions per "
        "broker on, set jmx_exporter_profile to large.",
        _target("scrape_duration_seconds"),
        unit="s",
    ),
    graph(
        "Series per target",
        "Normal: steady, growing with topics and partitions.",
        _target("scrape_samples_scraped"),
    ),
    graph(
        "JMX: time and errors",
        "How long a scrape took inside Kafka's JMX agent, and whether it failed (1). Normal: below 0.2 s, no error.",
        Query(f"max by (instance) (jmx_scrape_duration_seconds{{{CLUSTER}}})", "{{instance}} seconds"),
        Query(f"max by (instance) (jmx_scrape_error{{{CLUSTER}}})", "{{instance}} error"),
        unit="s",
    ),
    graph(
        "JMX: rules loaded",
        "How often each agent has reloaded its rules since it started, and how often it rejected them. After a "
        "change, the first value rises on all nodes; the second is normally 0.",
        _target("jmx_config_reload_success_total"),
        Query(f"max by (instance) (jmx_config_reload_failure_total{{{CLUSTER}}})", "{{instance}} refused"),
        unit="none",
    ),
    graph(
        "CPU of exporters",
        "CPU cores used by each exporter. Normal: a few hundredths.",
        Query(
            f'sum by (job, instance) (rate(process_cpu_seconds_total{{job!~"kafka|kafka_connect", {CLUSTER}}}[{RATE}]))',
            "{{job}} {{instance}}",
        ),
        unit=CORES,
    ),
    graph(
        "Memory of exporters",
        "Normal: steady, below 256 MiB.",
        Query(
            f'sum by (job, instance) (process_resident_memory_bytes{{job!~"kafka|kafka_connect", {CLUSTER}}})',
            "{{job}} {{instance}}",
        ),
        unit="bytes",
    ),
    graph(
        "Age of textfile metrics",
        "Age of the files that node_exporter serves. Normal: minutes for files written by a probe; the time since the "
        "last change for files written by the playbook.",
        Query(f"time() - max by (instance, file) (node_textfile_mtime_seconds{{{CLUSTER}}})", "{{instance}} {{file}}"),
        unit="s",
    ),
    graph(
        "Age of the last probe",
        "Time since the probes updated their metrics (pending restarts, placement, skew). Normal: below five minutes; "
        "do not trust older values.",
        Query(
            f"time() - max by (instance, probe) (kafka_probe_last_success_timestamp_seconds{{{CLUSTER}}})",
            "{{instance}} {{probe}}",
        ),
        unit="s",
    ),
    graph(
        "Reading time of the lag exporter",
        "How long the built-in lag exporter takes to read all offsets. It reads in the background, so this is not part "
        "of its scrape. Normal: a few seconds at most. If it jumps, a broker is slow or silent: check the exporter's log.",
        Query(f"max by (instance) (kafka_lag_exporter_reading_seconds{{{CLUSTER}}})", "{{instance}}"),
        unit="s",
        width=24,
    ),
)

PROMETHEUS = at_width(
    8,
    graph(
        "Rule evaluation time",
        "Duration of one evaluation of all rules, and of the slowest group. Normal: far below the interval (15 s).",
        Query(f"sum by (instance) (prometheus_rule_group_last_duration_seconds{{{OURS}}})", "{{instance}} all groups"),
        Query(
            f"max by (instance) (prometheus_rule_group_last_duration_seconds{{{OURS}}})", "{{instance}} slowest group"
        ),
        unit="s",
    ),
    graph(
        "Memory of Prometheus",
        "Normal: a few KB per series in memory.",
        Query(f"max by (instance) (process_resident_memory_bytes{{{OURS}}})", "{{instance}}"),
        unit="bytes",
    ),
    graph(
        "Series in memory",
        "Normal: steady. It falls every two hours, when a block is written.",
        Query(f"max by (instance) (prometheus_tsdb_head_series{{{OURS}}})", "{{instance}}"),
    ),
    graph(
        "Samples ingested",
        "Samples ingested per second. Disk space needed: this value times the retention in seconds, times one or two "
        "bytes.",
        Query(
            f"max by (instance) (rate(prometheus_tsdb_head_samples_appended_total{{{OURS}}}[{RATE}]))", "{{instance}}"
        ),
        unit="cps",
    ),
    graph(
        "Disk usage",
        "Disk space of blocks, and of data that is not in a block yet. Normal: up to prometheus_retention_size.",
        Query(f"max by (instance) (prometheus_tsdb_storage_blocks_bytes{{{OURS}}})", "{{instance}} blocks"),
        Query(f"max by (instance) (prometheus_tsdb_wal_storage_size_bytes{{{OURS}}})", "{{instance}} log"),
        Query(f"max by (instance) (prometheus_tsdb_head_chunks_storage_size_bytes{{{OURS}}})", "{{instance}} head"),
        unit="bytes",
    ),
    graph(
        "Query time",
        "99th percentile of the evaluation time of a query. Normal: below 0.1 s.",
        Query(
            f'max by (instance) (prometheus_engine_query_duration_seconds{{{OURS}, quantile="0.99", '
            f'slice="inner_eval"}})',
            "{{instance}}",
        ),
        unit="s",
    ),
)

ALERTS = (
    graph(
        "Notifications to Alertmanager",
        "Notifications sent and failed per minute. Normal: no failures; the Watchdog alone sends one per minute.",
        Query(
            f"sum by (instance) (rate(prometheus_notifications_sent_total{{{OURS}}}[{RATE}])) * 60", "{{instance}} sent"
        ),
        Query(
            f"sum by (instance) (rate(prometheus_notifications_errors_total{{{OURS}}}[{RATE}])) * 60",
            "{{instance}} failed",
        ),
        unit="cpm",
    ),
    graph(
        "Notifications to receivers",
        "Notifications to receivers, and how many of them failed. Normal: no failures. Otherwise alerts reach no one: "
        "check Alertmanager's log.",
        Query(f"sum(rate(alertmanager_notifications_failed_total[{RATE}])) * 60", "failed"),
        Query(f"sum(rate(alertmanager_notifications_total[{RATE}])) * 60", "tried"),
        unit="cpm",
    ),
)

OWN_ALERTS = replace(
    alerts(
        "Alerts about monitoring",
        "Pending or firing alerts that belong to no cluster. Normal: none. The Watchdog, which always fires, is "
        "hidden: its receiver raises the alarm when it stops arriving.",
        'cluster="", alertname!="Watchdog"',
    ),
    height=6,
)

DASHBOARD = Dashboard(
    uid="kafka-monitoring",
    title="Kafka monitoring itself",
    description="Whether all targets are scraped, at what cost, and whether an alert would reach someone.",
    variables=(CLUSTERS,),
    events=EVENTS,
    node_logs=False,
    rows=(
        Row("", NOW),
        Row("Targets and exporters", SCRAPES),
        Row("Prometheus", PROMETHEUS),
        Row("Alert delivery", (*ALERTS, OWN_ALERTS)),
    ),
)
