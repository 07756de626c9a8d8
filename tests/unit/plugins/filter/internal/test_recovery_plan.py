"""The filter recovery_plan: which copy is the best, when a recovery is refused, and how one that was killed goes on."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.recovery import FilterModule, recovery_plan
from tests.unit.plugins.module_utils.views import as_fact

METADATA = "/var/lib/kafka/metadata"
CONTROLLERS = {"controller-1": 1, "controller-2": 2, "controller-3": 3}
VOTERS = [{"node_id": node_id, "directory_id": f"dir-{node_id}", "endpoints": []} for node_id in CONTROLLERS.values()]
TEXT = "a majority can still come back: controller-1, controller-2 have their metadata logs."


class Disaster:
    """Three controllers and three brokers; all have the same copy until something happens to them."""

    def __init__(self, inventory: Any) -> None:
        self.model = inventory.tree()
        self.hostvars: dict[str, Any] = {host: self._answer(host) for host in self.model["nodes"]}

    def _answer(self, host: str) -> dict[str, Any]:
        meta = {"cluster_id": "c", "node_id": 1, "directory_id": f"dir-{CONTROLLERS.get(host, host)}"}
        disk = {"path": METADATA, "mountpoint": "/", "meta": meta}
        manifest = {"cluster_id": "c", "cluster_name": "orders", "directories": {METADATA: {"mountpoint": "/"}}}
        report = {
            "directories": [disk],
            "manifest": manifest,
            "kafka_version": "4.3.2",
            "kafka_active": True,
            "others": [],
        }
        log = {"epoch": 4, "offset": 100, "state_epoch": 4, "voters": VOTERS}
        return {"__kafka_report": {"report": report}, "__kafka_metadata": {"log": log, "leader_id": -1}}

    def disk(self, host: str) -> dict[str, Any]:
        """Return what a host says of the directory of its metadata log."""
        disk: dict[str, Any] = self.hostvars[host]["__kafka_report"]["report"]["directories"][0]
        return disk

    def log(self, host: str, **values: int) -> None:
        """Let a copy end elsewhere."""
        self.hostvars[host]["__kafka_metadata"]["log"].update(values)

    def wipe(self, *hosts: str) -> None:
        """Let hosts lose their metadata log."""
        for host in hosts:
            self.disk(host)["meta"] = None
            self.hostvars[host]["__kafka_metadata"]["log"] = None

    def lead(self, host: str) -> None:
        """Let a controller lead."""
        self.hostvars[host]["__kafka_metadata"]["leader_id"] = CONTROLLERS[host]

    def report(self, host):
        return self.hostvars[host]["__kafka_report"]["report"]

    def stop(self, *hosts):
        for host in hosts:
            self.report(host)["kafka_active"] = False

    def steps(self, chosen="controller-1"):
        return [(step["playbook"], step["variables"]) for step in self.plan(chosen)["next_steps"]]

    def plan(self, chosen: str = "") -> dict[str, Any]:
        """Return the plan."""
        return recovery_plan(as_fact(self.model), self.hostvars, chosen)

    def problems(self, chosen: str = "controller-1") -> list[str]:
        """Return why a recovery is refused, without the name of the cluster."""
        return [text.removeprefix("orders: ") for text in self.plan(chosen)["problems"]]


@pytest.fixture
def disaster(inventory: Any) -> Disaster:
    return Disaster(inventory)


@pytest.fixture
def lost(disaster: Disaster) -> Disaster:
    """Two of three controllers have lost their disks."""
    disaster.wipe("controller-2", "controller-3")
    return disaster


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_recovery_plan"] is recovery_plan


def test_the_lost_controllers_get_back_what_they_were(lost: Disaster) -> None:
    lost.log("controller-1", state_epoch=9)
    plan = lost.plan("controller-1")
    assert plan["problems"] == []
    assert (plan["confirmed"], plan["source"], plan["epoch"]) == (True, "controller-1", 10)
    assert plan["voters"] == list(CONTROLLERS)
    assert plan["lost"] == {
        f"controller-{node_id}": {"cluster_id": "c", "node_id": node_id, "directory_id": f"dir-{node_id}"}
        for node_id in (2, 3)
    }


def test_without_a_host_it_only_says_what_it_would_do(lost: Disaster) -> None:
    lost.log("broker-2", offset=103)
    plan = lost.plan()
    assert (plan["problems"], plan["confirmed"], plan["source"]) == ([], False, "")
    assert plan["lines"][:2] == [
        "orders: 2 of 3 controllers have lost their metadata log: controller-2, controller-3.",
        "orders: copy on broker-2: epoch 4, 103 records.",
    ]
    assert plan["lines"][-1] == "orders: until then, restart no broker. To recover: -e kafka_recover_from=broker-2"


def test_all_controllers_are_recovered_from_a_broker(lost: Disaster) -> None:
    lost.wipe("controller-1")
    plan = lost.plan("broker-3")
    assert (plan["problems"], plan["source"], list(plan["lost"])) == ([], "broker-3", list(CONTROLLERS))


@pytest.mark.parametrize(
    ("better", "fits"),
    [({"epoch": 5, "offset": 90}, False), ({"offset": 101}, False), ({"epoch": 3, "offset": 200}, True), ({}, True)],
)
def test_the_best_copy_has_the_highest_epoch_and_then_the_most_records(
    lost: Disaster, better: dict[str, int], fits: bool
) -> None:
    lost.log("broker-1", **better)
    found = lost.problems()
    assert found == [] if fits else "Take that of broker-1." in found[0]


def test_a_host_without_a_copy_is_refused(lost: Disaster) -> None:
    assert lost.problems("controller-2") == [
        "kafka_recover_from = controller-2: it has no copy of the metadata log. Take that of controller-1."
    ]


def test_a_host_that_does_not_exist_is_refused(lost: Disaster) -> None:
    assert lost.problems("nobody") == ["kafka_recover_from = nobody: no host in group kafka has this name."]


def test_a_majority_that_can_come_back_is_started_instead(disaster: Disaster) -> None:
    disaster.wipe("controller-3")
    disaster.stop(*CONTROLLERS)
    assert disaster.steps("") == [("recover_quorum", {"kafka_recover_from": "controller-1"})]
    plan = disaster.plan("controller-1")
    assert f"orders: {TEXT}" in plan["lines"]
    assert (plan["problems"], plan["source"], plan["lost"]) == ([], "", {})
    assert plan["voters"] == plan["starting"] == ["controller-1", "controller-2"]
    assert disaster.steps() == [("replace", {"kafka_replace": "controller-3"})]


def test_a_cluster_with_a_leader_is_not_recovered(disaster: Disaster) -> None:
    disaster.wipe("controller-3")
    disaster.lead("controller-2")
    [found] = disaster.problems()
    assert found.startswith("controller-2 leads the quorum. There is nothing to recover for controller-3. Mount ")
    assert disaster.steps() == [("replace", {"kafka_replace": "controller-3"})]


def test_a_quorum_that_began_with_empty_logs_is_no_healthy_one(disaster: Disaster) -> None:
    """Someone formatted the lost controllers as on a first start."""
    for host in ("controller-2", "controller-3"):
        disaster.log(host, epoch=3, offset=20)
    disaster.lead("controller-2")
    [found] = disaster.problems("")
    assert found.startswith(
        "controller-2 leads in epoch 3, but controller-1 has records of epoch 4. Run this again. If the message is the same, "
    )


def test_every_obstacle_is_named_at_once(lost: Disaster) -> None:
    del lost.hostvars["broker-3"]
    lost.disk("controller-2")["mountpoint"] = "/other"
    lost.log("broker-1", epoch=5)
    found = lost.problems()
    assert [text.partition(" ")[0] for text in found] == [
        "broker-3",
        "controller-2:",
        "kafka_recover_from",
    ]
    assert (
        found[1] == f"controller-2: {METADATA} was on /, and is now on /other. Mount the old disk or a new one there."
    )


def test_new_hosts_get_a_manifest_and_no_start(lost: Disaster) -> None:
    keys = {"cluster_id": "c", "cluster_name": "orders", "initial_controllers": "1@c-1:9093:dir-1"}
    lost.hostvars["controller-1"]["__kafka_report"]["report"]["manifest"] |= {**keys, "node_id": 1}
    lost.hostvars["controller-3"]["__kafka_report"]["report"] |= {"manifest": None, "kafka_version": ""}
    plan = lost.plan("controller-1")
    assert (plan["problems"], plan["bare"], plan["manifest"]) == ([], ["controller-3"], keys)


def test_a_node_without_its_data_comes_back_as_a_controller_and_is_replaced(lost: Disaster) -> None:
    disks = lost.report("controller-2")["directories"]
    disks.append({"path": "/data", "mountpoint": "/", "meta": {"directory_id": "data"}})
    assert (lost.problems(), lost.steps()) == ([], [])
    disks[1]["meta"] = None
    assert (lost.problems(), lost.steps()) == ([], [("replace", {"kafka_replace": "controller-2"})])
    assert "will run as controllers only until they are replaced: controller-2." in lost.plan()["lines"][-2]


def test_so_does_one_with_everything_in_one_directory(lost: Disaster) -> None:
    lost.model["nodes"]["controller-2"]["log_dirs"] = [METADATA]
    assert (lost.problems(), lost.steps()) == ([], [("replace", {"kafka_replace": "controller-2"})])


def test_combined_nodes_of_which_two_have_lost_everything(lost):
    for host in CONTROLLERS:
        lost.model["nodes"][host].update(roles=["broker", "controller"], role="combined", log_dirs=["/data"])
        lost.model["nodes"][host]["ports"] |= lost.model["nodes"]["broker-1"]["ports"]
        lost.report(host)["directories"].append({"path": "/data", "mountpoint": "/", "meta": lost.disk(host)["meta"]})
    lost.stop("controller-2", "controller-3")
    assert lost.steps("") == [("recover_quorum", {"kafka_recover_from": "controller-1"})]
    assert "orders: controllers that will restart although they are also brokers: controller-1." in lost.plan()["lines"]
    # The run stops the survivor too, and then plans again.
    lost.stop("controller-1")
    plan = lost.plan("controller-1")
    assert (list(plan["lost"]), plan["starting"]) == (["controller-2", "controller-3"], list(CONTROLLERS))
    assert lost.steps() == [("replace", {"kafka_replace": "controller-2,controller-3"})]


def test_a_new_host_is_set_up_by_the_next_step(lost):
    lost.stop(*CONTROLLERS)
    lost.report("controller-3").update(manifest=None, kafka_version="")
    assert (lost.plan("controller-1")["starting"], lost.steps()) == (["controller-1", "controller-2"], [("site", {})])


def test_what_another_installation_runs_is_not_recovered(lost: Disaster) -> None:
    process = {"unit": "bus.service", "metadata_log_dir": METADATA}
    lost.hostvars["controller-1"]["__kafka_report"]["report"]["others"] = [process]
    [found] = lost.problems()
    assert found == "controller-1 runs as bus.service, which this playbook cannot stop. Run kraftops.kafka.site first."


def test_voters_outside_the_inventory_and_static_quorums_are_refused(lost: Disaster) -> None:
    stranger = {"node_id": 7, "directory_id": "dir-7", "endpoints": []}
    lost.hostvars["controller-1"]["__kafka_metadata"]["log"] |= {"offset": 101, "voters": [*VOTERS, stranger]}
    assert lost.problems() == ["controller 7 votes, but is not in the inventory. Add it to kafka_controllers."]
    lost.log("controller-1", voters=[])  # type: ignore[arg-type]
    assert lost.problems() == [
        "the quorum is static (kraft.version 0), and this playbook recovers only dynamic ones. "
        "Bring back the disks of a majority of the controllers, and start them."
    ]


def test_a_controller_that_was_formatted_anew_is_lost_too(disaster: Disaster) -> None:
    for host in ("controller-2", "controller-3"):
        disaster.disk(host)["meta"]["directory_id"] = "new"
    assert list(disaster.plan("controller-1")["lost"]) == ["controller-2", "controller-3"]


# --- A run that was killed. ---
def test_it_goes_on_while_logs_are_placed(lost: Disaster) -> None:
    """One has its log again, the other not, and none its identity."""
    lost.hostvars["controller-2"]["__kafka_metadata"]["log"] = {
        "epoch": 4,
        "offset": 100,
        "state_epoch": 5,
        "voters": VOTERS,
    }
    plan = lost.plan("controller-1")
    assert (plan["problems"], list(plan["lost"]), plan["epoch"]) == ([], ["controller-2", "controller-3"], 6)


def test_it_goes_on_while_identities_are_written(disaster: Disaster) -> None:
    """A majority has both, but the other one only the log: that is no reason to refuse."""
    disaster.disk("controller-3")["meta"] = None
    plan = disaster.plan("controller-1")
    assert (plan["problems"], list(plan["lost"])) == ([], ["controller-3"])


@pytest.mark.parametrize("leads", [False, True])
def test_it_only_starts_what_is_restored(disaster: Disaster, leads: bool) -> None:
    if leads:
        disaster.lead("controller-1")
    plan = disaster.plan("controller-1")
    assert (plan["problems"], plan["source"], plan["lost"], plan["voters"]) == ([], "", {}, list(CONTROLLERS))


def test_nothing_is_said_to_be_lost_when_no_host_answers(disaster: Disaster) -> None:
    disaster.hostvars = {}
    found = disaster.problems("")
    assert found[0].startswith("controller-1, controller-2, controller-3, broker-1, broker-2, broker-3 did not answer")
    assert found[1:] == [
        "no host that answered has a copy of the metadata log. Mount the disk of any controller or broker."
    ]


@pytest.mark.parametrize("name", ["orders", "staging"])
@pytest.mark.parametrize("chosen", ["", "controller-1", "controller-3"])
def test_a_copy_of_another_cluster_is_never_the_best(disaster, name, chosen):
    disaster.wipe("controller-2")
    disaster.log("controller-3", epoch=90)
    disaster.disk("controller-3")["meta"]["cluster_id"] = "other"
    disaster.hostvars["controller-3"]["__kafka_report"]["report"]["manifest"].update(
        cluster_id="other", cluster_name=name
    )
    plan = disaster.plan(chosen)
    assert (plan["lines"], plan["confirmed"], plan["lost"]) == ([], False, {})
    (problem,) = plan["problems"]
    assert ("other on controller-3" if name == "orders" else "controller-3 has metadata of another cluster") in problem


@pytest.mark.parametrize("silent", ["controller-2", "broker-1"])
def test_a_look_at_a_healthy_quorum_names_the_host_that_is_down(disaster, silent):
    disaster.lead("controller-1")
    disaster.hostvars[silent] = {"__kafka_report": {"unreachable": True}}
    plan = disaster.plan()
    assert plan["problems"] == []
    assert plan["lines"][1] == f"orders: {silent} did not answer. The quorum needs no recovery for that."
    assert silent not in plan["hosts"]


def record(disaster, *places, port=9095, hosts=None):
    """Let copies of the log have these addresses for the controllers."""
    voters = [
        {**voter, "endpoints": [{"name": "CONTROLLER_TLS", "host": place, "port": port}]}
        for voter, place in zip(VOTERS, places)
    ]
    for host in hosts or disaster.hostvars:
        disaster.log(host, voters=voters)


def addresses(disaster):
    return [disaster.model["nodes"][host]["address"] for host in CONTROLLERS]


@pytest.mark.parametrize("chosen", ["", "controller-1"])
def test_controllers_that_are_recorded_elsewhere_are_named_with_the_way_back(disaster, chosen):
    record(disaster, "old-1", "198.51.100.2", addresses(disaster)[2])
    [problem] = disaster.problems(chosen)
    assert f"controller-1: kafka_address is {addresses(disaster)[0]}, but the metadata log has old-1" in problem
    assert "point the name old-1 to the host controller-1. Give 198.51.100.2 back to controller-2." in problem
    assert "set kafka_address: old-1 for controller-1, kafka_address: 198.51.100.2 for controller-2." in problem
    assert "controller-3" not in problem


def test_new_hosts_at_other_addresses_are_refused_before_anything_is_stopped(disaster):
    record(disaster, addresses(disaster)[0], "2001:db8::2", "2001:db8::3")
    disaster.wipe("controller-2", "controller-3")
    [problem] = disaster.problems()
    assert ("ip6tables" in problem, "stop Kafka" in problem, problem.endswith("run this again.")) == (True, False, True)
    assert not disaster.plan("controller-1")["confirmed"]


def test_a_minority_elsewhere_another_spelling_and_an_older_copy_are_no_obstacle(disaster):
    record(disaster, "old-1", *(place.upper() for place in addresses(disaster)[1:]))
    record(disaster, "old-1", "old-2", "old-3", hosts=["controller-1"])
    disaster.log("controller-1", offset=50)
    assert disaster.problems("") == []


def test_addresses_are_left_to_the_plan_while_a_controller_leads(disaster):
    record(disaster, "old-1", "old-2", "old-3")
    disaster.lead("controller-1")
    assert disaster.problems("") == []


def test_other_ports_need_no_detour(disaster):
    for host in CONTROLLERS:
        disaster.model["nodes"][host]["step"] = 3
    record(disaster, *addresses(disaster), port=19095)
    [problem] = disaster.problems("")
    assert "). In the inventory, set kafka_controller_tls_port: 19095 for controller-1" in problem
