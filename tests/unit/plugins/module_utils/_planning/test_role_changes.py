"""From combined nodes to dedicated controllers, and other changes of roles: the inventory, and the plan of each state on the way."""

import base64
import uuid

import pytest

from tests.unit.plugins.filter.internal.test_cluster_plans import (
    BROKERS,
    CONTROLLERS,
    NOTHING,
    Site,
    operations_of,
    phase_of,
)

SERVERS, ALL = "controller.quorum.bootstrap.servers", ",".join(BROKERS)


class Cluster(Site):
    """Three combined nodes and a broker, as they were started before the dedicated controllers were added."""

    def __init__(self, make):
        inventory = make(controllers=0, brokers=4)
        inventory.groups["kafka_controllers"] += BROKERS
        self.voters, self.summary, self.level = {11, 12, 13}, {}, 30
        super().__init__(inventory)

    def settle(self):
        super().settle()
        for host, node in self.inventory.model()["nodes"].items():
            meta = {"directory_id": base64.urlsafe_b64encode(uuid.UUID(int=node["node_id"]).bytes).decode()[:22]}
            directories = [{"path": path, "meta": meta} for path in (node["metadata_log_dir"], *node["log_dirs"])]
            self.hostvars[host]["__kafka_report"]["report"]["directories"] = directories

    def start(self, *hosts):
        """Start some nodes with what the inventory says now."""
        others = {host: found for host, found in self.hostvars.items() if host not in hosts}
        self.settle()
        self.hostvars.update(others)

    def add_controllers(self):
        add_controllers(self.inventory)
        self.start(*CONTROLLERS)
        return self

    def first_step(self):
        self.add_controllers()
        self.voters |= {1, 2, 3}
        self.settle()
        return self

    def take_out(self):
        self.inventory.groups["kafka_controllers"] = list(CONTROLLERS)
        return self

    def stop(self, host):
        self.state(host).update(running=False, known=False, active_state="inactive", properties=None)
        self.hostvars[host]["__kafka_loaded"]["live"] = {}

    def plan(self, *silent, **options):
        voters = [
            {"node_id": item, "directory_id": str(uuid.UUID(int=item)), "caught_up": True} for item in self.voters
        ]
        brokers = [{"node_id": item, "fenced": False, "out_of_isr": 0} for item in (11, 12, 13, 14)]
        summary = {"quorum": {"leader_id": 11, "voters": voters}, "brokers": brokers, **self.summary}
        self.hostvars["broker-1"]["__kafka_health"] = {"summary": summary, "features": {"metadata.version": self.level}}
        return super().plan(*silent, **options)


def add_controllers(inventory, racks="abc"):
    for number, rack in enumerate(racks, 1):
        inventory.add(f"controller-{number}", "kafka_controllers", kafka_node_id=number, kafka_rack=rack)
    return inventory


@pytest.fixture
def cluster(make):
    return Cluster(make)


def steps_of(plan):
    return [(step["playbook"], step["variables"], step["limit"]) for step in plan["next_steps"]]


def refusals_of(plan):
    return {line["reason"] for line in phase_of(plan)["differences"] if line["refused"]}


@pytest.mark.parametrize("combined", [1, 3])
def test_the_inventory_of_step_1_is_valid_and_names_step_2(make, combined):
    inventory = add_controllers(make(controllers=0))
    inventory.groups["kafka_controllers"] += BROKERS[:combined]
    assert inventory.problems() == []
    (warning,) = inventory.warnings()
    assert f"remove {', '.join(BROKERS[:combined])} from kafka_controllers" in warning


@pytest.mark.parametrize(("racks", "why"), [("a", "Use an odd number"), ("aab", "holds 2 of 3 controllers")])
def test_the_dedicated_controllers_alone_must_be_a_good_quorum(make, racks, why):
    inventory = add_controllers(make(controllers=0), racks)
    inventory.groups["kafka_controllers"] += BROKERS
    assert why in " ".join(inventory.problems())


def test_step_1_restarts_the_nodes_that_know_only_the_combined_ones(cluster):
    assert cluster.plan()["restart"] == []
    plan = cluster.add_controllers().plan()
    assert plan["restart"] == ["broker-2", "broker-3", "broker-1", "broker-4"]
    assert "controller-1" not in cluster.staged(plan)["broker-4"][SERVERS]
    cluster.settle()
    assert cluster.plan()["restart"] == []


def test_step_2_is_refused_until_each_node_is_named(cluster):
    plan = cluster.first_step().take_out().plan(change_roles="broker-2")
    assert (plan["refused"], plan["restart"]) == (True, [])
    assert steps_of(plan) == [("again", {"kafka_change_roles": "broker-1,broker-3"}, "")]
    assert "can prevent kraftops.kafka.finalize" in " ".join(plan["lines"])


def test_step_2_gives_turns_to_the_combined_nodes_and_the_active_one_is_last(cluster):
    plan = cluster.first_step().take_out().plan(change_roles=ALL)
    assert plan["restart"] == ["broker-2", "broker-3", "broker-1"]
    assert plan["leaving_quorum"] == BROKERS
    assert "broker-1" not in cluster.staged(plan)["broker-4"][SERVERS]


def test_the_file_waits_for_the_turn_and_nothing_is_set_live(cluster):
    cluster.first_step().take_out().inventory.set("broker-2", kafka_properties={"num.io.threads": 12})
    plan = cluster.plan(change_roles=ALL)
    assert (plan["refused"], operations_of(plan)) == (False, [])
    assert cluster.staged(plan)["broker-2"] == cluster.state("broker-2")["properties"]


def test_a_change_of_roles_confirms_no_loss_of_data(cluster):
    cluster.first_step().take_out().inventory.set("broker-2", kafka_properties={"log.retention.ms": 1000})
    (reason,) = refusals_of(cluster.plan(change_roles=ALL))
    assert "kafka_confirm_data_loss" in reason


def test_a_run_that_is_killed_is_finished_by_the_next(cluster):
    cluster.first_step().take_out()
    cluster.level, cluster.summary = 33, {"controllers": [1, 2, 3, 11, 12, 13]}
    cluster.voters.remove(12)
    plan = cluster.plan(change_roles=ALL)
    assert ("broker-2" in plan["restart"], plan["unregister"]) == (True, {})
    cluster.state("broker-2")["disk"]["properties"]["process.roles"] = "broker"
    assert "broker-2" in cluster.plan(change_roles=ALL)["restart"]
    cluster.start("broker-2")
    plan = cluster.plan(change_roles=ALL)
    assert (plan["restart"], plan["unregister"]) == (["broker-3", "broker-1"], {"orders": [12]})
    cluster.voters = {1, 2, 3}
    cluster.settle()
    plan = cluster.plan()
    assert (plan["changed"], plan["restart"], plan["unregister"]) == (True, [], {"orders": [11, 12, 13]})
    cluster.summary = {"controllers": [1, 2, 3]}
    assert (cluster.plan()["changed"], cluster.plan()["lines"][0].count("broker")) == (False, 0)


def test_the_votes_from_before_the_restarts_do_not_stop_the_end_of_the_run(cluster):
    cluster.first_step().take_out().settle()
    cluster.override("num.io.threads", "8")
    cluster.state("broker-1")["disk"]["dynamic_keys"] = ["num.io.threads"]
    assert operations_of(cluster.plan(settle=True)) == [("cluster", "num.io.threads", None)]


def test_a_broker_gives_up_the_vote_of_its_previous_host(cluster):
    cluster.first_step().take_out().settle()
    cluster.voters = {1, 2, 3, 13}
    assert steps_of(cluster.plan()) == [("again", {"kafka_change_roles": "broker-3"}, "")]
    assert cluster.plan(change_roles="broker-3")["leaving_quorum"] == ["broker-3"]


@pytest.mark.parametrize(
    ("voters", "why"),
    [
        (set(), "no broker answered"),
        ({1, 11, 12, 13}, "controller-2, controller-3 must join the quorum first"),
        (
            {1, 2, 3, 11, 12, 13},
            "broker-1, broker-2, broker-3, broker-4 was started without the address of any remaining controller",
        ),
    ],
)
def test_step_2_leads_back_to_an_unfinished_step_1(cluster, voters, why):
    cluster.add_controllers().take_out().voters = voters
    plan = cluster.plan(change_roles=ALL)
    (reason,) = refusals_of(plan)
    assert why in reason
    assert steps_of(plan) == [("site", {}, "")]
    assert plan["next_steps"][0]["text"].startswith("Put broker-1, broker-2, broker-3 back into kafka_controllers")


def test_a_stopped_node_starts_as_a_broker_only_without_its_vote(cluster):
    cluster.first_step().take_out().stop("broker-3")
    assert refusals_of(cluster.plan(change_roles=ALL)) == {"Kafka must run on broker-3 to leave the quorum"}
    cluster.voters.remove(13)
    plan = cluster.plan(change_roles=ALL)
    assert (plan["restart"][0], plan["leaving_quorum"]) == ("broker-3", ["broker-1", "broker-2"])


def test_every_running_broker_takes_part(cluster):
    cluster.first_step().take_out()
    assert steps_of(cluster.plan("broker-4", change_roles=ALL)) == [("again", {}, "all")]
    cluster.summary = {"brokers": [{"node_id": 14, "fenced": True, "out_of_isr": 0}]}
    assert not cluster.plan("broker-4", change_roles=ALL)["refused"]


def test_a_broker_that_was_down_during_both_steps_restarts(cluster):
    before = cluster.hostvars["broker-4"]
    cluster.first_step().take_out().settle()
    cluster.voters, cluster.hostvars["broker-4"] = {1, 2, 3}, before
    assert cluster.plan()["restart"] == ["broker-4"]


def test_roles_do_not_change_with_a_step_towards_tls(cluster):
    cluster.inventory.set("all", kafka_security="plaintext")
    add_controllers(cluster.inventory).set("all", kafka_security="plaintext")
    cluster.voters |= {1, 2, 3}
    cluster.settle()
    cluster.take_out().inventory.set("all", kafka_security="tls")
    assert "roles cannot change in the same run as the listeners of the controllers" in refusals_of(
        cluster.plan(change_roles=ALL)
    )


def test_a_static_quorum_must_become_dynamic_first(cluster):
    static = {
        "kafka_security": "plaintext",
        "kafka_quorum_voters": "11@broker-1:9093,12@broker-2:9093,13@broker-3:9093",
    }
    cluster.inventory.set("all", **static)
    cluster.settle()
    cluster.add_controllers().inventory.set("all", **static)
    assert all("dynamic" in problem for problem in cluster.inventory.problems()) and cluster.inventory.problems()
    cluster.take_out().inventory.set(
        "all", kafka_quorum_voters="1@controller-1:9093,2@controller-2:9093,3@controller-3:9093"
    )
    assert ("finalize", {"kafka_finalize": "kraft.version"}, "") in steps_of(cluster.plan(change_roles=ALL))


def test_other_roles_take_a_removal_and_a_replacement_of_each_host(inventory):
    site = Site(inventory)
    inventory.groups["kafka_brokers"] += ["controller-1", "controller-2"]
    plan = site.plan(change_roles="controller-1,controller-2")
    assert steps_of(plan) == [
        ("remove", {"kafka_remove": "controller-1,controller-2"}, ""),
        ("replace", {"kafka_replace": "controller-1"}, ""),
        ("replace", {"kafka_replace": "controller-2"}, ""),
    ]
    assert "previous inventory groups" in plan["next_steps"][0]["text"]


@pytest.mark.parametrize(("host", "group"), [("controller-2", "kafka_brokers"), ("broker-2", "kafka_controllers")])
def test_a_removed_node_comes_back_with_other_roles(inventory, host, group):
    site = Site(inventory)
    assert site.plan()["lines"] == NOTHING
    inventory.groups[group].append(host)
    site.hostvars[host]["__kafka_report"]["report"]["manifest"] = {"removed": True}
    assert site.plan()["refused"]  # someone has started it again
    Cluster.stop(site, host)
    plan = site.plan()
    assert (plan["refused"], plan["restart"], plan["leaving_quorum"]) == (False, [host], [])


@pytest.mark.parametrize(("recorded", "restarts"), [("controller-1", ["broker-4"]), ("old", [])])
def test_a_broker_restarts_if_all_its_controllers_are_gone(cluster, recorded, restarts):
    """As after an exchange of all controllers by an earlier release. One that has not moved yet is not gone."""
    cluster.first_step().take_out().settle()
    cluster.state("broker-4")["properties"][SERVERS] = "old:9093"
    voters = [{"node_id": item, "directory_id": str(uuid.UUID(int=item)), "caught_up": True} for item in (1, 2, 3)]
    voters[0]["listeners"] = {"CONTROLLER": [recorded, 9093]}
    cluster.summary = {"quorum": {"leader_id": 1, "voters": voters}}
    assert cluster.plan()["restart"] == restarts
