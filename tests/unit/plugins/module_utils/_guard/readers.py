"""What the reading modules would answer in a world of world.py."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import QuorumView, Replica
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import Snapshot
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copy, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import describe_known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.starts import select_exposed
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import to_plain
from tests.unit.plugins.module_utils._guard.world import DATA, DEAD, GOOD, LAYOUTS, META, NODE
from tools.hosts.access import read_model

CLUSTER, CLUSTER_ID = "orders", "c"


@cache
def build_model(layout):
    controllers, brokers, _topics = LAYOUTS[layout]
    common = {"kafka_cluster_name": CLUSTER, "kafka_log_dirs": list(DATA), "kafka_metadata_log_dir": META}
    variables = {f"node-{node}": {**common, "kafka_node_id": node} for node in {*controllers, *brokers}}
    groups = {"kafka_controllers": controllers, "kafka_brokers": brokers}
    listing = {group: {"hosts": [f"node-{node}" for node in nodes]} for group, nodes in groups.items()}
    return read_model({**listing, "_meta": {"hostvars": variables}})


@cache
def build_plain_model(layout):
    return to_plain(build_model(layout))


def read_inventory(world):
    model = build_model(world.layout)
    nodes = {host.name: replace(model.nodes[host.name], log_dirs=host.listed) for host in world.hosts.values()}
    return replace(model, nodes=nodes)


def report_host(world, host):
    """As host_info."""
    records = {
        path: {"mountpoint": path, "uuid": "", "fstype": "xfs", "formatted": bool(found), "directory_id": found}
        for path, found in (host.manifest or {}).items()
    }
    voters = ",".join(f"{node}@node-{node}:9093:first" for node in world.state.voters)
    manifest = {"cluster_id": CLUSTER_ID, "cluster_name": CLUSTER, "initial_controllers": voters, "started": True}
    return {
        "directories": [_describe_directory(host, path) for path in (META, *host.listed)],
        "manifest": None if host.manifest is None else {**manifest, "directories": records},
        "kafka_active": host.process == NODE,
        "kafka_version": "" if host.configured is None else "4",
        "kafka_held": host.hold,
        "others": [],
        "listeners": [{"port": 9092}] * (host.is_broker and host.serves("")),
    }


def _describe_directory(host, path):
    found = host.look(path)
    return {
        "path": path,
        "real_path": path,
        "uuid": "",
        "fstype": "xfs",
        "is_other": False,
        "closed_parent": "",
        "strangers": [],
        "entries": 0,
        "mountpoint": "/" if found.state == DEAD else path,
        "options": ["rw" if found.state in (GOOD, DEAD) else "ro"],
        "meta": {"cluster_id": CLUSTER_ID, "node_id": host.id, "directory_id": found.id} if found.id else None,
        "partitions": [f"{topic}-0" for topic in found.logs],
    }


def read_metadata(world, host):
    """As kafka_metadata_info."""
    log, voting = host.look(META).metadata, [node for node, item in world.hosts.items() if world.is_voting(item)]
    leader = {"leader_id": voting[0] if world.has_quorum and host.process and host.is_controller else -1}
    if not log:
        return leader
    voters = [{"node_id": node, "directory_id": found, "endpoints": []} for node, found in log.voters.items()]
    return {**leader, "log": {"epoch": 1, "offset": log.offset, "state_epoch": 1, "voters": voters}}


def read_known(world, asked=None):
    """What a broker knows. Without a quorum, none can tell that its metadata is current."""
    names = {node: host.name for node, host in world.hosts.items()}
    if not world.has_quorum:
        return Known(reason="no quorum", names=names)
    voters = {node: world.is_voting(world.hosts[node]) for node in world.state.voters}
    if not any(host.serves("") for host in (world.brokers if asked is None else asked)):
        return Known(reason="no broker runs", voters=voters, names=names)
    adding = {topic: move[0] for topic, move in world.state.moves.items()}
    partitions = tuple(
        item.describe(topic, adding.get(topic, ()))._replace(is_moving=topic in adding)
        for topic, item in world.partitions.items()
    )
    return Known(CLUSTER_ID, partitions, frozenset(world.state.unfenced), voters, names=names)


def read_recorded(host, question):
    """As kafka_offline_info with a metadata directory, which has neither the settings of topics nor who runs."""
    log = host.look(META).metadata
    if not log:
        return select_partitions(Known(reason="not formatted"), question)
    partitions = tuple(
        item.describe(topic)._replace(min_isr=1, offline=(), elr=tuple(item.elr), last_known=tuple(item.last_known))
        for topic, item in log.partitions.items()
    )
    return {
        **select_partitions(Known(partitions=partitions, is_recorded=True), question),
        "end": [1, log.offset],
    }


def select_partitions(known, question=None):
    """As kafka_offline_info."""
    if not question:
        return describe_known(known, [item for item in known.partitions or () if item.leader < 0])
    nodes = {**dict.fromkeys(question["starting"], False), **dict.fromkeys(question["restarting"], True)}
    exposed = {item for node, runs in nodes.items() for item in select_exposed(known, node, runs)}
    return describe_known(known, [item for item in known.partitions or () if item in exposed])


def read_replicas(host, paths, names):
    """As kafka_replica_info."""
    copies = {}
    for path in [*paths, *(path for path in host.manifest or () if path not in paths)]:
        for topic, log in host.look(path).logs.items():
            name, epoch = f"{topic}-0", log.entries[-1][0] if log.messages else -1
            found = Copy(
                epoch, len(log.entries), log.start, log.start > 0, log.committed, "" if path in paths else path
            )
            if name in names and (name not in copies or found[:2] > copies[name][:2]):
                copies[name] = found
    is_blank = not all(host.look(path).id for path in paths)
    return {
        "ends": {name: found._asdict() for name, found in copies.items()},
        "is_clean": all(host.look(path).is_clean for path in paths),
        "is_blank": is_blank,
        "is_ready": not is_blank and set(paths) == set(host.configured or ()),
    }


def take_snapshot(world):
    """What a gate sees."""
    rows = {
        node: Replica(node, "", 0, 1, 1 if host.process else -1)
        for node, host in world.hosts.items()
        if node not in world.state.voters or world.is_voting(host)
    }
    voters = {node: rows.get(node, Replica(node, "", 0, -1, -1)) for node in world.state.voters}
    leader = next(node for node in voters if node in rows)
    return Snapshot(
        unfenced=frozenset(world.state.unfenced),
        partitions=tuple(Partition(*item.describe(topic)[:5]) for topic, item in world.partitions.items()),
        min_isr={topic: item.min_isr for topic, item in world.partitions.items()},
        adding={f"{topic}-0": tuple(move[0]) for topic, move in world.state.moves.items()},
        quorum=QuorumView(leader, 1, 0, voters, {node: row for node, row in rows.items() if node not in voters}),
        degraded=frozenset(node for node in world.state.unfenced if world.hosts[node].offline),
    )
