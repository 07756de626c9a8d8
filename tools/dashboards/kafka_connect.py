"""Kafka Connect and mirrors: whether workers and tasks run, and how far each mirror is behind its source."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    ALERTS,
    BAD,
    CLUSTER,
    CLUSTERS,
    RATE,
    RESTARTS,
    SILENCES,
    Dashboard,
    Query,
    Row,
    choice,
    graph,
    table,
    timeline,
)

WORKER = f'job="kafka_connect", {CLUSTER}'
CONNECTOR = f'{CLUSTER}, connector=~"$connector"'
MIRROR = f'{CLUSTER}, mirror=~"$mirror"'


def _count_tasks(state: str) -> str:
    return f'max by (connector) (kafka:connector:tasks{{{CONNECTOR}, state="{state}"}})'


def _sum_rate(counter: str) -> str:
    return f"sum by (connector) (rate(kafka_connect_task_{counter}_total{{{CONNECTOR}}}[{RATE}]))"


def _query_topics(record: str) -> Query:
    return Query(f"max by (mirror, topic) (kafka:mirror_topic:{record}{{{MIRROR}}})", "{{mirror}} · {{topic}}")


def _query_state() -> Query:
    """Query each connector's state as a number that grows with its urgency. It is highest if no worker reports the connector."""
    colors = {
        "running": "green",
        "paused": "text",
        "stopped": "text",
        "restarting": "orange",
        "unassigned": "red",
        "failed": "red",
    }
    reported = [f'{rank} * kafka:connector:state{{{CONNECTOR}, state="{state}"}}' for rank, state in enumerate(colors)]
    missing = f"{len(colors)} * max by (connector) (kafka:connector:expected{{{CONNECTOR}}})"
    states = {str(rank): look for rank, look in enumerate([*colors.items(), ("not known", "red")])}
    return Query(f"max by (connector) ({' or '.join(reported)}) or {missing}", "State", states=states)


HEALTH = (
    timeline(
        "State of workers",
        "Whether each worker answers and passes its health check. Normal: healthy. The runbook KafkaConnectWorkerDown "
        "explains the other states.",
        Query(f"max by (instance) (kafka:worker:state{{{CLUSTER}}})", "{{instance}}"),
        {
            "0": ("healthy", "green"),
            "1": ("not probed", "orange"),
            "2": ("unhealthy", "red"),
            "3": ("no answer", "red"),
        },
    ),
    timeline(
        "State of mirrors",
        "Whether each mirror's lag is known. Normal: measured, or stopped after a switch-over. A mirror that is not "
        "measured may be copying nothing.",
        Query(
            f"2 * max by (mirror) (kafka:mirror:measured{{{MIRROR}}}) or max by (mirror) (kafka:mirror:active{{{MIRROR}}})",
            "{{mirror}}",
        ),
        {"0": ("stopped", "blue"), "1": ("not measured", "red"), "2": ("measured", "green")},
    ),
    table(
        "Connectors and their tasks",
        "The state of each connector, its tasks by state, and how often the probe has restarted them. Normal: all tasks "
        "run. Otherwise, the doctor shows the cause.",
        (("connector", "Connector"),),
        _query_state(),
        Query(_count_tasks("running"), "Running", "none"),
        Query(_count_tasks("failed"), "Failed", "none", BAD),
        Query(_count_tasks("unassigned"), "Unassigned", "none", BAD),
        Query(f"sum by (connector) (kafka_connect_restarts{{{CONNECTOR}}})", "Restarts", "none"),
    ),
)
RECORDS = (
    graph(
        "Records per second",
        "Records that a source writes to Kafka, or that a sink is given. Normal: the traffic of its input. Kafka "
        "consumers shows the lag of sinks.",
        Query(_sum_rate("records"), "{{connector}}"),
        unit="cps",
    ),
    graph(
        "Failed and skipped records",
        "Failed attempts to process a record, and records that were skipped because of errors.tolerance. Normal: 0. "
        "Otherwise, see the runbook KafkaConnectRecordsSkipped.",
        Query(f"{_sum_rate('record_failures')} * 60", "{{connector}} failed"),
        Query(f"{_sum_rate('records_skipped')} * 60", "{{connector}} skipped"),
        unit="cpm",
    ),
)
MIRRORS = (
    graph(
        "Mirror lag in time",
        "Age of the oldest message on the source that is not known to be copied. Normal: below a minute. A gap means "
        "that the lag is unknown.",
        _query_topics("lag:seconds"),
        unit="s",
    ),
    graph(
        "Mirror lag in messages",
        "Messages on the source that are not known to be copied. Normal: the traffic of a few seconds. If it grows, see "
        "the runbook KafkaMirrorBehind.",
        _query_topics("lag:messages"),
    ),
    graph(
        "Source retention used",
        "The lag as a share of the topic's retention time on the source. Normal: near 0. From 100 % on, the source "
        "deletes messages that were never copied.",
        _query_topics("retention_used:ratio"),
        unit="percentunit",
        width=8,
    ),
    graph(
        "Groups with stale offsets",
        "Consumer groups whose offsets on the target are missing or outdated. Normal: 0. Otherwise, see the runbook "
        "KafkaMirrorOffsetsStale.",
        Query(f"max by (mirror) (kafka:mirror:stale_groups{{{MIRROR}}})", "{{mirror}}"),
        unit="none",
        width=8,
    ),
    graph(
        "Findings in the copies",
        "Places where a copy lacks messages of its source, or has others. Normal: 0. Otherwise, see the runbook "
        "KafkaMirrorCopyDiffers.",
        Query(f"max by (mirror, kind) (kafka:mirror:findings{{{MIRROR}}})", "{{mirror}} {{kind}}"),
        unit="none",
        width=8,
    ),
)
WORKERS = (
    graph(
        "Tasks, by worker",
        "The tasks that each worker has. Normal: about the same on all workers.",
        Query(f"max by (instance) (kafka_connect_worker_tasks{{{WORKER}}})", "{{instance}}"),
        unit="none",
        width=8,
    ),
    graph(
        "Rebalances of workers",
        "How often the workers redistribute their tasks. Normal: only when a worker or a connector changes.",
        Query(
            f"sum by (instance) (rate(kafka_connect_worker_rebalances_total{{{WORKER}}}[{RATE}])) * 60", "{{instance}}"
        ),
        unit="cpm",
        width=8,
    ),
    graph(
        "Heap of workers",
        "Share of the heap in use. Normal: a sawtooth. If it stays above 90 %, raise kafka_connect_heap.",
        Query(
            f'max by (instance) (jvm_memory_used_bytes{{{WORKER}, area="heap"}} / '
            f'jvm_memory_max_bytes{{{WORKER}, area="heap"}})',
            "{{instance}}",
        ),
        unit="percentunit",
        width=8,
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-connect",
    title="Kafka Connect and mirrors",
    description="Whether workers and tasks run, and how far each mirror is behind. A mirror belongs to its target cluster.",
    rows=(Row("", HEALTH), Row("Records", RECORDS), Row("Mirrors", MIRRORS), Row("Workers", WORKERS)),
    variables=(
        CLUSTERS,
        choice("connector", "Connector", f"label_values(kafka:connector:state{{{CLUSTER}}}, connector)"),
        choice("mirror", "Mirror", f"label_values(kafka:mirror:active{{{CLUSTER}}}, mirror)"),
    ),
    events=(
        replace(RESTARTS, expr=f"max by (instance) (process_start_time_seconds{{{WORKER}}}) * 1000"),
        ALERTS,
        SILENCES,
    ),
    node_logs=False,
)
