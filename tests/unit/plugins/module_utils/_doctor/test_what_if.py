"""What the loss of nodes would do."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.commit_log import find_group_partition
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import (
    Group,
    Reading,
    read_state,
    write_state,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.options import check_question
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.what_if import answer_cluster
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.what_if_text import (
    render_answer,
    render_present,
    render_survey,
)
from tests.unit.plugins.patient import Patient


@pytest.fixture
def patient():
    return Patient()


def ask(patient, hosts=(), racks=()):
    return answer_cluster(patient.state, patient.model.nodes_of("orders"), hosts, racks)


# The hash codes are 0, 99162322, -2147483648 and 1772899.
@pytest.mark.parametrize(
    ("group", "partition"), [("", 0), ("hello", 22), ("polygenelubricants", 0), ("\U0001f600", 49)]
)
def test_a_group_has_the_partition_that_java_gives_it(group, partition):
    assert find_group_partition(group, 50) == partition


def test_a_state_survives_its_way(patient):
    patient.change(silent={12: "why"}, failed_directories={13: ["/a"]}, unclean=frozenset("ab"))
    assert read_state(write_state(patient.state)) == patient.state


def test_a_rack_of_three_moves_the_load_and_hurts_nobody(patient):
    patient.change(sizes={"orders-0": 1024}, rates={"orders-0": 10.5, "orders-1": 1})
    [answer] = ask(patient, racks=["a"])
    assert answer["load"][0] == {
        "broker": "broker-2",
        "leaders": [2, 4],
        "bytes": [0, 1024],
        "messages_per_second": [1, 11.5],
    }
    assert render_answer("orders", answer) == [
        "orders without rack a (controller-1, broker-1): clients can continue.",
        "  quorum: 2 of 3 voters are left: it survives",
        "  leader load on the remaining brokers:",
        "    broker-2: 2 -> 4 partitions, 0 bytes -> 1 KiB, 1 -> 12 messages a second",
    ]


def test_weak_topics_and_their_groups(patient):
    patient.add_topic("single", (11,), (12,))
    patient.add_topic("pair", (12, 11))
    patient.change(
        readings=(
            Reading("one", "single"),
            Reading("one", "pair"),
            Reading("two", "pair"),
            Reading("billing", "orders"),
        )
    )
    [answer] = ask(patient, ["broker-1"])
    assert (answer["offline"], answer["under_min_isr"]) == (["single-0"], ["pair-0"])
    assert answer["groups"] == {"cannot_read": ["one"], "get_nothing_new": ["two"], "cannot_commit": []}
    assert render_survey("orders", ask(patient))[1:3] == [
        "  rack a (controller-1, broker-1): 1 partition offline; 1 partition without acks=all writes (pair, single)",
        "  rack b (controller-2, broker-2): 1 partition offline; 1 partition without acks=all writes (pair, single)",
    ]


def test_what_is_down_already_counts(patient):
    patient.change(groups={"billing": Group("Stable")})
    patient.stop("broker-1", "controller-1")
    hurting = [answer["hosts"] for answer in ask(patient) if answer["hurts"] and not answer["racks"]]
    assert hurting == [["controller-2"], ["controller-3"], ["broker-2"], ["broker-3"]]
    assert ask(patient, ["broker-2"])[0]["groups"]["cannot_commit"] == ["billing"]
    assert (
        "controller-1, broker-1 out of service"
        in render_present("orders", patient.state, patient.model.nodes_of("orders"))[0]
    )


def test_without_a_quorum_nobody_takes_over(patient):
    [answer] = ask(patient, ["controller-2"], ["a"])
    assert answer["offline"] == ["__consumer_offsets-0", "orders-0"]
    assert (len(answer["under_min_isr"]), [load["leaders"] for load in answer["load"]]) == (4, [[2, 2], [2, 2]])


def test_an_unclean_election_is_named(patient):
    patient.change(partitions=(patient.state.partitions[0]._replace(isr=(11,)),))
    assert ask(patient, ["broker-1"])[0]["offline"] == ["orders-0"]
    patient.change(unclean=frozenset(["orders"]))
    assert ask(patient, ["broker-1"])[0]["unclean"] == ["orders-0"]


def test_unknown_names_are_problems(patient):
    problems = check_question(patient.model, ["broker-1", "monitor-1", "brokr-2"], ["a", "d"])
    assert [problem.value for problem in problems] == ["monitor-1", "brokr-2", "d"]
    assert problems[1].fix.startswith("Did you mean broker-2?")
