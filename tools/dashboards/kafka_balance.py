"""Balance and capacity: whether the load is spread evenly, and how long the disk space will last."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    BAD,
    BELOW,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    RATE,
    WARN,
    Dashboard,
    Query,
    Row,
    at_width,
    graph,
    high,
    low,
    number,
    table,
)

BTM, RM, CTL = "kafka_server_brokertopicmetrics", "kafka_server_replicamanager", "kafka_controller_kafkacontroller"
ALL_TOPICS = f'{CLUSTER}, topic=""'
# Filesystems that hold Kafka's data; two directories on the same one count once.
DATA = f"and on (instance, mountpoint) kafka_log_dir_info{{{CLUSTER}}}"
FREE = f"node_filesystem_avail_bytes{{{CLUSTER}}} / node_filesystem_size_bytes{{{CLUSTER}}}"
BROKERS = f'up{{job="kafka", {CLUSTER}, role=~"broker|combined"}}'


def _each(expr: str, legend: str = "{{instance}}") -> Query:
    """Query one series per broker."""
    return Query(f"sum by (instance) ({expr})", legend)


NOW = (
    number(
        "Leader imbalance",
        "Share of partitions that are not led by their preferred replica. Normal: 0. Kafka corrects this every five "
        "minutes (auto.leader.rebalance.enable). If it remains above 10 %, run a preferred leader election.",
        f"max({CTL}_preferredreplicaimbalancecount{{{CLUSTER}}}) / max({CTL}_globalpartitioncount{{{CLUSTER}}})",
        "percentunit",
        high(0.1, 0.3),
        width=5,
    ),
    number(
        "Leader skew",
        "The largest deviation of a broker from the average number of leaders. Normal: below 30 %; small clusters are "
        "never even.",
        f"max(abs(kafka:broker:leader_skew:ratio{{{CLUSTER}}}))",
        "percentunit",
        high(0.3, 1),
    ),
    number(
        "Replica skew",
        "The largest deviation of a broker from the average number of replicas. Normal: below 30 %. A new broker has "
        "no replicas until partitions are moved to it.",
        f"max(abs(kafka:broker:replica_skew:ratio{{{CLUSTER}}}))",
        "percentunit",
        high(0.3, 1),
    ),
    number(
        "In too few racks",
        "Partitions whose replicas are in fewer racks than possible. Normal: 0. The loss of one rack would cost more "
        "replicas than necessary: move them.",
        f"max(kafka_placement_violated_partitions{{{CLUSTER}}})",
        steps=WARN,
    ),
    number(
        "At risk",
        "Partitions that will reject writes with acks=all if one more broker fails. Normal: 0, except while a broker "
        "is down. Restart nothing until it is 0.",
        f'max(kafka_partitions_at_risk{{{CLUSTER}, loss="broker"}})',
        steps=WARN,
        width=3,
    ),
    number(
        "First disk full in",
        "Time until the first data disk of the cluster is full, at the rate of the last hours. There is no value if no "
        "disk is filling up. Normal: weeks.",
        f"min(node_filesystem_avail_bytes{{{CLUSTER}}} / (- deriv(node_filesystem_avail_bytes{{{CLUSTER}}}[6h]) > 0) "
        f"{DATA})",
        "s",
        low(86400, 604800),
    ),
)

EVEN = (
    *at_width(
        6,
        graph(
            "Leaders, by broker",
            "Partitions that each broker leads; it handles their writes and most of their reads. Normal: even.",
            _each(f"{RM}_leadercount{{{CLUSTER}}}"),
            unit="none",
        ),
        graph(
            "Replicas, by broker",
            "Replicas on each broker. Normal: even, and below 4000, because more replicas slow down restarts.",
            _each(f"{RM}_partitioncount{{{CLUSTER}}}"),
            unit="none",
        ),
        graph(
            "Bytes written, by broker",
            "What producers write to each broker. Normal: the busiest is below 1.5 times the average. If leaders are "
            "even but traffic is not, a few topics are much busier: spread their leaders.",
            _each(f"rate({BTM}_bytesin_total{{{ALL_TOPICS}}}[{RATE}])"),
            unit="Bps",
        ),
        graph(
            "Data, by broker",
            "Bytes of all replicas on each broker. Normal: even.",
            _each(f"kafka:broker:log_bytes{{{CLUSTER}}}"),
            unit="bytes",
        ),
    ),
    replace(
        graph(
            "Deviation from the average",
            "Leaders and replicas of each broker, compared with the average. Normal: within 30 %.",
            _each(f"kafka:broker:leader_skew:ratio{{{CLUSTER}}}", "{{instance}} leaders"),
            _each(f"kafka:broker:replica_skew:ratio{{{CLUSTER}}}", "{{instance}} replicas"),
            unit="percentunit",
        ),
        minimum=None,
        steps=(("red", BELOW), ("transparent", -0.3), ("red", 0.3)),
    ),
    replace(
        table(
            "Uneven topics",
            "The 20 most uneven topics: how far the broker with the most leaders or replicas of a topic is above its "
            "even share. Normal: small; topics with few partitions are never even. The total over all topics can be "
            "even although each topic is not.",
            (("topic", "Topic"),),
            Query(f"topk(20, max by (topic) (kafka_topic_leader_skew_ratio{{{CLUSTER}}}))", "Leaders", "percentunit"),
            Query(f"topk(20, max by (topic) (kafka_topic_replica_skew_ratio{{{CLUSTER}}}))", "Replicas", "percentunit"),
        ),
        width=12,
    ),
)

MOVES = (
    graph(
        "Partitions being moved",
        "Partitions with a reassignment in progress, counted on their leaders. Normal: 0, unless you are moving "
        "partitions.",
        _each(f"{RM}_reassigningpartitions{{{CLUSTER}}}"),
        unit="none",
    ),
    graph(
        "Bytes moved by reassignments",
        "Normal: 0, or the throttle rate. If it is zero while partitions are being moved, the reassignment is stuck.",
        _each(f"rate({BTM}_reassignmentbytesin_total{{{ALL_TOPICS}}}[{RATE}])", "{{instance}} in"),
        _each(f"rate({BTM}_reassignmentbytesout_total{{{ALL_TOPICS}}}[{RATE}])", "{{instance}} out"),
        unit="Bps",
    ),
)

DISKS = (
    replace(
        graph(
            "Percent free on data disks",
            "Normal: above 20 %, and similar within a broker. Below 10 %, shorten the retention of the largest topics "
            "(this deletes data), move replicas away, or add disks.",
            Query(f"min by (instance, mountpoint) ({FREE} {DATA})", "{{instance}} {{mountpoint}}"),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.2),
    ),
    graph(
        "Free space on data disks",
        "Bytes that Kafka can still write. Compare with the data on the largest broker: if it fails, its replicas "
        "need space elsewhere.",
        Query(
            f"min by (instance, mountpoint) (node_filesystem_avail_bytes{{{CLUSTER}}} {DATA})",
            "{{instance}} {{mountpoint}}",
        ),
        unit="bytes",
    ),
    replace(
        graph(
            "Growth of data",
            "How fast the replicas on each broker grow, over an hour. Normal: around zero over a day, once "
            "retention deletes as much as comes in.",
            _each(f"deriv(kafka:broker:log_bytes{{{CLUSTER}}}[1h])"),
            unit="Bps",
        ),
        minimum=None,
    ),
    replace(
        graph(
            "Percent free in 24 hours",
            "Forecast for each data disk at the rate of the last six hours. Normal: above 20 %. Below 0, the disk "
            "will be full by then.",
            Query(
                f"min by (instance, mountpoint) (predict_linear(node_filesystem_avail_bytes{{{CLUSTER}}}[6h], 86400) "
                f"/ node_filesystem_size_bytes{{{CLUSTER}}} {DATA})",
                "{{instance}} {{mountpoint}}",
            ),
            unit="percentunit",
        ),
        minimum=None,
        steps=low(0, 0.2),
    ),
)

NETWORK = (
    replace(
        graph(
            "Busiest network link",
            "Received or sent traffic, whichever is higher, as a share of the link's speed. Normal: below 50 %, which "
            "leaves room to catch up.",
            Query(f"max by (instance) (kafka:host:network_utilisation:ratio5m{{{CLUSTER}}})", "{{instance}}"),
            unit="percentunit",
        ),
        steps=high(0.5, 0.8),
    ),
    replace(
        graph(
            "Network use after losing a broker",
            "Average link utilisation if one broker failed and the others took over its traffic. Normal: below 80 %. "
            "Above that, the loss of one broker slows down the whole cluster: add brokers or links.",
            Query(
                f"sum(max by (instance) (kafka:host:network_utilisation:ratio5m{{{CLUSTER}}}) and on (instance) "
                f"{BROKERS}) "
                f"/ (count({BROKERS}) - 1 > 0)",
                "average of the remaining brokers",
            ),
            unit="percentunit",
        ),
        steps=high(0.8, 1),
    ),
)

PLACEMENT = (
    graph(
        "Partitions at risk",
        "Partitions that will reject writes with acks=all if one more broker, or one more rack, fails. Normal: 0.",
        Query(f"max by (loss) (kafka_partitions_at_risk{{{CLUSTER}}})", "one more {{loss}}"),
        unit="none",
    ),
    replace(
        graph(
            "Partitions in too few racks",
            "Partitions whose replicas are in fewer racks than possible. Normal: 0.",
            Query(f"max(kafka_placement_violated_partitions{{{CLUSTER}}})", "partitions"),
            unit="none",
        ),
        steps=BAD,
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-balance",
    title="Kafka balance and capacity",
    description="Whether the load is spread evenly, and how long the disk space will last.",
    variables=(CLUSTERS,),
    events=EVENTS,
    rows=(
        Row("", NOW),
        Row("Distribution", EVEN),
        Row("Racks, failure tolerance and reassignments", at_width(6, *PLACEMENT, *MOVES)),
        Row("Disks", DISKS),
        Row("Network", NETWORK),
    ),
)
