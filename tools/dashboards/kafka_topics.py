"""Topics: traffic, size and hot spots of each topic."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    BAD,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    PLAIN,
    RATE,
    TOPICS,
    WARN,
    Dashboard,
    Query,
    Row,
    graph,
    number,
    table,
)

TOPIC = f'{CLUSTER}, topic=~"$topic"'
BTM = "kafka_server_brokertopicmetrics"
ALL_TOPICS = f'{CLUSTER}, topic=""'
SIZE = f"kafka_log_log_size{{{TOPIC}}}"
HEAD, OLDEST = f"kafka:topic_partition:head{{{TOPIC}}}", f"kafka:topic_partition:oldest{{{TOPIC}}}"


def _rate(name: str) -> str:
    """Return the rate of a counter that brokers keep per topic."""
    return f"sum by (topic) (rate({BTM}_{name}_total{{{TOPIC}}}[{RATE}]))"


def _errors(name: str) -> str:
    """Return the rate of a counter that brokers keep for all topics together."""
    return f"sum(rate({BTM}_{name}_total{{{ALL_TOPICS}}}[{RATE}]))"


NOW = (
    number(
        "Topics",
        "All topics of the cluster, including internal ones.",
        f"max(kafka_controller_kafkacontroller_globaltopiccount{{{CLUSTER}}})",
        steps=PLAIN,
    ),
    number(
        "Partitions",
        "All partitions of the cluster, including internal ones, without their replicas. Thousands of them on one "
        "broker slow down its restart.",
        f"max(kafka_controller_kafkacontroller_globalpartitioncount{{{CLUSTER}}})",
        steps=PLAIN,
    ),
    number(
        "Messages in",
        "Messages written to the selected topics per second, over five minutes.",
        f"sum(kafka:topic:messages_in:rate5m{{{TOPIC}}})",
        "mps",
        PLAIN,
    ),
    number(
        "Total size",
        "Size of the selected topics on all brokers together.",
        f"sum({SIZE})",
        "bytes",
        PLAIN,
    ),
    number(
        "Offline partitions",
        "Partitions without a leader: clients can neither read nor write them. Normal: 0. Bring back the brokers that "
        "hold their replicas.",
        f"max(kafka_controller_kafkacontroller_offlinepartitionscount{{{CLUSTER}}})",
        steps=BAD,
    ),
    number(
        "Under-replicated",
        "Partitions with an out-of-sync replica. Normal: 0, except for a few minutes after a broker has come back.",
        f"sum(kafka_server_replicamanager_underreplicatedpartitions{{{CLUSTER}}})",
        steps=WARN,
    ),
    table(
        "All topics",
        "One row per topic. Size is that of a single replica; Kept is the number of messages between the oldest and "
        "the newest. If a topic is written but never read, ask its owner whether it is still needed.",
        (("topic", "Topic"),),
        Query(f"sum by (topic) (kafka:topic:messages_in:rate5m{{{TOPIC}}})", "Messages in", "mps"),
        Query(f"max by (topic) (kafka:topic:partitions{{{TOPIC}}})", "Partitions"),
        Query(_rate("bytesin"), "Written", "Bps"),
        Query(_rate("bytesout"), "Read", "Bps"),
        Query(f"sum by (topic) (max by (topic, partition) ({SIZE}))", "Size", "bytes"),
        Query(f"sum by (topic) ({HEAD} - {OLDEST})", "Kept"),
        Query(f"count by (topic) (kafka:group_topic:lag{{{TOPIC}}})", "Groups"),
    ),
)

TRAFFIC = (
    graph(
        "Messages in, by topic",
        "Records that brokers accepted for each topic. Normal: the usual pattern; compare with the day before.",
        Query(_rate("messagesin"), "{{topic}}"),
        unit="mps",
    ),
    graph(
        "Average message size",
        "Stored bytes (compressed batches) per record. A jump means that producers have changed what they send, or no "
        "longer compress it.",
        Query(f"{_rate('bytesin')} / ({_rate('messagesin')} > 0)", "{{topic}}"),
        unit="bytes",
    ),
    graph(
        "Bytes written",
        "What producers write to each topic, in bytes per second.",
        Query(_rate("bytesin"), "{{topic}}"),
        unit="Bps",
    ),
    graph(
        "Bytes read",
        "What consumers read from each topic, without replication between brokers. Normal: bytes written times the "
        "number of groups.",
        Query(_rate("bytesout"), "{{topic}}"),
        unit="Bps",
    ),
)

ERRORS = (
    graph(
        "Failed requests",
        "Produce and fetch requests that brokers rejected, for all topics together. Normal: 0. See Errors by code on "
        "Kafka brokers.",
        Query(_errors("failedproducerequests"), "produce"),
        Query(_errors("failedfetchrequests"), "fetch"),
        unit="cps",
    ),
    graph(
        "Rejected records",
        "Records that were corrupt, out of order, without a key in a compacted topic, or too large (bytes). Normal: "
        "0. The broker's log names the topic.",
        Query(_errors("invalidmessagecrcrecords"), "bad checksum"),
        Query(_errors("invalidoffsetorsequencerecords"), "bad sequence"),
        Query(_errors("nokeycompactedtopicrecords"), "no key"),
        Query(_errors("bytesrejected"), "too large (bytes)"),
        unit="cps",
    ),
)

ROOM = (
    graph(
        "Size on disk",
        "Size of a single replica of each topic. It is constant when retention deletes as much as comes in.",
        Query(f"sum by (topic) (max by (topic, partition) ({SIZE}))", "{{topic}}"),
        unit="bytes",
    ),
    replace(
        graph(
            "Growth by topic",
            "How fast a single replica of each topic grows, over 30 minutes. Normal: around zero over a day. If it "
            "never falls, retention is too long or does not work.",
            Query(f"sum by (topic) (max by (topic, partition) (deriv({SIZE}[30m])))", "{{topic}}"),
            unit="Bps",
        ),
        minimum=None,
    ),
    graph(
        "Messages kept",
        "Messages between the oldest and the newest offset. A compacted topic contains fewer.",
        Query(f"sum by (topic) ({HEAD} - {OLDEST})", "{{topic}}"),
    ),
    graph(
        "Time span of kept messages",
        "Messages kept divided by messages written per second: how far back a consumer can read if the rate is "
        "constant. Compare with retention.ms; if it is much less, retention.bytes deletes first.",
        Query(
            f"sum by (topic) ({HEAD} - {OLDEST}) / (sum by (topic) (kafka:topic:messages_in:rate5m{{{TOPIC}}}) > 0)",
            "{{topic}}",
        ),
        unit="s",
    ),
)

SPREAD = (
    graph(
        "Busiest partitions",
        "Messages per second. Normal: the partitions of a topic are close together. One far above the others means a "
        "hot key, whose load falls on a single broker and a single consumer.",
        Query(
            f"sum by (topic, partition) (kafka:partition:messages_in:rate5m{{{TOPIC}}})",
            "{{topic}}/{{partition}}",
        ),
        unit="mps",
    ),
    graph(
        "Skew within a topic",
        "Incoming messages of the busiest partition divided by the average. Normal: below 2. If one key has most of "
        "the traffic, it approaches the number of partitions; then more partitions do not help, but a different key "
        "does.",
        Query(
            f"max by (topic) (kafka:partition:messages_in:rate5m{{{TOPIC}}}) / (avg by (topic) "
            f"(kafka:partition:messages_in:rate5m{{{TOPIC}}}) > 0)",
            "{{topic}}",
        ),
    ),
    replace(
        graph(
            "Bytes written, by broker",
            "What producers write to the leaders of the selected topics on each broker. Normal: even. Otherwise, run a "
            "preferred leader election (see Kafka balance and capacity).",
            Query(f"sum by (instance) (rate({BTM}_bytesin_total{{{TOPIC}}}[{RATE}]))", "{{instance}}"),
            unit="Bps",
        ),
        details="kafka-balance",
    ),
    graph(
        "Replicas, by broker",
        "Replicas of the selected topics on each broker. Normal: even.",
        Query(f"count by (instance) ({SIZE})", "{{instance}}"),
        unit="none",
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-topics",
    title="Kafka topics",
    description="Traffic, size and hot spots of each topic.",
    variables=(CLUSTERS, TOPICS),
    events=EVENTS,
    rows=(
        Row("", NOW),
        Row("Traffic", TRAFFIC),
        Row("Errors", ERRORS),
        Row("Disk space", ROOM),
        Row("Distribution", SPREAD),
    ),
)
