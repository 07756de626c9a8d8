"""Consumers: the panels for groups as the brokers see them (states, rebalances, the coordinator)."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import CLUSTER, RATE, Query, States, at_width, graph, table

COORDINATOR = "kafka_server_groupcoordinatormetrics"
GROUP = f'{CLUSTER}, consumergroup=~"$group"'
# klag-exporter uses 0 to 7. kafka_exporter only reports members, and none for KIP-848 groups, so 8 and 9 are derived from its members and
# from commits. The same goes for the built-in exporter, which lacks the members of share groups.
STATES: States = {
    "0": ("unknown", "orange"),
    "1": ("rebalancing", "orange"),
    "2": ("rebalancing", "orange"),
    "3": ("stable", "green"),
    "4": ("dead", "red"),
    "5": ("empty", "red"),
    "6": ("assigning", "orange"),
    "7": ("reconciling", "orange"),
    "8": ("active", "green"),
    "9": ("no members", "red"),
}


def _by_klag(metric: str, more: str = "") -> str:
    """Query a metric of klag-exporter, and add the usual label to its series."""
    return f'label_replace({metric}{{{CLUSTER}, group=~"$group"{more}}}, "consumergroup", "$1", "group", "(.*)")'


# klag-exporter has one series per partition, with the id of the member that reads it. Only a user's own scrape job keeps that label:
# the collection's job drops it, because each rebalance would create new series.
READERS = _by_klag("kafka_consumergroup_group_lag", ', consumer_id!=""')
HAS_MEMBERS = f"max by (consumergroup) (kafka_consumergroup_members{{{GROUP}}} > bool 0)"
COMMITS = f"max by (consumergroup) (kafka:group_topic:messages_consumed:rate5m:seen{{{GROUP}}} > bool 0)"
MEMBERS = replace(
    table(
        "Consumer groups",
        "Shows whether each group is running. Normal: stable or active, with members. If a group is empty, dead or has "
        "no members, start its consumers. If it rebalances for minutes, a member keeps joining and leaving. Click a "
        "name to open the group. With klag-exporter, Members is empty: read State instead.",
        (("consumergroup", "Group"),),
        Query(f"sum by (consumergroup) (kafka:group_topic:lag{{{GROUP}}})", "Lag"),
        Query(
            f"max by (consumergroup) ({_by_klag('kafka_consumergroup_group_state')}) "
            f"or 9 - clamp_max({HAS_MEMBERS} + {COMMITS}, 1) or {HAS_MEMBERS} * 8 or ({COMMITS} > 0) * 8",
            "State",
            states=STATES,
        ),
        Query(
            # kafka_exporter says 0 for a KIP-848 group that is at work.
            f"(max by (consumergroup) (kafka_consumergroup_members{{{GROUP}}}) unless {COMMITS} > {HAS_MEMBERS}) "
            f"or count by (consumergroup) (count by (consumergroup, consumer_id) ({READERS}))",
            "Members",
        ),
    ),
    width=12,
    lines=f"count by (consumergroup) (kafka:group_partition:committed{{{GROUP}}})",
)

COORDINATORS = at_width(
    8,
    graph(
        "Groups by protocol",
        "Consumer groups on the brokers, by protocol: classic (join and sync), consumer (KIP-848), share, streams. "
        "Available from Kafka 4.0 on.",
        Query(f"sum by (protocol) ({COORDINATOR}_group_count{{{CLUSTER}}})", "{{protocol}}"),
        unit="none",
    ),
    graph(
        "KIP-848 groups by state",
        "KIP-848 groups by state. Normal: stable; empty groups have no members. Available from Kafka 4.0 on.",
        Query(f"sum by (state) ({COORDINATOR}_consumer_group_count{{{CLUSTER}}})", "{{state}}"),
        unit="none",
    ),
    graph(
        "Rebalances per minute",
        "How often partitions are reassigned among the members of groups. Normal: occasionally, during deployments. "
        "If it never stops, members time out (max.poll.interval.ms), join and leave, or crash. The series for "
        "consumer groups is available from Kafka 4.0 on.",
        Query(f"sum(rate({COORDINATOR}_group_completed_rebalance_total{{{CLUSTER}}}[{RATE}])) * 60", "classic"),
        Query(f"sum(rate({COORDINATOR}_consumer_group_rebalance_total{{{CLUSTER}}}[{RATE}])) * 60", "consumer"),
        unit="cpm",
    ),
    graph(
        "Commits",
        "Offset commits that each broker handles as coordinator. Normal: a steady rate. If it is zero while there is "
        "lag, no group is reading.",
        Query(f"sum by (instance) (rate({COORDINATOR}_offset_commit_total{{{CLUSTER}}}[{RATE}]))", "{{instance}}"),
        unit="cps",
    ),
    graph(
        "Coordinator partitions by state",
        "Partitions of __consumer_offsets by state. Normal: all active. If one has failed, its groups can neither "
        "join nor commit: restart that broker. Available from Kafka 4.0 on.",
        Query(f"sum by (state) ({COORDINATOR}_num_partitions{{{CLUSTER}}})", "{{state}}"),
        unit="none",
    ),
    graph(
        "Coordinator queue time",
        "How long group requests wait for the coordinator thread (99th percentile). Normal: below 100 ms. Above that, "
        "one broker has too many groups, or clients commit after every message. Available from Kafka 4.0 on.",
        Query(f"max by (instance) ({COORDINATOR}_event_queue_time_ms_p99{{{CLUSTER}}})", "{{instance}}"),
        unit="ms",
    ),
)
