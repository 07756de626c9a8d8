"""KRaft: the quorum's leader, how closely the others follow, and whether all nodes apply the metadata."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import (
    BAD,
    BELOW,
    CLUSTER,
    CLUSTERS,
    EVENTS,
    LEVEL_CHANGES,
    PLAIN,
    RATE,
    WARN,
    Dashboard,
    Query,
    Row,
    States,
    at_width,
    graph,
    low,
    number,
    timeline,
)

CTL, RAFT = "kafka_controller_kafkacontroller", "kafka_server_raftmetrics"
QUEUE = "kafka_controller_controllereventmanager"
VOTERS = f'{CLUSTER}, role=~"controller|combined"'
UP = f'up{{job="kafka", {VOTERS}}}'
NO_LEADER: States = {"-1": ("none", "red")}
STATES = {
    "1": ("observer", "blue"),
    "2": ("follower", "green"),
    "3": ("looks for a leader", "orange"),
    "4": ("leader", "purple"),
}


def _state(number: str, words: str) -> str:
    """Map some of Kafka's states to a number; a node is in one state at a time."""
    return f'{RAFT}_current_state{{{CLUSTER}, state=~"{words}"}} * {number}'


def _each(metric: str, function: str = "max", selector: str = CLUSTER) -> Query:
    """Query one series per node."""
    return Query(f"{function} by (instance) ({metric}{{{selector}}})", "{{instance}}")


NOW = (
    replace(
        number(
            "Active controller",
            "The node that leads the metadata quorum. Normal: one name. Without one, no metadata can change, no topic "
            "can be created, and no leader can be elected. If two names are shown in red for longer than a minute, a "
            "node is cut off.",
            "",
            steps=(("green", BELOW), ("red", 2.0)),
        ),
        queries=(
            Query(
                f"max by (instance) ({CTL}_activecontrollercount{{{CLUSTER}}} == 1) "
                f"* scalar(sum({CTL}_activecontrollercount{{{CLUSTER}}}))",
                "{{instance}}",
            ),
        ),
        text="name",
        missing=("none", "red"),
    ),
    number(
        "Spare controllers",
        "How many more controllers can fail before the quorum is lost. Normal: 1 of three, 2 of five. At 0, bring the "
        "missing one back before you restart anything else; below 0, the quorum is lost.",
        f"sum({UP}) - floor(count({UP}) / 2) - 1",
        steps=low(0, 1),
    ),
    number(
        "Voters",
        "Controllers with a vote, as reported by the quorum. Normal: as many as in the inventory. Available from "
        "Kafka 4.0 on.",
        f"max({RAFT}_number_of_voters{{{CLUSTER}}})",
        steps=PLAIN,
    ),
    number(
        "Fenced brokers",
        "Brokers that are registered but serve no clients. Normal: 0.",
        f"max({CTL}_fencedbrokercount{{{CLUSTER}}})",
        steps=WARN,
    ),
    number(
        "Metadata errors",
        "Metadata records that a controller or broker could not apply since it started. Normal: 0. Otherwise save the "
        "logs, and ask for advice before you restart anything.",
        f"sum({CTL}_metadataerrorcount{{{CLUSTER}}}) + "
        f"sum(kafka_server_brokermetadatametrics_metadata_load_error_count{{{CLUSTER}}}) + "
        f"sum(kafka_server_brokermetadatametrics_metadata_apply_error_count{{{CLUSTER}}})",
        steps=BAD,
    ),
    number(
        "New leaders, 1 h",
        "Elections of a new active controller within an hour. Normal: 0, or one per restarted controller.",
        f"round(max(increase({CTL}_newactivecontrollerscount{{{CLUSTER}}}[1h])))",
        steps=(("orange", 3.0),),
    ),
)

QUORUM = (
    timeline(
        "Role in the quorum",
        "Normal: one leader; the other controllers follow, brokers observe. If nodes look for a leader for longer "
        "than a few seconds, there is no majority.",
        Query(
            f"max by (instance) ({_state('4', 'leader')} or "
            f"{_state('3', 'candidate|prospective|voted|unattached|resigned')} "
            f"or {_state('2', 'follower')} or {_state('1', 'observer')})",
            "{{instance}}",
        ),
        STATES,
    ),
    timeline(
        "Leader seen by each node",
        "The id of the leader. Normal: the same on all nodes. 'none' means that the node does not know the leader. Two "
        "ids at the same time mean that the network is partitioned.",
        _each(f"{RAFT}_current_leader"),
        NO_LEADER,
    ),
)

LOG = at_width(
    8,
    graph(
        "Epoch",
        "Rises with each election. Normal: a flat line.",
        _each(f"{RAFT}_current_epoch"),
        unit="none",
    ),
    replace(
        graph(
            "Raft thread idle ratio",
            "Normal: above 80 %. Below 20 %, the metadata log alone keeps the node busy: its disk is slow, or there "
            "are too many changes.",
            _each(f"{RAFT}_poll_idle_ratio_avg", "min"),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.2, 0.8),
    ),
    graph(
        "Commit latency",
        "Time from the leader's append to the majority's acknowledgement, the slowest within the last half minute. "
        "Normal: below 50 ms. Above 500 ms, a controller has a slow disk or link. Only the leader reports it.",
        Query(f"max by (instance) ({RAFT}_commit_latency_avg{{{VOTERS}}} > 0)", "{{instance}} average"),
        Query(f"max by (instance) ({RAFT}_commit_latency_max{{{VOTERS}}} > 0)", "{{instance}} maximum"),
        unit="ms",
    ),
    graph(
        "Metadata log lag",
        "How far each node's metadata log is behind the most advanced one. Normal: a few records. A controller that "
        "is more than 1000 behind cannot take over.",
        Query(
            f"scalar(max({RAFT}_log_end_offset{{{CLUSTER}}})) - max by (instance) ({RAFT}_log_end_offset{{{CLUSTER}}})",
            "{{instance}}",
        ),
        unit="none",
    ),
    graph(
        "Metadata records",
        "Records appended by the leader per second, including heartbeats. Normal: a few. Thousands mean that topics "
        "are being created or moved in bulk, or a client creates topics in a loop.",
        Query(f"max by (instance) (rate({RAFT}_log_end_offset{{{VOTERS}}}[{RATE}]))", "{{instance}}"),
        unit="cps",
    ),
    graph(
        "High watermark",
        "The offset up to which metadata is committed, as known to each node. Normal: all lines are close together.",
        _each(f"{RAFT}_high_watermark"),
    ),
)

APPLY = at_width(
    6,
    graph(
        "Brokers: age of the metadata",
        "Age of the metadata that a broker uses. Normal: below a second. Above 10 s, it works with outdated leaders "
        "and ACLs: restart it if the value does not fall.",
        _each("kafka_server_brokermetadatametrics_last_applied_record_lag_ms"),
        unit="ms",
    ),
    graph(
        "Controllers: age of the metadata",
        "Age of the metadata that a standby controller uses; the active controller has no value. Normal: below a "
        "second.",
        _each(f"{CTL}_lastappliedrecordlagms"),
        unit="ms",
    ),
    graph(
        "Age of the newest snapshot",
        "Normal: below an hour (or metadata.log.max.snapshot.interval.ms). Above three hours, the log grows and "
        "starts become slow: check the node's log.",
        Query(
            f"max by (instance) (kafka_server_snapshotemitter_latestsnapshotgeneratedagems{{{CLUSTER}}}) / 1000",
            "{{instance}}",
        ),
        unit="s",
    ),
    graph(
        "Size of the newest snapshot",
        "All metadata in one file. Normal: megabytes. It grows with topics, partitions, ACLs and users.",
        _each("kafka_server_snapshotemitter_latestsnapshotgeneratedbytes"),
        unit="bytes",
    ),
)

SEEN = (
    timeline(
        "Metadata version",
        "Normal: the same on all nodes, except while the version is being upgraded. If they remain different, a node "
        "has not applied it.",
        _each("kafka_server_metadataloader_currentmetadataversion"),
        {},
    ),
    timeline(
        "Active controller seen by each node",
        "The id of the active controller. Normal: the same on all nodes. 'none' means that the node does not know the "
        "active controller.",
        _each("kafka_server_metadataloader_currentcontrollerid"),
        NO_LEADER,
    ),
)

CONTROLLER = at_width(
    6,
    graph(
        "Controller queue time",
        "99th percentile. Normal: below 100 ms. Above a second, every metadata change is slow.",
        Query(f'max by (instance) ({QUEUE}_eventqueuetimems{{{CLUSTER}, quantile="0.99"}})', "{{instance}}"),
        unit="ms",
    ),
    graph(
        "Event processing time",
        "99th percentile of the time that the controller needs for an event. Normal: below 50 ms.",
        Query(f'max by (instance) ({QUEUE}_eventqueueprocessingtimems{{{CLUSTER}, quantile="0.99"}})', "{{instance}}"),
        unit="ms",
    ),
    replace(
        graph(
            "Controller thread idle ratio",
            "Normal: above 80 %. Below 20 %, the single thread that changes metadata is the bottleneck. Available "
            "from Kafka 4.2 on.",
            Query(f"min by (instance) ({QUEUE}_avgidleratio{{{CLUSTER}}})", "{{instance}}"),
            unit="percentunit",
        ),
        maximum=1.0,
        steps=low(0.2, 0.8),
    ),
    graph(
        "Events and timeouts",
        "Events that the controllers started to process, and events that timed out. Normal: no timeouts.",
        Query(f"sum(rate({CTL}_eventqueueoperationsstartedcount{{{CLUSTER}}}[{RATE}]))", "started"),
        Query(f"sum(rate({CTL}_eventqueueoperationstimedoutcount{{{CLUSTER}}}[{RATE}]))", "timed out"),
        unit="cps",
    ),
)

BROKERS = at_width(
    8,
    graph(
        "Active and fenced brokers",
        "Active brokers, and those that are registered but serve no clients (fenced). Normal: all are active.",
        Query(f"max({CTL}_activebrokercount{{{CLUSTER}}})", "active"),
        Query(f"max({CTL}_fencedbrokercount{{{CLUSTER}}})", "fenced"),
        unit="none",
    ),
    graph(
        "Age of the last heartbeat",
        "Time since the active controller received a heartbeat from each broker. Normal: below 2 s. At "
        "broker.session.timeout.ms (9 s), the broker is fenced. Available from Kafka 4.1 on.",
        Query(f"max by (broker) ({CTL}_timesincelastheartbeatreceivedms{{{CLUSTER}}})", "broker {{broker}}"),
        unit="ms",
    ),
    graph(
        "Heartbeat timeouts, 10 min",
        "Normal: 0. Broker heartbeats that timed out can get a broker fenced. Look for a long GC pause, a saturated "
        "link, or a broker that is down.",
        Query(f"round(max(increase({CTL}_timedoutbrokerheartbeatcount{{{CLUSTER}}}[10m])))", "too late"),
        unit="none",
    ),
)

DASHBOARD = Dashboard(
    uid="kafka-kraft",
    title="Kafka KRaft",
    description="The quorum's leader, how closely the others follow, and whether all nodes apply the metadata.",
    variables=(CLUSTERS,),
    events=(*EVENTS, replace(LEVEL_CHANGES, shown=False)),
    rows=(
        Row("", (*NOW, *QUORUM)),
        Row("Metadata log", LOG),
        Row("Applied metadata", (*APPLY, *SEEN)),
        Row("Controller", CONTROLLER),
        Row("Brokers as seen by the controller", BROKERS),
    ),
)
