"""A healthy cluster as the doctor reads it, for tests to make ill. The scenario `doctor` shows the same on real hosts."""

from __future__ import annotations

import copy
from dataclasses import replace
from functools import cache

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits, open_cases
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import (
    Group,
    Reading,
    State,
    write_state,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import build_report
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import describe_known
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.plugin_utils._command_line import format_program
from tools.hosts.access import read_model

NOW, GIB = 1.8e9, 1 << 30
CONTROLLERS, BROKERS = ["controller-1", "controller-2", "controller-3"], ["broker-1", "broker-2", "broker-3"]
IDS = dict(zip([*CONTROLLERS, *BROKERS], (1, 2, 3, 11, 12, 13)))
PLACES = ((11, 12, 13), (12, 13, 11), (13, 11, 12))
UNIT = {"exists": True, "masked": False, "state": "active running", "result": "success", "pid": 7, "restarts": 0}
UNIT |= {"seconds": 5000, "memory_limit": 0, "end": None}
END = {"time": NOW - 30, "seconds": 30, "how": "exited", "status": "1/FAILURE", "out_of_memory": False, "printed": []}
REFUSED = "did not answer: connection refused"


@cache
def make_model():
    variables = {
        name: {"kafka_node_id": node_id, "kafka_rack": "abc"[node_id % 10 - 1], "kafka_cluster_name": "orders"}
        for name, node_id in IDS.items()
    }
    groups = {"kafka_controllers": CONTROLLERS, "kafka_brokers": BROKERS, "monitoring": ["monitor-1"]}
    listing = {name: {"hosts": hosts} for name, hosts in groups.items()}
    return read_model({**listing, "_meta": {"hostvars": {**variables, "monitor-1": {}}}})


def make_quorum(*behind):
    return {"leader_id": 2, "voters": [{"node_id": voter, "caught_up": voter not in behind} for voter in (1, 2, 3)]}


def make_state():
    partitions = [
        Partition(topic, number, replicas[0], replicas, replicas)
        for topic in ("orders", "__consumer_offsets")
        for number, replicas in enumerate(PLACES)
    ]
    return State(
        asked=11,
        quorum=make_quorum(),
        racks={11: "a", 12: "b", 13: "c"},
        serving=frozenset((11, 12, 13)),
        partitions=tuple(partitions),
        min_isr={"orders": 2, "__consumer_offsets": 2},
        groups={"billing": Group("Stable", ("10.0.0.99",))},
        readings=(Reading("billing", "orders"),),
    )


def make_report(node, services):
    paths = [node.metadata_log_dir, *node.log_dirs]
    record = {"mountpoint": "/var/lib/kafka", "uuid": "", "fstype": "xfs", "formatted": True, "directory_id": "d"}
    found = {"is_other": False, "closed_parent": "", "entries": 9, "strangers": [], "options": ["rw"], **record}
    meta = {"cluster_id": "c", "node_id": node.node_id, "directory_id": "d"}
    ports = {port: service for service in services if service.installed for port in service.open_ports}
    return {
        "clock": {"time": NOW, "asked": NOW - 1, "answered": NOW + 1, "synchronized": True},
        "container": "",
        "memory_bytes": 8 * GIB,
        "others": [],
        "kafka_active": True,
        "unprivileged_port": 1024,
        "names": {name: {"addresses": [f"10.0.0.{node_id}"], "error": ""} for name, node_id in IDS.items()},
        "listeners": [
            {"port": port, "pid": 7, "unit": f"{service.unit}.service", "user": service.user, "command": "java"}
            for port, service in ports.items()
        ],
        "manifest": {"started": True, "cluster_id": "c", "directories": dict.fromkeys(paths, record)},
        "directories": [{"path": path, "real_path": path, "meta": meta, **found} for path in paths],
    }


def make_symptoms(asked):
    space = {"size": 100 * GIB, "free": 50 * GIB, "inodes": 1000, "free_inodes": 900}
    process = {"uptime": 5000, "suspended": False, "files": 300, "file_limit": 1000, "recovery": None, "pending": []}
    of_node = {
        "process": {**process, "lock": None},
        "answer": {"error": "", "verbose": {}, "quorum": make_quorum(), "astray": ""},
        "logs": {"errors": [], "denials": [], "logins": [], "rebalances": [], "uncleanable": [], "cut": False},
        "metrics": {"delayed": [], "held": {"Produce": 0, "Fetch": 0}, "dead_cleaners": 0, "uncleanable": {"/data": 0}},
        "pauses": {"seconds": 60, "paused": 0.2, "longest": 0.02, "count": 12, "live_bytes": GIB // 4},
        "last_words": "",
    }
    return {
        "unread": {},
        "time": NOW,
        "units": {name: dict(UNIT) for name in asked["units"]},
        "disks": {
            path: {"mountpoint": "/var/lib/kafka" if "/lib/kafka" in path else "/", **space}
            for path in asked["directories"]
        },
        "kernel": {"messages": [], "kills": 0},
        "connections": dict.fromkeys(asked["targets"], ""),
        "certificates": [
            {"path": item["path"], "flaw": "", "ends": NOW + 9e6, "loaded": False} for item in asked["certificates"]
        ],
        **(of_node if asked["node"] else {}),
    }


class Patient:
    """Three controllers, three brokers and a monitoring host."""

    def __init__(self, model=None):
        self.model, self.state, self.lost, self.limits = model or make_model(), make_state(), {}, Limits()
        self.waiting, self.copies = {}, {}
        self.reports = {
            name: copy.deepcopy(make_report(node, self.model.services[name])) for name, node in self.model.nodes.items()
        }
        self.hosts = {name: make_symptoms(list_questions(self.model, name)) for name in self.model.services}

    def change(self, **values):
        self.state = replace(self.state, **values)

    def add_topic(self, name, *places, minimum=2):
        added = [Partition(name, number, replicas[0], replicas, replicas) for number, replicas in enumerate(places)]
        self.change(partitions=(*self.state.partitions, *added), min_isr={**self.state.min_isr, name: minimum})

    def fence(self, *names):
        """Let the cluster notice that nodes are gone."""
        gone = {IDS[name] for name in names}
        voters = [
            voter["node_id"]
            for voter in self.state.quorum["voters"]
            if voter["node_id"] in gone or not voter["caught_up"]
        ]
        quorum = make_quorum(*voters) if len(voters) < 2 else None
        left = [(item, tuple(replica for replica in item.isr if replica not in gone)) for item in self.state.partitions]
        partitions = tuple(item._replace(isr=isr or item.isr, leader=isr[0] if isr else -1) for item, isr in left)
        self.change(
            serving=self.state.serving - gone, partitions=partitions, quorum=quorum, stale="" if quorum else "no leader"
        )
        for name in IDS:
            self.hosts[name]["answer"].update(quorum=quorum, astray="" if quorum else "knows no active controller")

    def stop(self, *names, **unit):
        self.fence(*names)
        for name in names:
            self.hosts[name]["units"]["kafka"].update({"pid": 0, "state": "inactive dead", **unit})
            self.hosts[name]["answer"].update(error=REFUSED, quorum=None)
            self.hosts[name]["process"]["uptime"] = None
            self.reports[name]["listeners"] = []
            self.block(name, *self.hosts)

    def fall_behind(self, name, topic):
        """Take a running broker out of the ISRs of a topic."""
        left = [
            (item, tuple(replica for replica in item.isr if replica != IDS[name])) for item in self.state.partitions
        ]
        self.change(
            partitions=tuple(
                item._replace(isr=isr, leader=isr[0]) if item.topic == topic else item for item, isr in left
            )
        )

    def throttle(self, topic, side, replicas, *names, rate=1024):
        """Set a rate for the leaders or followers on some brokers, and list replicas of a topic."""
        self.change(
            throttled_topics=frozenset([topic]),
            throttled_replicas={topic: {f"{side}.replication.throttled.replicas": replicas}},
            throttled_brokers=frozenset(IDS[name] for name in names),
            throttle_rates={IDS[name]: {f"{side}.replication.throttled.rate": rate} for name in names},
        )

    def wait_for(self, last, **offsets):
        """Let `pinned-0` wait for a stopped broker. `offsets` are the ends of the copies, None for one that is missing."""
        self.add_topic("pinned", (11, 12, 13))
        *others, pinned = self.state.partitions
        self.change(partitions=(*others, pinned._replace(leader=-1, isr=(IDS[last],))))
        partition = Copies(*self.state.partitions[-1], min_isr=2)
        self.waiting = describe_known(Known("c", (partition,), self.state.serving), [partition])
        for name, offset in offsets.items():
            ends = {} if offset is None else {partition.name: Copy(0, offset)._asdict()}
            self.copies[name.replace("_", "-")] = {"ends": ends, "is_clean": False}

    def hold(self, name, how="stopped"):
        self.reports[name].update(kafka_held=how, kafka_active=False)

    def block(self, target, *sources):
        for source in sources:
            connections = self.hosts[source]["connections"]
            connections.update({place: "timed out" for place in connections if place.startswith(target)})

    def lose(self, name, message="ssh: connect to host: Connection timed out"):
        self.lost[name] = {"unreachable": True, "msg": message}

    def open_cases(self, limit=None):
        variables = {name: {"__kafka_symptoms": {"symptoms": found}} for name, found in self.hosts.items()}
        for name, report in self.reports.items():
            variables[name]["__kafka_report"] = {"report": report}
            variables[name].update({"__kafka_waiting": self.waiting, "__kafka_waiting_copies": self.copies.get(name)})
        variables.update({name: {"__kafka_report": said, "__kafka_symptoms": said} for name, said in self.lost.items()})
        if self.state:
            variables["broker-3"]["__kafka_state"] = {"state": write_state(self.state)}
        return open_cases(self.model, read_results(variables, limit or list(variables)), self.limits, 900)

    def examine(self, limit=None):
        return build_report(self.open_cases(limit), format_program(["my inventory"]), "docs/runbooks/")
