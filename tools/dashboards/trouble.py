"""Tables that list problems by name: alerts, unavailable nodes, unhealthy partitions, stalled groups. All are normally empty."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.links import RUNBOOK_COLUMN, RUNBOOK_LABEL
from tools.dashboards.panels import BAD, CLUSTER, Panel, Query, States, number, table

# Labels that an alert may have, most important first.
NAMED = ("instance", "broker", "consumergroup", "topic", "partition", "mountpoint", "device")
ALERT_STATES: States = {"firing": ("firing", "red"), "pending": ("pending", "orange")}
BROKER_STATES: States = {
    "0": ("not running", "red"),
    "1": ("starting", "blue"),
    "2": ("recovering logs", "orange"),
    "3": ("running", "green"),
    "6": ("pending shutdown", "orange"),
    "7": ("shutting down", "red"),
}
PARTITION_STATES: States = {
    "offline": ("offline", "red"),
    "under_min_isr": ("under min ISR", "red"),
    "under_replicated": ("under-replicated", "orange"),
}
HEARTBEAT = "kafka_controller_kafkacontroller_timesincelastheartbeatreceivedms"
PROBED = f'kafka_probe_last_success_timestamp_seconds{{{CLUSTER}, probe="cluster"}} > time() - 600'
GROUP = f'{CLUSTER}, topic=~"$topic", consumergroup=~"$group"'
# The condition of KafkaConsumerStalled at the end of the time range. ALERTS would lack the groups whose alerts are switched off.
STALLED = (
    f"kafka:group_partition:overdue{{{GROUP}}} @ end() "
    f"unless on (consumergroup, topic) kafka:group_partition:moved{{{GROUP}}} @ end()"
)


def alerts(title: str, description: str, selector: str) -> Panel:
    """List pending and firing alerts, with their subject and a link to their runbook."""
    names = ", ".join(f'"{label}"' for label in NAMED)
    active = f"(time() - ALERTS_FOR_STATE{{{selector}}}) * ignoring (alertstate) group_right () ALERTS{{{selector}}}"
    joined = f'label_replace(label_join({active}, "where", " ", {names}), "where", "$1", "where", " *(.*?) *")'
    labels = (("alertname", "Alert"), ("alertstate", "State"), ("severity", "Severity"), ("where", "Where"))
    rows = f"max by (alertname, alertstate, severity, where) ({joined})"
    query = Query(f'label_replace({rows}, "{RUNBOOK_LABEL}", "$1", "alertname", "(.*)")', "Active for", "s")
    return replace(
        table(title, description, (*labels, (RUNBOOK_LABEL, RUNBOOK_COLUMN)), query),
        states=ALERT_STATES,
        sort=("State", "Severity", "Active for"),
    )


STALLED_GROUPS = (
    replace(
        number(
            "Stalled",
            "The number of groups in the table Stalled groups. Normal: 0. If many stall at once, check the brokers first.",
            # Zero is only known with 15 minutes of history, and with all partitions in view.
            f"count(count by (consumergroup) ({STALLED})) "
            f'or 0 * count(kafka:group_topic:lag_older_than_seconds{{{GROUP}, le="900"}}) '
            f"unless on () kafka:cluster:partitions_unseen{{{CLUSTER}}} > 0",
            steps=BAD,
        ),
        height=6,
    ),
    replace(
        table(
            "Stalled groups",
            "Every selected group that has stopped committing in a topic, although messages have waited for 15 minutes, "
            "or for longer than its policy allows. Normal: none. Click a name to open the group.",
            (("consumergroup", "Group"), ("topic", "Topic")),
            Query(f"sum by (consumergroup, topic) ({STALLED})", "Overdue messages"),
        ),
        width=20,
        height=6,
    ),
)
NODES = replace(
    table(
        "Unavailable nodes",
        "Nodes of the inventory that do not answer, and brokers that are starting, stopping, or without heartbeats for "
        "9 seconds (available from Kafka 4.1 on). Normal: none, or one during a rolling restart. If a node is down, "
        "check the journal of kafka.service on its host.",
        (("instance", "Node"), ("role", "Role")),
        Query(
            f'max by (instance, role) (-1 * (kafka:node:expected{{{CLUSTER}}} unless on (instance) (up{{job="kafka", {CLUSTER}}} == 1 '
            f"or kafka:node:over_limit{{{CLUSTER}}})) "
            f"or -2 * (kafka:node:expected{{{CLUSTER}}} and on (node_id) "
            f'label_replace({HEARTBEAT}{{{CLUSTER}}} > 9000, "node_id", "$1", "broker", "(.+)")) '
            f"or kafka_server_kafkaserver_brokerstate{{{CLUSTER}}} != 3)",
            "State",
            states={"-1": ("down", "red"), "-2": ("no heartbeat", "red"), **BROKER_STATES},
        ),
    ),
    width=8,
    height=6,
)
PARTITIONS = replace(
    table(
        "Unhealthy partitions",
        "At most 20 partitions, the worst first: offline (can be neither read nor written), under min ISR (reject "
        "writes with acks=all), under-replicated. Normal: none, except for a few minutes after a broker has come "
        "back. Bring back the brokers that hold their replicas. The probe updates this once a minute.",
        (("topic", "Topic"), ("partition", "Partition"), ("leader", "Leader"), ("state", "State")),
        Query(
            f"max by (topic, partition, leader, state) (kafka_partition_unhealthy{{{CLUSTER}}} or "
            f"label_replace(kafka:cluster:expected{{{CLUSTER}}} unless on (cluster) ({PROBED}), "
            '"topic", "not known: the probe is silent", "", ""))'
        ),
    ),
    width=16,
    height=6,
    states=PARTITION_STATES,
    sort=("State", "Topic"),
)
