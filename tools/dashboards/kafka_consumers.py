"""Consumers: how far behind each group is, in messages and in time, and whether it catches up or will lose data."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.consumer_groups import COORDINATORS, MEMBERS
from tools.dashboards.panels import (
    BAD,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    GROUPS,
    PLAIN,
    TOPICS,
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
from tools.dashboards.trouble import STALLED_GROUPS

TOPIC = f'{CLUSTER}, topic=~"$topic"'
GROUP = f'{TOPIC}, consumergroup=~"$group"'
PAIR = (("consumergroup", "Group"), ("topic", "Topic"))
NAMES = "{{consumergroup}} · {{topic}}"
OLDEST = f"kafka:topic_partition:oldest{{{TOPIC}}}"
LAGS = "kafka:group_topic:lag"
COMMITTED = f"kafka:group_partition:committed{{{GROUP}}}"
LAG = f"kafka:group_partition:lag{{{GROUP}}}"
OF_TOPIC = "on (cluster, topic, partition) group_left ()"
# Position of the worst partition between the oldest message (0) and the newest (1), once retention has started to delete.
PLACE = f"clamp_min(kafka:group_topic:retention_headroom:ratio{{{GROUP}}}, 0)"
# A group that commits hardly more than is written would need years, which means never. One that is seconds behind has nothing to drain.
DRAIN = f"kafka:group_topic:lag_drain_seconds{{{GROUP}}} < 604800 and kafka:group_topic:lag_seconds_estimate{{{GROUP}}} > 60"
# While nothing is written there is no estimate, so the measured step (0, 60, 300, 900 or 3600 seconds) is used.
BEHIND_BY = f"kafka:group_topic:lag_seconds_estimate{{{GROUP}}} or kafka:group_topic:lag_seconds_at_least{{{GROUP}}}"
KEPT = f"{COMMITTED} - {OF_TOPIC} {OLDEST}"
# A partition that has not been visible for 20 minutes cannot have been stuck for that long.
KNOWN = f"present_over_time({COMMITTED}[5m] offset 15m)"
IS_STUCK = f"({LAG} > bool 0) * (changes({COMMITTED}[20m]) == bool 0) * ({KNOWN} or {COMMITTED} * 0)"
BEHIND_15M = f'kafka:group_topic:lag_older_than_seconds{{{GROUP}, le="900"}}'


def pair(function: str, expr: str) -> str:
    """Aggregate a query to one series per group and topic."""
    return f"{function} by (consumergroup, topic) ({expr})"


def each(metric: str) -> str:
    """Select a recorded metric for the selected groups and topics."""
    return f"{metric}{{{GROUP}}}"


def if_counted(expr: str) -> str:
    """Set a value to 0 where the alerts ignore the group's lag: the markers at the ends of idle partitions are never read."""
    return f"({expr}) and on (consumergroup, topic) {each('kafka:consumer:backlog')} or 0 * ({expr})"


def if_complete(expr: str) -> str:
    """Hide a zero while partitions are not visible: they may contain what is counted."""
    return f"{expr} > 0 or {expr} unless on () (sum(kafka:cluster:partitions_unseen{{{CLUSTER}}}) > 0)"


GROUP_NUMBERS = (
    number(
        "Groups",
        "Consumer groups that have committed offsets, among the selected ones.",
        f"count(count by (consumergroup) ({COMMITTED}))",
        steps=PLAIN,
        width=6,
    ),
    number(
        "Lag, all groups",
        "Messages written but not committed yet, for all selected groups and topics together. Normal: small compared "
        "with the incoming messages.",
        f"sum({each('kafka:group_topic:lag')})",
        "short",
        PLAIN,
        width=6,
    ),
    number(
        "Worst lag in time",
        "The age of the oldest message that any group has not committed, estimated for the worst partition. Normal: "
        "seconds. Above 15 minutes, find the group in the table below.",
        f"max({if_counted(BEHIND_BY)})",
        "s",
        high(300, 900),
        width=6,
    ),
    number(
        "Partitions 15 min behind",
        "Partitions in which a group has not yet committed what already existed 15 minutes ago. This is measured, not "
        "estimated, and correct even while producers pause. Normal: 0.",
        f"sum({if_counted(BEHIND_15M)})",
        "none",
        BAD,
        width=6,
    ),
    number(
        "Stuck partitions",
        "Partitions with lag but without a commit for 20 minutes. Normal: 0. If one partition is stuck, it usually has "
        "a message that the consumer cannot process. If all are, the group is not running.",
        if_complete(f"sum({if_counted(IS_STUCK)})"),
        "none",
        BAD,
    ),
    number(
        "Nearest to data loss",
        "Position of the worst partition between the oldest kept message (0 %) and the newest (100 %). Normal: near "
        "100 %. At 0 %, messages are deleted before they are read: raise the topic's retention.ms now, then speed up "
        "the group. There is no value if retention has not deleted anything yet.",
        f"min({PLACE})",
        "percentunit",
        low(0.1, 0.3),
        width=5,
    ),
    number(
        "Lost messages",
        "Messages that retention deleted before the group had committed them. Normal: 0.",
        if_complete(f"sum(clamp_min({OLDEST} - on (cluster, topic, partition) group_right () {COMMITTED}, 0))"),
        "short",
        BAD,
    ),
    number(
        "Never committed",
        "Partitions of consumed topics in which a group has never committed: their lag is unknown, and missing from "
        "every total. Normal: 0, or only empty partitions. auto.offset.reset decides where such a consumer starts.",
        if_complete(
            f"sum(kafka:topic:partitions_seen{{{TOPIC}}} - on (cluster, topic) group_right () "
            f"count by (cluster, consumergroup, topic) ({COMMITTED}))"
        ),
        "none",
        WARN,
    ),
)
NOW = (
    *(replace(panel, missing=("-", "transparent")) for panel in GROUP_NUMBERS),
    number(
        "Partitions without lag data",
        "Partitions that the lag exporter cannot see, usually because their leader is down. Normal: 0. Otherwise, the "
        "lag graphs have gaps until the exporter sees them again.",
        f"sum(kafka:cluster:partitions_unseen{{{CLUSTER}}})",
        "none",
        WARN,
        width=7,
    ),
)

TABLE = replace(
    table(
        "Groups and topics",
        "One row per group and topic, the largest lag first. Trend is the change of the lag over 30 minutes; below "
        "zero, the group is catching up. Time to drain is empty if a group is less than a minute behind, or if it is "
        "slower than its producers and never catches up: add consumers (up to the number of partitions) or speed them "
        "up. Click a name to open the group or topic.",
        PAIR,
        Query(pair("sum", each("kafka:group_topic:lag")), "Lag"),
        Query(pair("max", each("kafka:group_topic:lag_partition_max")), "Worst partition"),
        Query(pair("max", BEHIND_BY), "Lag in time", "s", high(300, 900)),
        Query(f"round({pair('sum', f'delta({each(LAGS)}[30m]) and {each(LAGS)}')})", "Trend"),
        Query(pair("sum", each("kafka:group_topic:messages_consumed:rate5m")), "Committed", "mps"),
        Query(
            f"kafka:topic:messages_in:rate5m{{{TOPIC}}} * on (topic) group_right () "
            f"({pair('count', COMMITTED)} > bool 0)",
            "Written",
            "mps",
        ),
        Query(pair("max", DRAIN), "Time to drain", "s"),
        Query(pair("min", PLACE), "From data loss", "percentunit", low(0.1, 0.3)),
    ),
    lines=pair("count", COMMITTED),
)

BEHIND = (
    graph(
        "Lag by group and topic",
        "Messages not committed yet. Normal: small, or a sawtooth as batches are committed. If it only rises, the "
        "group is too slow or stuck.",
        Query(pair("sum", each("kafka:group_topic:lag")), NAMES),
    ),
    graph(
        "Lag of the worst partition",
        "Messages not committed yet in the partition with the largest lag. If it is far above the average, look for a "
        "hot key, a slow consumer, or a message that it cannot process.",
        Query(pair("max", each("kafka:group_topic:lag_partition_max")), NAMES),
    ),
    replace(
        graph(
            "Lag in time, estimated",
            "Lag divided by the rate of incoming messages, for the worst partition. Normal: seconds. The estimate is "
            "too high while producers pause; use the graph next to this one then.",
            Query(pair("max", each("kafka:group_topic:lag_seconds_estimate")), NAMES, "s"),
            unit="s",
        ),
        steps=high(300, 900),
    ),
    graph(
        "Lag in time, measured",
        "The group has not committed what already existed this long ago, in steps of 1, 5, 15 and 60 minutes. This is "
        "measured from offsets, and correct even while producers pause. Normal: at most a minute. A step appears only "
        "once Prometheus has that much history.",
        Query(pair("max", each("kafka:group_topic:lag_seconds_at_least")), NAMES),
        unit="s",
    ),
    graph(
        "Partitions with the most lag",
        "How the lag is distributed. Normal: evenly. One partition far above the others means a hot key or a stuck "
        "consumer; look for the partition number in the consumer's log.",
        Query(f"sum by (consumergroup, topic, partition) ({LAG})", "{{consumergroup}} · {{topic}}/{{partition}}"),
        width=24,
    ),
)

FLOW = (
    graph(
        "Written and committed",
        "Messages that each group commits, and messages written to its topic. Normal: both lines are close "
        "together. If committed is below written, the lag grows by the difference.",
        Query(f"sum by (topic) (kafka:topic:messages_in:rate5m{{{TOPIC}}})", "written to {{topic}}"),
        Query(pair("sum", each("kafka:group_topic:messages_consumed:rate5m")), "{{consumergroup}} · {{topic}}"),
        unit="mps",
    ),
    graph(
        "Time to drain",
        "Time until the lag is gone at the current rate. There is no line if the group is less than a minute behind, "
        "or if it is no faster than its producers and so never catches up.",
        Query(pair("max", DRAIN), NAMES),
        unit="s",
    ),
)

LOSS = (
    replace(
        graph(
            "Distance from data loss",
            "Position of a group's worst partition between the oldest kept message (0 %) and the newest (100 %). "
            "Normal: near 100 %. If it falls, retention is about to delete unread messages: raise the topic's "
            "retention.ms.",
            Query(pair("min", PLACE), NAMES),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.1, 0.3),
    ),
    replace(
        graph(
            "Messages until data loss",
            "How many messages retention can delete before the group loses some, for its worst partition. Normal: "
            "many. Below zero, messages are lost.",
            Query(pair("min", KEPT), NAMES),
        ),
        minimum=None,
        lowest=True,
    ),
)

STUCK = replace(
    table(
        "Partitions that are stuck",
        "Partitions with lag but without a commit for 20 minutes. Normal: none. Skip or repair the message, or "
        "restart the consumer that owns the partition. The table has the 500 with the most lag.",
        (*PAIR, ("partition", "Partition")),
        Query(
            f"topk(500, sum by (consumergroup, topic, partition) ({LAG} > 0 and changes({COMMITTED}[20m]) == 0 and {KNOWN}))",
            "Lag",
        ),
    ),
    width=12,
)

DASHBOARD = Dashboard(
    uid="kafka-consumers",
    title="Kafka consumers",
    description="How far behind each group is, in messages and in time, and whether it catches up or will lose data.",
    variables=(CLUSTERS, GROUPS, TOPICS),
    events=EVENTS,
    rows=(
        Row("", (*NOW, *STALLED_GROUPS, MEMBERS, STUCK, TABLE)),
        Row("Lag", BEHIND),
        Row("Is it catching up?", FLOW),
        Row("Will it lose data?", LOSS),
        Row("Groups and their coordinators", COORDINATORS),
    ),
)
