"""Whole runs against recorded answers: what they say, whom they tell to do something, and what ends them."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tests.lab.answers import COMPARE, Record
from tests.unit.playbooks.conftest import NODES, OLDEST, Case, Replayed

SITE, STATUS = "site.yml", "playbooks/status.yml"
READ = "Preflight | Read this host"
HOST, EXPORTERS, SERVERS = "Set up the host", "Exporters | Set them up", "Monitoring | Set up the servers"
UNTOUCHED = "Nothing was changed."
BEN = {"run": "b", "who": "ben", "host": "ops-2", "what": "site.yml", "pid": 12}
LOCK = {**BEN, "since": 1.8e9, "until": 1.8e9 + 400, "age_seconds": 100, "left_seconds": 300}
LOCKED_BY = "ben@ops-2 (site.yml, process 12) since 2027-01-15 08:00:00 UTC"
TAKEN = {"port": 9090, "pid": 7, "command": "python3", "user": "root", "unit": "taken.service"}
ROOT = {"uid": 0, "gid": 0, "group": "shared", "home": "/srv", "shell": "/bin/bash"}

MORE_REQUESTS = ("-e", '{"kafka_broker_properties": {"queued.max.requests": 600}}')
DEFAULT = {"value": "500", "read_only": True, "source": 5, "sensitive": False, "type": "int", "synonyms": []}
QUEUED = Record("kafka_config_info", ["broker-*"], {"configs": {"queued.max.requests": DEFAULT}})
WAITING = {"topic": "orders", "number": 0, "leader": -1, "replicas": [11, 12, 13], "isr": [12]}
EMPTY = {"meta": None, "entries": 0}
BLANK = {"manifest": None, "kafka_active": False, "kafka_version": ""}


def differing(*components: str, hosts: str = "*", **asked: str) -> Record:
    """Return that components of some hosts differ from the inventory."""
    differs = {"changed": True, "lines": ["something"], "steps": {}}
    return Record("component_info", [hosts], {"components": dict.fromkeys(components, differs)}, asked)


def but(*absent: str) -> list[str]:
    """Return all nodes but some."""
    return [node for node in NODES if node not in absent]


def report(host: str, **found: Any) -> Record:
    """Return what the preflight reads of a host instead of what was recorded."""
    return Record("host_info", [host], {"report": found})


CASES = {
    "nothing to do": Case(
        SITE,
        0,
        ["orders: no differences, nothing to do."],
        {"Service | Start Kafka": [], SERVERS: [], "Set up Grafana": []},
    ),
    "everything differs": Case(
        SITE,
        0,
        [f"{', '.join(NODES)}: kafka: something"],
        {"Service | Start Kafka": NODES, SERVERS: ["monitor-1"]},
        changes=[differing("kafka", "prometheus", task=COMPARE)],
    ),
    "what was set up still differs": Case(
        SITE,
        2,
        ["broker-1: mtail still differs from the inventory: something"],
        {EXPORTERS: ["broker-1"]},
        changes=[
            differing("mtail", hosts="broker-1", task=task)
            for task in (COMPARE, "Compare | Compare what was set up once more")
        ],
    ),
    "a controller never answers": Case(
        SITE,
        2,
        [
            "controller-3: did not answer: no route to host. Make it reachable and run again; this run skips it. [host_unreachable]",
            "orders: locked on 2 of 3 controllers, not on controller-3 (does not answer).",
            "controller-3: did not answer; skipped",
            "1 action(s) were not completed (listed above).",
        ],
        {HOST: but("controller-3")},
        arguments=("--tags", "host"),
        changes=[differing("host", task=COMPARE)],
        dies={"controller-3": READ},
    ),
    "a host dies while all are prepared, which ends the run": Case(
        SITE,
        4,
        ["the run has ended early for all nodes, because on one of them a task failed or the host became unreachable"],
        {HOST: NODES, EXPORTERS: []},
        arguments=("--tags", "host"),
        changes=[differing("host", task=COMPARE)],
        dies={"broker-2": HOST},
        ends_early=True,
    ),
    "a host dies at its exporters, and the others go on": Case(
        SITE,
        4,
        ["broker-2: dropped out of this run", "1 action(s) were not completed"],
        {EXPORTERS: ["broker-1"]},
        arguments=("--tags", "exporters", "--limit", "broker-1,broker-2"),
        changes=[differing("mtail", task=COMPARE)],
        dies={"broker-2": EXPORTERS},
    ),
    "a monitoring host dies": Case(
        SITE,
        4,
        ["monitor-1: dropped out of this run", "1 action(s) were not completed"],
        {SERVERS: ["monitor-1"]},
        arguments=("--tags", "monitoring"),
        changes=[differing("prometheus", task=COMPARE)],
        dies={"monitor-1": SERVERS},
    ),
    "another run has the lock": Case(
        SITE,
        2,
        [
            f"Cluster orders is being changed by {LOCKED_BY}",
            f"unless it is renewed (controller-2, controller-3). {UNTOUCHED} Run again when the other run has ended",
            "run again with -e kafka_break_lock=true",
        ],
        changes=[
            Record("kafka_cluster_lock", ["controller-[23]"], {"held": False, "refused": LOCK}, {"state": "held"})
        ],
    ),
    "another node id": Case(
        SITE,
        2,
        [
            "broker-2: kafka_log_dirs = /var/lib/kafka/data: belongs to another node: expected node.id 99, found 12",
            f"2 problem(s) found, listed above. {UNTOUCHED}",
        ],
        hosts={"broker-2": {"kafka_node_id": 99}},
    ),
    "a change that can lose data": Case(
        SITE,
        2,
        [
            "orders: min.insync.replicas: 2 → 1 [destroys-data, refused]",
            "refused unless kafka_confirm_data_loss=min.insync.replicas is given",
            f"The plan contains refused changes (listed above). {UNTOUCHED}",
        ],
        arguments=("-e", "kafka_min_insync_replicas=1"),
    ),
    "a taken port, a stranger among the data, and another program's user": Case(
        SITE,
        2,
        [
            "monitor-1: port = 9090: is in use by python3 (pid 7, user root) of taken.service.",
            "broker-1: kafka_log_dirs = /var/lib/kafka/data: contains lost+found, and Kafka does not start",
            "broker-2: user = kafka: already exists with settings that differ from this collection's: uid 0 (root)",
            f"3 problem(s) found, listed above. {UNTOUCHED}",
        ],
        changes=[
            report("monitor-1", listeners=[TAKEN]),
            report("broker-1", directories={"1": {"strangers": ["lost+found"]}}),
            report("broker-2", users={"kafka": ROOT}),
        ],
    ),
    "a lost disk, one of another cluster, and a controller without any": Case(
        SITE,
        2,
        [
            "broker-1: kafka_log_dirs = /var/lib/kafka/data: was formatted before but is now empty (not mounted?)",
            "broker-2: kafka_log_dirs = /var/lib/kafka/data: belongs to another cluster: expected cluster id",
            "controller-3: kafka_metadata_log_dir = /var/lib/kafka/metadata: is a blank controller",
            f"3 problem(s) found, listed above. {UNTOUCHED}",
        ],
        changes=[
            report("broker-1", directories={"1": EMPTY}),
            report("broker-2", directories={"1": {"meta": {"cluster_id": "another"}}}),
            report("controller-3", directories={"0": EMPTY}, **BLANK),
        ],
    ),
    "a first start while a node is silent": Case(
        SITE,
        2,
        [
            "the cluster does not exist yet, and these nodes did not answer: broker-3",
            f"1 problem(s) found, listed above. {UNTOUCHED}",
        ],
        changes=[
            report("broker-*", directories={"0": EMPTY, "1": EMPTY}, **BLANK),
            report("controller-*", directories={"0": EMPTY}, **BLANK),
        ],
        dies={"broker-3": READ},
    ),
    "a new disk that is the last one in sync, while all who know it are outside the limit": Case(
        SITE,
        2,
        [
            "must not start empty: it has the last in-sync copy of orders-0",
            f"(listed above). {UNTOUCHED}",
            "-e kafka_recover_without=broker-2",
        ],
        arguments=("--limit", "broker-2", "-e", "kafka_accept_new_disk=broker-2:/var/lib/kafka/data"),
        changes=[
            report("broker-2", directories={"1": EMPTY}, kafka_active=False),
            Record("kafka_process_info", ["broker-2"], {"state": {"running": False, "pid": 0}}),
            Record("kafka_offline_info", ["*"], {"partitions": [WAITING], "names": ["orders-0"], "unfenced": [11, 13]}),
            Record("kafka_replica_info", ["broker-[13]"], {"ends": {"orders-0": {"epoch": 1, "offset": 5}}}),
        ],
    ),
    "an option that Java refuses": Case(
        SITE,
        2,
        [
            "broker-2: kafka_gc_options = -XX:+UseConcMarkSweepGC: Java on this host does not start with it: Unrecognized.",
            f"1 problem(s) found, listed above. {UNTOUCHED}",
        ],
        hosts={"broker-2": {"kafka_gc_options": ["-XX:+UseConcMarkSweepGC"]}},
        changes=[report("broker-2", java_refuses={"-XX:+UseConcMarkSweepGC": "Unrecognized"})],
    ),
    "no authority to replace": Case(
        "playbooks/replace_authority.yml",
        2,
        [f"No cluster of this run has a certificate authority of this collection. {UNTOUCHED}"],
    ),
    "the plan of a change that needs restarts": Case(
        "playbooks/plan.yml",
        0,
        ["broker-1, broker-2, broker-3: queued.max.requests: 500 → 600 [restart]"],
        arguments=MORE_REQUESTS,
        changes=[QUEUED],
    ),
    "the status": Case(
        STATUS,
        0,
        [
            "quorum: controller-3 leads epoch",
            f"locked by {LOCKED_BY}",
            "waiting for a restart (details: kraftops.kafka.plan): "
            "broker-1: queued.max.requests broker-2: queued.max.requests broker-3: queued.max.requests quorum",
            "all healthy",
        ],
        arguments=MORE_REQUESTS,
        changes=[QUEUED, Record("kafka_node_info", ["controller-1"], {"status": {"lock": LOCK}})],
    ),
    "the status without a broker": Case(STATUS, 0, ["- NO-ANSWER broker-3"], dies={"broker-2": READ}),
    "the status of hosts that cannot ask Kafka yet": Case(
        STATUS,
        0,
        ["cluster orders: state unknown: no library", "controller-1 1 controller"],
        changes=[Record("kafka_cluster_info", ["*"], {"failed": True, "msg": "no library", "summary": None})],
    ),
    "the status of Kafka 3.9": Case(
        STATUS,
        0,
        ["metadata.version 21, kraft.version 1", "controller-1 1 controller - 3.9.2"],
        recording=OLDEST,
    ),
    "another release than the one that runs": Case(
        SITE,
        2,
        [
            "controller-1, broker-1: Kafka: 3.9.2 → 4.3.2 [forbidden, refused] only kraftops.kafka.upgrade rolls out this change. "
            "To keep the running version, set kafka_version: 3.9.2.",
            f"The plan contains refused changes (listed above). {UNTOUCHED}",
        ],
        arguments=("-e", "kafka_version=4.3.2"),
        recording=OLDEST,
    ),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_a_run_says_and_does(replay: Callable[..., Replayed], case: Case) -> None:
    case.check(replay)


ROLES = Path(__file__).resolve().parents[3] / "roles"
# By host the one component that differs there.
DIFFERING = {
    "controller-1": "kafka",
    "controller-2": "host",
    "broker-1": "jmx_exporter",
    "broker-2": "node_exporter",
    "broker-3": "mtail",
    "monitor-1": "prometheus",
}
MONITORING = {
    "kafka_canary",
    "kafka_firewall",
    "monitoring",
    "node_exporter",
    "kafka_exporter",
    "alertmanager",
    "prometheus",
    "grafana",
}


def test_only_the_component_that_differs_is_set_up(replay: Callable[..., Replayed]) -> None:
    run = replay(
        SITE, changes=[differing(component, hosts=host, task=COMPARE) for host, component in DIFFERING.items()]
    )
    # Every run compares and corrects live log levels in one step.
    orders = [call for call in run.orders() if call.module != "kafka_log_levels"]
    assert run.code == 0, run.output
    assert {call.host for call in orders} == set(DIFFERING)
    for host, component in DIFFERING.items():
        steps = set(re.findall(rf"\[{host}\] => \(step=(.+)\)", run.output))
        known = re.findall(r"- name: (.+)", (ROLES / component / "steps.yml").read_text("utf-8"))
        assert steps and steps <= set(known), host


@pytest.mark.parametrize(
    ("playbook", "tags", "node", "monitor"),
    [
        (
            SITE,
            "exporters",
            {"jmx_exporter", "monitoring", "node_exporter", "mtail"},
            MONITORING - {"alertmanager", "prometheus", "grafana", "kafka_firewall"},
        ),
        (SITE, "kafka", {"kafka", "kafka_tls", "jmx_exporter"}, set()),
        (
            "playbooks/plan.yml",
            "all",
            set(DIFFERING.values()) - {"prometheus"} | {"kafka_firewall", "kafka_tls", "log_shipper", "monitoring"},
            MONITORING,
        ),
    ],
)
def test_a_run_compares_what_it_sets_up(
    replay: Callable[..., Replayed], playbook: str, tags: str, node: set[str], monitor: set[str]
) -> None:
    run = replay(playbook, "--tags", tags)
    # The first call of each host; Grafana's steps need a second one.
    calls = [call for call in reversed(run.calls) if call.module == "component_info"]
    compared = {call.host: set(call.arguments["components"]) for call in calls}
    assert run.code == 0, run.output
    assert (compared["broker-1"], compared.get("monitor-1", set())) == (node, monitor)
