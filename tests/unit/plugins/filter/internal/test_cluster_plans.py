"""The filter cluster_plans: what it makes of what the tasks of a run have registered."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import server_properties, with_secrets
from ansible_collections.kraftops.kafka.plugins.filter.internal.logs import log_config
from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import FilterModule, cluster_plans
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._host.process_state import (
    appenders_digest,
    without_secrets,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from tests.unit.plugins.running_kafka import describe

UNIT, JVM, FILE = "/etc/systemd/system/kafka.service", "/etc/kafka/jvm.options", "/etc/kafka/server.properties"
BROKERS = ["broker-1", "broker-2", "broker-3"]
CONTROLLERS = ["controller-1", "controller-2", "controller-3"]
# Controller 1 leads, so it goes last of the controllers.
ORDER = ["controller-2", "controller-3", "controller-1", *BROKERS]
NOTHING = ["orders: no differences, nothing to do."]
SENT, IDLE, KEY = "socket.send.buffer.bytes", "connections.max.idle.ms", "acme.reporter.password"


def loaded(properties: dict[str, str]) -> dict[str, Any]:
    """Return what kafka_process_info says of a node that was started with what lies on its disk."""
    shown, options = without_secrets(properties), ["-Xms1g", "-Xmx1g"]
    return {
        "running": True,
        "active_state": "active",
        "known": True,
        "properties": dict(shown),
        "jvm_options": list(options),
        "kafka": {"class_path": "/opt/kafka/kafka-4.3.1/libs/*", "version": "4.3.1"},
        "changed_files": [],
        "disk": {"properties": dict(shown), "jvm_options": list(options), "dynamic_keys": [], "appenders": ""},
        "log_config": {"file": "log4j2.yaml", "appenders": ""},
        "unit": {
            "state": "enabled",
            "path": UNIT,
            "need_daemon_reload": False,
            "digest": {"process": "aa", "file": "aa"},
            "process_read_older": False,
            "changed_since_start": [],
        },
    }


def compared(files: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return what component_info says of a host on which only Kafka's files differ, if any."""
    steps = {"config_files": {"changed": bool(files and files.get("changed_files")), **files}} if files else {}
    changed = any(step["changed"] for step in steps.values())
    return {"components": {"kafka": {"changed": changed, "lines": [], "steps": steps}}}


class Site:
    """Clusters that run as their inventory said; what is then changed in the inventory is what a plan is about."""

    def __init__(self, inventory: Any) -> None:
        self.inventory = inventory
        self.hostvars: dict[str, dict[str, Any]] = {}
        self.settle()

    def settle(self) -> None:
        """Start every node with what the inventory says now."""
        model = self.inventory.model()
        for host in model["nodes"]:
            properties = complete_properties(from_plain(model), host)[0]
            self.hostvars[host] = {
                "__kafka_loaded": {"state": loaded(properties), "live": {"configs": describe(properties), "why": ""}},
                "__kafka_compared": compared(),
                "__kafka_report": {"report": {"directories": [], "others": []}},
                "__kafka_preflight": {"nodes": {host: {"cluster_id": "the-id"}}},
            }
        quorum = {"quorum": {"leader_id": 1}}
        self.hostvars["broker-1"]["__kafka_health"] = {"summary": quorum, "features": {"kraft.version": 1}}

    def state(self, host: str) -> dict[str, Any]:
        """Return what kafka_process_info said of a host."""
        found: dict[str, Any] = self.hostvars[host]["__kafka_loaded"]["state"]
        return found

    def override(self, key: str, value: str, *hosts: str) -> None:
        """Set a dynamic property, of some nodes or of the cluster."""
        for host, found in self.hostvars.items():
            started = self.state(host)["properties"]
            if host in hosts or not hosts:
                own, wide = ({key: value}, {}) if hosts else ({}, {key: value})
                found["__kafka_loaded"]["live"]["configs"].update({key: describe(started, wide, own)[key]})

    def plan(self, *silent: str, **options: Any) -> dict[str, Any]:
        """Return the plan of all nodes but the silent ones."""
        model = self.inventory.model()
        return cluster_plans(model, self.hostvars, [name for name in model["nodes"] if name not in silent], **options)

    def staged(self, plan: dict[str, Any]) -> dict[str, dict[str, str]]:
        """Return by host what its file may say before its turn."""
        model = self.inventory.model()
        return {
            host: server_properties(model, host, staged=found)["properties"] for host, found in plan["staged"].items()
        }

    def written(self, host: str, plan: dict[str, Any]) -> dict[str, str]:
        """Return what a host's own task writes into its file before its turn, secrets included."""
        return with_secrets(self.staged(plan)[host], host, self.inventory.hostvars[host])


def phase_of(plan: dict[str, Any], cluster: str = "orders") -> dict[str, Any]:
    """Return the only phase of a cluster's plan."""
    (phase,) = plan["clusters"][cluster]["phases"]
    return dict(phase)


def operations_of(plan: dict[str, Any], cluster: str = "orders") -> list[tuple[Any, ...]]:
    """Return what is sent to the admin API: where, which key, and the value, None when it is deleted."""
    return [
        (one["scope"], one["id"], one["key"], one["value"]) if one["id"] else (one["scope"], one["key"], one["value"])
        for one in phase_of(plan, cluster)["operations"]
    ]


@pytest.fixture
def site(inventory: Any) -> Site:
    """Return a cluster that runs as its inventory says."""
    return Site(inventory)


@pytest.mark.parametrize("has_plugin", [False, True])
def test_the_reporter_of_a_plug_in_is_not_set_before_its_jar_is_loaded(site: Site, has_plugin: bool) -> None:
    reporters = "org.apache.kafka.common.metrics.JmxReporter"
    plugin = {"file": "a.jar", "digest": f"sha256:{'0' * 64}", "source": "https://mirror.example"}
    site.override("metric.reporters", reporters)
    wanted = {"metric.reporters": f"{reporters},org.example.Reporter"}
    site.inventory.set("all", kafka_properties=wanted, kafka_plugins=[plugin] * has_plugin)
    plan = site.plan()
    assert operations_of(plan) == [("cluster", "metric.reporters", None if has_plugin else wanted["metric.reporters"])]
    assert len(plan["restart"]) == 6 * has_plugin


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_cluster_plans"].__wrapped__ is cluster_plans


def test_nothing_differs(site: Site) -> None:
    plan = site.plan()
    assert (plan["changed"], plan["refused"], plan["restart"], plan["lines"]) == (False, False, [], NOTHING)
    assert operations_of(plan) == []
    on_disk = {host: site.state(host)["disk"]["properties"] for host in site.hostvars}
    assert site.staged(plan) == on_disk
    assert list(plan["clusters"]) == ["orders"]


def test_a_dynamic_change(site: Site) -> None:
    site.inventory.set("all", kafka_properties={"max.connections": "500"})
    plan = site.plan()
    assert (plan["changed"], plan["restart"]) == (True, [])
    assert phase_of(plan)["operations"] == [
        {"scope": "cluster", "id": None, "key": "max.connections", "operation": "set", "value": "500"}
    ]
    assert {found["max.connections"] for found in site.staged(plan).values()} == {"500"}


def test_a_difference_that_nodes_share_is_one_line(site: Site) -> None:
    wished = {"max.connections": "500", SENT: "4096", "queued.max.requests": "9", "log.retention.hours": "200"}
    site.inventory.set("all", kafka_properties=wished)
    site.inventory.set("broker-2", kafka_properties={**wished, "queued.max.requests": "7"})
    plan = site.plan()
    assert len(phase_of(plan)["differences"]) == 17
    controllers, some = ", ".join(CONTROLLERS), ", ".join([*CONTROLLERS, "broker-1", "broker-3"])
    started = "[restart] Kafka reads it only when it starts."
    assert plan["lines"] == [
        "orders: log.retention.ms: 604800000 → 720000000 [dynamic-cluster] declared as log.retention.hours = 200, set live as "
        "log.retention.ms.",
        "orders: max.connections: 2147483647 → 500 [dynamic-cluster] applied live to the whole cluster and written to the files.",
        f"{controllers}: log.retention.ms: (absent) → 720000000 [none] only brokers use it; this controller's file is updated without a "
        "restart.",
        f"{some}: queued.max.requests: (absent) → 9 {started}",
        f"{controllers}, {', '.join(BROKERS)}: {SENT}: 102400 → 4096 {started}",
        f"broker-2: queued.max.requests: (absent) → 7 {started}",
        "orders: 6 nodes to restart, one at a time: controller-2, controller-3 (controller: before the brokers), controller-1 (active "
        "controller: last of the controllers), broker-1 (broker, rack a), broker-2 (broker, rack b), broker-3 (broker, rack c).",
    ]


def test_until_its_turn_a_file_gains_only_what_needs_no_restart(site: Site) -> None:
    site.inventory.set("all", kafka_properties={SENT: "1000"})
    site.settle()
    site.inventory.set("all", kafka_properties={"max.connections": "500", SENT: "4096", "queued.max.requests": "9"})
    plan = site.plan()
    assert plan["restart"] == ORDER
    for found in site.staged(plan).values():
        assert (found["max.connections"], found[SENT]) == ("500", "1000")
        assert "queued.max.requests" not in found
    assert operations_of(plan) == [("cluster", "max.connections", "500")]


def test_a_property_that_goes_stays_until_the_turn(site: Site) -> None:
    site.inventory.set("all", kafka_properties={SENT: "1000"})
    site.settle()
    site.inventory.set("all", kafka_properties={})
    plan = site.plan()
    assert plan["restart"] == ORDER
    assert {found[SENT] for found in site.staged(plan).values()} == {"1000"}


@pytest.mark.parametrize("path", [UNIT, JVM])
def test_a_held_file_is_a_reason_to_restart(site: Site, path: str) -> None:
    site.hostvars["broker-2"]["__kafka_compared"] = compared({"held": [{"path": path, "lines": ["+a"]}]})
    plan = site.plan()
    assert plan["restart"] == ["broker-2"]
    reasons = [item["reasons"] for item in phase_of(plan)["restart"]]
    assert reasons == [[f"{path}: the process was started with different content"]]


def test_held_properties_alone_are_judged_by_what_they_say(site: Site) -> None:
    site.hostvars["broker-2"]["__kafka_compared"] = compared({"held": [{"path": FILE, "lines": ["+# a comment"]}]})
    assert site.plan()["lines"] == NOTHING


@pytest.mark.parametrize("path", [UNIT, JVM])
def test_what_a_stopped_node_would_be_started_with(site: Site, path: str) -> None:
    site.state("broker-2").update(
        running=False, active_state="inactive", known=False, properties=None, jvm_options=None
    )
    site.state("broker-2")["unit"]["digest"]["process"] = ""
    site.hostvars["broker-2"]["__kafka_compared"] = compared({"held": [], "changed_files": [path]})
    site.hostvars["broker-2"]["__kafka_loaded"]["live"] = {}
    told = [(one["host"], one["what"]) for one in phase_of(site.plan())["differences"]]
    assert told == [("broker-2", "process"), ("broker-2", path)]
    site.settle()
    site.hostvars["broker-2"]["__kafka_compared"] = compared({"held": [], "changed_files": [path]})
    assert site.plan()["lines"] == NOTHING


def test_appenders_of_reload4j_wait_for_a_restart_and_levels_do_not(make: Any) -> None:
    inventory = make()
    inventory.set("all", kafka_version="3.9.2")
    old = Site(inventory)
    text = log_config(inventory.model(), "broker-1")["content"]
    for host in old.hostvars:
        digest = appenders_digest("log4j.properties", log_config(inventory.model(), host)["content"])
        old.state(host)["disk"]["appenders"] = digest
        old.state(host)["log_config"].update(file="log4j.properties", appenders=digest)
        old.state(host)["kafka"]["version"] = "3.9.2"
    assert old.plan()["lines"] == NOTHING
    inventory.set("all", kafka_log_levels={"kafka.server": "DEBUG"})
    assert log_config(inventory.model(), "broker-1")["content"] != text
    assert old.plan()["lines"] == NOTHING
    inventory.set("broker-3", kafka_log_file_size="10MB")
    assert old.plan()["restart"] == ["broker-3"]
    old.state("broker-3")["disk"]["appenders"] = "written before the turn"
    assert old.plan()["restart"] == ["broker-3"]


def test_what_lies_on_the_disks(site: Site) -> None:
    site.inventory.set("brokers", kafka_log_dirs=["/d1", "/d2"])
    site.settle()
    site.inventory.set("brokers", kafka_log_dirs=["/d1"])
    for host, replicas in zip(BROKERS, [{}, {"/d2": 0}, {"/d2": 7}]):
        site.hostvars[host]["__kafka_data"] = {"replicas": replicas, "beyond": {}}
    plan = site.plan()
    assert (plan["refused"], plan["restart"]) == (False, BROKERS)
    assert {host: (change["leaving"], change["healthy"]) for host, change in plan["disks"].items()} == {
        "broker-1": (["/d2"], []),
        "broker-2": (["/d2"], ["/d2"]),
        "broker-3": (["/d2"], ["/d2"]),
    }
    assert "/d2 is removed after moving its 7 replicas to the other directories" in " ".join(plan["lines"])


def test_a_shorter_retention_says_what_it_would_delete(site: Site) -> None:
    site.inventory.set("all", kafka_properties={"log.retention.hours": "24"})
    for host in BROKERS[:2]:
        site.hostvars[host]["__kafka_data"] = {"beyond": {"log.retention.ms": {"bytes": 10, "of": 30, "own": ["a"]}}}
    plan = site.plan()
    assert phase_of(plan)["differences"][0]["bytes_beyond"] == 20
    assert "of the 60 bytes in log segments (all replicas)" in plan["lines"][0]
    assert "(excluding topics with their own limits: a), not counting broker-3;" in plan["lines"][0]


def test_settling_takes_away_what_is_not_needed_any_more_and_nothing_else(site: Site) -> None:
    key = "log.retention.bytes"
    site.inventory.set("brokers", kafka_broker_properties={"max.connections": "500", SENT: "4096"})
    assert site.plan(settle=True)["changed"] is False
    site.override(key, "-1")
    for host in site.hostvars:
        site.state(host)["disk"]["dynamic_keys"] = [key]
    plan = site.plan(settle="true")
    assert (plan["changed"], plan["restart"], plan["staged"]) == (True, [], {})
    assert operations_of(plan) == [("cluster", key, None)]
    assert [line.split(": ")[1] for line in plan["lines"]] == [key, "no restarts."]


def test_settling_leaves_what_a_process_was_started_with_hidden(site: Site) -> None:
    """Somebody has changed the cluster's value and given a broker one of its own: only the latter can go."""
    key = "log.retention.bytes"
    site.inventory.set("brokers", kafka_broker_properties={key: "1000000"})
    site.settle()
    site.inventory.set("brokers", kafka_broker_properties={})
    for host in site.hostvars:
        started = site.state(host)["properties"]
        own = {key: "7"} if host == "broker-2" else {}
        site.hostvars[host]["__kafka_loaded"]["live"]["configs"].update({key: describe(started, {key: "5"}, own)[key]})
    operations = operations_of(site.plan())
    assert operations == [("cluster", key, "-1"), ("broker", 12, key, None)]
    plan = site.plan(settle=True)
    assert operations_of(plan) == operations[1:]
    assert [line.split(": ")[0] for line in plan["lines"]] == ["broker-2", "orders"]


def test_settling_leaves_what_the_inventory_says(site: Site) -> None:
    site.inventory.set("brokers", kafka_broker_properties={"log.retention.bytes": "1000000"})
    site.settle()
    site.override("log.retention.bytes", "9", "broker-1")
    assert operations_of(site.plan()) == [("broker", 11, "log.retention.bytes", None)]
    assert site.plan(settle=True)["changed"] is False


def test_kafkas_own_value_is_not_ours(site: Site) -> None:
    site.override("min.insync.replicas", "2")
    site.inventory.set("all", kafka_properties={"max.connections": "500"})
    assert site.plan()["dynamic_keys"]["broker-1"] == ["max.connections", "min.insync.replicas"]
    site.hostvars["broker-1"]["__kafka_health"]["features"]["eligible.leader.replicas.version"] = 1
    assert site.plan()["dynamic_keys"]["broker-1"] == ["max.connections"]


def test_files_that_were_written_and_not_started_with(site: Site) -> None:
    site.state("broker-1")["disk"]["jvm_options"] = ["-Xmx2g"]
    site.state("broker-2")["unit"]["digest"]["file"] = "bb"
    site.state("broker-3")["changed_files"] = ["/opt/agent.jar"]
    plan = site.plan()
    told = [item["reasons"][0].split(":")[0] for item in phase_of(plan)["restart"]]
    assert (plan["restart"], told) == (BROKERS, [JVM, UNIT, "/opt/agent.jar"])


def test_a_unit_that_is_written_at_once_is_shown_and_restarts_nothing(site: Site) -> None:
    found = compared({"changed_files": [UNIT]})
    found["components"]["kafka"]["lines"] = [f"change {UNIT}"]
    site.hostvars["broker-1"]["__kafka_compared"] = found
    plan = site.plan()
    assert (plan["restart"], f"  change {UNIT}" in plan["lines"]) == ([], True)


def test_a_unit_by_which_the_process_was_not_started(site: Site) -> None:
    drop_in = f"{UNIT}.d/limits.conf"
    site.state("broker-1")["unit"]["changed_since_start"] = [UNIT, drop_in]
    site.state("broker-2")["unit"]["process_read_older"] = True
    site.state("broker-3")["unit"].update(process_read_older=True, digest={"process": "aa", "file": "bb"})
    plan = phase_of(site.plan())["restart"]
    reason = "the process was started with different content"
    assert {one["host"]: one["reasons"] for one in plan} == {
        "broker-1": [f"{drop_in}: {reason}"],
        "broker-2": [f"kafka.service as read by systemd: {reason}"],
        "broker-3": [f"{UNIT}: {reason}"],
    }


def test_what_was_loaded_is_not_known(site: Site) -> None:
    for host in site.hostvars:
        site.state(host).update(known=False, properties=None, jvm_options=None, kafka=None, changed_files=None)
        site.state(host)["unit"]["digest"]["process"] = ""
    assert site.plan()["lines"] == NOTHING
    site.hostvars["broker-1"]["__kafka_compared"] = compared({"held": [{"path": JVM, "lines": ["+a"]}]})
    assert site.plan()["restart"] == ["broker-1"]


def test_a_property_that_left_the_inventory_is_ours_until_every_node_was_restarted(site: Site) -> None:
    key = "log.retention.bytes"
    site.inventory.set("brokers", kafka_broker_properties={key: "1000000"})
    site.settle()
    site.inventory.set("brokers", kafka_broker_properties={})
    plan = site.plan()
    assert operations_of(plan) == [("cluster", key, "-1")]
    assert plan["dynamic_keys"] == {host: [key] for host in site.hostvars}
    assert plan["until_restart"] == {"orders": [key]}
    for host in BROKERS:  # set, and written to the files
        site.state(host)["disk"] = loaded(complete_properties(from_plain(site.inventory.model()), host)[0])["disk"]
    site.override(key, "-1")
    for host in site.hostvars:
        site.state(host)["disk"]["dynamic_keys"] = [key]
    assert site.plan()["lines"] == NOTHING
    site.settle()
    for host in site.hostvars:
        site.state(host)["disk"]["dynamic_keys"] = [key]
    site.override(key, "-1")
    quiet = site.plan("broker-2")
    assert (quiet["lines"], quiet["until_restart"]) == (NOTHING, {"orders": [key]})
    last = site.plan()
    assert operations_of(last) == [("cluster", key, None)]
    assert (last["dynamic_keys"], last["until_restart"]) == ({host: [] for host in site.hostvars}, {})


def test_what_is_about_to_be_set_is_noted_as_ours_before(site: Site) -> None:
    """A run that sets it and then breaks off leaves the note and the value, and no file that speaks of it."""
    wide, own = "max.connections", "background.threads"
    site.state("broker-1")["disk"]["dynamic_keys"] = ["num.io.threads"]
    site.inventory.set("brokers", kafka_broker_properties={wide: "500"})
    site.inventory.set("broker-3", kafka_broker_properties={own: "12", wide: "500"})
    plan = site.plan()
    assert {host: keys for host, keys in plan["claimed"].items() if host in BROKERS} == {
        "broker-1": [wide, "num.io.threads"],
        "broker-2": [wide],
        "broker-3": [own, wide],
    }
    for host, keys in plan["claimed"].items():
        site.state(host)["disk"]["dynamic_keys"] = keys
    assert site.plan()["claimed"] == {}  # noted already
    site.override(wide, "500")
    site.override(own, "12", "broker-3")
    for group in ("brokers", "broker-3"):
        site.inventory.set(group, kafka_broker_properties={})
    assert operations_of(site.plan()) == [("cluster", wide, None), ("broker", 13, own, None)]
    assert site.plan()["claimed"] == {}  # nothing is set


def test_values_for_the_cluster_come_from_the_whole_inventory(site: Site) -> None:
    site.inventory.set("broker-3", kafka_broker_properties={"background.threads": "12"})
    for alone in ("broker-1", "broker-3"):
        plan = site.plan(*(host for host in site.hostvars if host != alone))
        assert [one for one in operations_of(plan) if one[0] == "cluster"] == []
    assert operations_of(plan) == [("broker", 13, "background.threads", "12")]
    site.inventory.set("brokers", kafka_broker_properties={"background.threads": "12"})
    plan = site.plan("broker-2")
    assert operations_of(plan) == [("cluster", "background.threads", "12")]
    assert plan["lines"][-1] == "orders: the cluster-wide values also apply to broker-2, which this run did not check."


def test_what_waits_for_a_restart_is_known_also_while_something_is_refused(site: Site) -> None:
    assert site.plan()["waiting"] == {host: [] for host in site.hostvars}
    site.inventory.set("brokers", kafka_broker_properties={SENT: "4096", "log.retention.ms": "1"})
    site.state("broker-3").update(running=False, active_state="inactive")
    plan = site.plan("broker-2")
    assert plan["refused"]
    assert plan["waiting"] == {**{host: [] for host in CONTROLLERS}, "broker-1": [SENT]}


def test_two_clusters(site: Site, make: Any) -> None:
    inventory = make(controllers=6, brokers=6, monitoring=False)
    for kind in ("controller", "broker"):
        for number in (4, 5, 6):
            inventory.set(f"{kind}-{number}", kafka_cluster_name="billing")
    both = Site(inventory)
    both.hostvars["broker-4"]["__kafka_health"] = {"summary": {"quorum": {"leader_id": 4}}, "features": {}}
    inventory.set("broker-5", kafka_broker_properties={SENT: "4096"})
    inventory.set("broker-1", kafka_broker_properties={"background.threads": "12"})
    plan = both.plan()
    assert plan["restart"] == ["broker-5"]
    assert operations_of(plan, "billing") == []
    assert operations_of(plan) == [("broker", 11, "background.threads", "12")]
    assert set(plan["staged"]) == set(both.hostvars)
    assert len([line for line in plan["lines"] if line.startswith(("orders:", "billing:"))]) == 2
    alone = both.plan(*(f"{kind}-{number}" for kind in ("controller", "broker") for number in (4, 5, 6)))
    assert list(alone["clusters"]) == ["orders"]


def test_a_silent_node_is_left_out(site: Site) -> None:
    site.inventory.set("all", kafka_properties={SENT: "4096"})
    site.hostvars["broker-2"] = {}
    plan = site.plan("broker-2")
    assert plan["restart"] == [host for host in ORDER if host != "broker-2"]
    assert "broker-2" not in plan["staged"]


def test_a_node_that_does_not_answer_goes_first(site: Site) -> None:
    site.inventory.set("brokers", kafka_broker_properties={SENT: "4096"})
    site.hostvars["broker-3"]["__kafka_loaded"]["live"] = {"configs": None, "why": "closed"}
    assert site.plan()["restart"] == ["broker-3", "broker-1", "broker-2"]


def test_refused(site: Site) -> None:
    site.inventory.set("broker-1", kafka_node_id=19)
    site.inventory.set("brokers", kafka_broker_properties={SENT: "4096", "max.connections": "9"})
    plan = site.plan()
    assert (plan["changed"], plan["refused"], plan["restart"], operations_of(plan)) == (False, True, [], [])
    assert plan["lines"][-1] == "orders: nothing will be changed while any change is refused."
    assert site.plan(everything=True)["restart"] == []


CONFIRMED: list[tuple[Any, bool]] = [
    ([], True),
    ("", True),
    (None, True),
    ("log.retention.bytes", True),
    (["log.retention.ms"], False),
    ("log.retention.bytes, log.retention.ms", False),
]


@pytest.mark.parametrize(("confirm", "refused"), CONFIRMED)
def test_destroying_data_is_confirmed_by_list_or_text(site: Site, confirm: Any, refused: bool) -> None:
    site.inventory.set("all", kafka_properties={"log.retention.ms": "3600000"})
    plan = site.plan(confirm=confirm)
    assert plan["refused"] == refused
    assert operations_of(plan) == ([] if refused else [("cluster", "log.retention.ms", "3600000")])


@pytest.mark.parametrize(
    ("unmanaged", "operations"), [("report", []), ("remove", [("cluster", "max.connections", None)])]
)
def test_unmanaged_values(site: Site, unmanaged: str, operations: list[Any]) -> None:
    site.override("max.connections", "9")
    assert operations_of(site.plan(unmanaged=unmanaged)) == operations


EVERYTHING: list[tuple[Any, bool]] = [(True, True), ("true", True), (False, False), ("false", False), ("no", False)]


@pytest.mark.parametrize(("everything", "all_of_them"), EVERYTHING)
def test_all_restart_on_request_also_by_the_word_of_a_command_line(
    site: Site, everything: Any, all_of_them: bool
) -> None:
    assert site.plan(everything=everything)["restart"] == (ORDER if all_of_them else [])


def test_stopped_nodes_are_started(site: Site) -> None:
    for host in CONTROLLERS:
        site.state(host).update(running=False, active_state="inactive", known=False, properties=None)
        site.hostvars[host]["__kafka_loaded"]["live"] = {"skipped": True}
    assert site.plan()["restart"] == ORDER[:3]


def test_a_masked_node_is_left_alone(site: Site) -> None:
    site.inventory.set("brokers", kafka_broker_properties={SENT: "4096"})
    site.state("broker-1")["unit"]["state"] = "masked"
    assert site.plan()["restart"] == ["broker-2", "broker-3"]


# --- Secrets: a host sends digests of them only ---


@pytest.fixture
def secret(site: Site) -> Site:
    """Return a cluster whose brokers have a secret."""
    site.inventory.set("all", kafka_extra_properties_allowed=["acme.*"])
    site.inventory.set("brokers", kafka_broker_properties={KEY: "planted"})
    site.settle()
    return site


def test_a_secret_that_is_the_same_is_no_difference(secret: Site) -> None:
    plan = secret.plan()
    assert plan["lines"] == NOTHING
    assert secret.written("broker-1", plan)[KEY] == "planted"
    assert "planted" not in str(plan)


def test_a_file_waits_for_the_turn_when_an_old_secret_would_have_to_stay(secret: Site) -> None:
    secret.inventory.set("brokers", kafka_broker_properties={KEY: "other"})
    plan = secret.plan()
    assert plan["restart"] == BROKERS
    assert sorted(plan["staged"]) == CONTROLLERS
    assert "planted" not in str(plan) and "other" not in str(plan)


def test_a_secret_that_is_not_loaded_yet_is_kept_in_the_file(secret: Site) -> None:
    secret.state("broker-1")["properties"][KEY] = "digest 0000000000000000"
    plan = secret.plan()
    assert (plan["restart"], secret.written("broker-1", plan)[KEY]) == (["broker-1"], "planted")
    assert "planted" not in str(plan)


def test_a_broker_that_the_others_see_out_of_an_isr_goes_first(site: Site) -> None:
    site.inventory.set("all", kafka_properties={SENT: "2000000"})
    brokers = [{"node_id": node_id, "fenced": False, "out_of_isr": node_id == 13} for node_id in (11, 12, 13)]
    site.hostvars["broker-1"]["__kafka_health"]["summary"]["brokers"] = brokers
    plan = site.plan()
    assert plan["restart"][0] == "broker-3"
    assert phase_of(plan)["restart"][0]["place"] == "unhealthy: first"


READY: dict[str, Any] = {
    "finalized": {"metadata.version": 30},
    "registered": {"brokers": [11, 12, 13], "controllers": [1, 2, 3]},
    "topic_configs": {},
    "reason": "",
}


def upgrading(site: Site, **found: Any) -> Site:
    """Declare the next release; `found` is what kafka_feature_info tells besides that all is well."""
    site.inventory.set("all", kafka_version="4.4.0")
    answered = {"nodes": {host: {"cluster_id": "the-id"} for host in site.hostvars}, "left_alone": {}}
    for variables in site.hostvars.values():
        variables.update({"__kafka_preflight": answered, "__kafka_features": {"skipped": True}})
    site.hostvars["broker-1"]["__kafka_features"] = {**READY, **found}
    site.hostvars["broker-1"]["__kafka_health"]["features"].update(READY["finalized"])
    return site


def test_another_release_is_refused_but_by_its_own_playbook(site: Site) -> None:
    plan = upgrading(site).plan()
    assert (plan["refused"], plan["restart"]) == (True, [])
    assert (
        "Kafka: 4.3.1 → 4.4.0 [forbidden, refused] only kraftops.kafka.upgrade rolls out this change."
        in plan["lines"][0]
    )
    plan = site.plan(upgrade=True)
    assert (plan["refused"], plan["restart"]) == (False, ORDER)
    assert {tuple(what) for what in plan["waiting"].values()} == {("Kafka",)}
    assert (
        "orders: kraftops.kafka.upgrade changes 4.3.1 to 4.4.0 in a rolling restart; kraftops.kafka.site refuses to."
        in plan["lines"]
    )


def test_a_newer_patch_is_no_upgrade(site: Site) -> None:
    """site.yml rolls it out, so the plan has nothing more to say of it."""
    site.inventory.set("all", kafka_version="4.3.2")
    assert site.plan(upgrade=True)["lines"] == site.plan()["lines"]
    assert site.plan()["restart"] == ORDER


def test_an_upgrade_that_was_interrupted_goes_on_with_the_others(site: Site) -> None:
    upgrading(site)
    for host in ("controller-2", "controller-3"):
        site.state(host)["kafka"]["version"] = "4.4.0"
    assert site.plan(upgrade=True)["restart"] == ["controller-1", *BROKERS]


def test_a_finalized_release_has_no_way_back(site: Site) -> None:
    upgrading(site).inventory.set("all", kafka_version="4.2.2")
    plan = site.plan(upgrade=True)
    assert plan["refused"]
    assert (
        "metadata.version 30 is finalized, and this version reads at most 29: a rollback is not possible."
        in plan["lines"][0]
    )


def test_everything_in_the_way_of_an_upgrade_is_told_at_once(site: Site) -> None:
    small = {"segment.bytes": "1000"}
    upgrading(
        site,
        registered={"brokers": [11, 12, 13, 14], "controllers": [1, 2, 3, 5]},
        topic_configs={"a": small, "b": small, "c": {"segment.bytes": "1048576"}},
    )
    site.hostvars["broker-1"]["__kafka_preflight"]["nodes"].pop("broker-3")
    site.state("broker-2")["running"] = False
    site.hostvars["broker-2"]["__kafka_preflight"]["nodes"]["broker-2"] = {"cluster_id": "the-id", "started": True}
    plan = site.plan("broker-3", upgrade=True)
    refused = [one for one in phase_of(plan)["differences"] if one["refused"]]
    assert [(one["host"], one["what"], one["reason"].partition(".")[0]) for one in refused] == [
        ("broker-3", "Kafka", "did not answer"),
        (
            "orders",
            "broker 14",
            "not in the inventory, and no new feature could ever be finalized while its old version is registered",
        ),
        ("orders", "segment.bytes", "topic a, b: Kafka 4"),
        ("broker-2", "Kafka", "not running"),
    ]
    assert plan["restart"] == []


def test_an_upgrade_needs_a_view_of_the_cluster(site: Site) -> None:
    plan = upgrading(site, finalized={}, reason="b-11 closed").plan(upgrade=True)
    assert "no broker answered, so nothing is known about the cluster: b-11 closed." in plan["lines"][0]


def test_a_controller_that_left_is_named_but_stops_no_upgrade(site: Site) -> None:
    plan = upgrading(site, registered={"brokers": [11, 12, 13], "controllers": [1, 2, 3, 5]}).plan(upgrade=True)
    assert not plan["refused"]
    assert (
        "controller 5 is registered but not in the inventory; it will block kraftops.kafka.finalize"
        in plan["lines"][-1]
    )


def test_a_stopped_node_is_not_started_with_another_release(site: Site) -> None:
    """site.yml starts what is stopped, with the declared version."""
    site.state("broker-2").update(running=False, known=False, kafka=None, properties=None, jvm_options=None)
    upgrading(site)
    for variables in site.hostvars.values():
        variables["__kafka_report"]["report"]["kafka_version"] = "4.3.1"
    site.hostvars["broker-2"]["__kafka_preflight"]["nodes"]["broker-2"]["started"] = True
    refused = [one for one in phase_of(site.plan())["differences"] if one["refused"]]
    assert "broker-2" in [one["host"] for one in refused]


def test_the_file_of_another_installation_is_not_written_before_its_turn(site):
    """It may be /etc/kafka/server.properties too, which the old service needs for a restart or a rollback."""
    old = {"unit": "bus.service", "metadata_log_dir": "/data"}
    site.hostvars["broker-2"]["__kafka_report"]["report"] = {"directories": [{"path": "/data"}], "others": [old]}
    plan = site.plan()
    assert (plan["restart"], set(ORDER) - set(plan["staged"])) == (["broker-2"], {"broker-2"})


def test_a_replaced_java_is_named_and_restarts_nothing(site: Site) -> None:
    for host in ("broker-1", "broker-2"):
        site.state(host)["java_update"] = {"running": "21.0.12+7", "installed": "21.0.13+2"}
    text = (
        "Kafka still runs Java 21.0.12+7, but 21.0.13+2 is installed. To load it, run kraftops.kafka.rolling_restart."
    )
    plan = site.plan()
    assert (plan["lines"], plan["restart"], plan["changed"]) == ([*NOTHING, f"broker-1, broker-2: {text}"], [], False)
    site.state("broker-1")["jvm_options"] = ["-Xmx2g"]
    plan = site.plan()
    assert (plan["lines"][-1], plan["restart"]) == (f"broker-2: {text}", ["broker-1"])
