"""The filters quorum and placement on plain data, without the collection's inventory."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from jinja2 import StrictUndefined

from ansible_collections.kraftops.kafka.plugins.filter.placement import placement
from ansible_collections.kraftops.kafka.plugins.filter.quorum import quorum
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding

SPREAD = {"one": "a", "two": "b", "three": "c"}


def name_hosts(role: str, racks: str) -> dict[str, str | None]:
    return {f"{role}-{number}": None if rack == "." else rack for number, rack in enumerate(racks, 1)}


def assert_same_findings(plain: Any, of_model: Any) -> None:
    """Compare the findings, in which plain data has no cluster name, and options in place of variables."""
    lines = []
    for kind in ("problems", "warnings"):
        expected = [format_finding(item).removeprefix("orders: ").replace("kafka_", "") for item in of_model[kind]]
        assert [format_finding(item) for item in plain[kind]] == expected
        lines += expected
    assert plain["lines"] == lines


@pytest.mark.parametrize("voters", range(8))
@pytest.mark.parametrize("options", [{}, {"quorum_sizes": [1, "7"]}])
def test_quorum_agrees_with_the_inventory_check(make: Any, voters: int, options: Any) -> None:
    inventory = make(controllers=voters).set("all", **{f"kafka_{name}": value for name, value in options.items()})
    of_model = quorum(inventory.model())
    plain = quorum((f"controller-{number}" for number in range(voters)), **options)
    assert_same_findings(plain, of_model)
    assert of_model["clusters"]["orders"].items() <= plain.items()
    assert list(of_model) == ["clusters", "problems", "warnings"]


@pytest.mark.parametrize("racks", ["abc abc", "aab abb", "abc aaabc", "aAb abc", "ab. abc", "... ...", "aabbc ab"])
@pytest.mark.parametrize(
    "options", [{}, {"placement_policy": "warn"}, {"replication_factor": "2", "min_insync_replicas": 2}]
)
def test_placement_agrees_with_the_inventory_check(make: Any, racks: str, options: Any) -> None:
    controllers, brokers = map(name_hosts, ("controller", "broker"), racks.split())
    inventory = make(controllers=len(controllers), brokers=len(brokers))
    inventory.set("all", **{f"kafka_{name}": value for name, value in options.items()})
    for host, rack in (controllers | brokers).items():
        inventory.set(host, kafka_rack=rack)
    of_model = placement(inventory.model())
    plain = placement(controllers | brokers, controllers=list(controllers), **options)
    assert_same_findings(plain, of_model)
    assert [f"orders: {answer}" for answer in plain["answers"]] == of_model["answers"]["orders"]
    assert plain == placement(controllers | brokers, brokers=list(brokers), **options)
    assert list(of_model) == ["answers", "problems", "warnings"]


def test_hosts_have_both_roles_by_default_and_hosts_without_a_role_are_ignored() -> None:
    assert placement(SPREAD) == placement({**SPREAD, "web": None}, controllers=list(SPREAD), brokers=list(SPREAD))
    assert "combined nodes (one, two, three)" in placement(SPREAD)["warnings"][0]["why"]


@pytest.mark.parametrize(("absent", "subject"), [("brokers", "controllers"), ("controllers", "acks=all")])
def test_one_role_can_be_checked_alone(absent: str, subject: str) -> None:
    assert placement(SPREAD, **{absent: []})["lines"] == []
    result = placement({**SPREAD, "three": "a"}, **{absent: []})
    assert [subject in problem["why"] for problem in result["problems"]] == [True]
    assert [subject in answer for answer in result["answers"]] == [True] * 3


def test_hosts_may_be_named_like_the_keys_of_the_model() -> None:
    assert placement({"text": "a", "nodes": "b", "clusters": "c"}, brokers=[])["lines"] == []


@pytest.mark.parametrize(
    ("check", "given", "options", "expected"),
    [
        (quorum, "a,b,c", {}, ["input = a,b,c: not a list of host names. Use a list"]),
        (quorum, 3, {}, ["input = 3: not a list"]),
        (quorum, None, {}, ["input = null: not a list"]),
        (quorum, SPREAD, {}, ["not a list of host names"]),
        (quorum, ["a", "b", "a"], {}, ["listed more than once: a. List each host once"]),
        (quorum, ["", ["b"]], {}, ["input = '': not a host name", "input = ['b']: not a host name"]),
        (quorum, [StrictUndefined(name="first")], {}, ["input: cannot be read ('first' is undefined)"]),
        (
            quorum,
            ["a"],
            {"quorum_sizes": [2], "sizes": 1},
            ["List odd numbers", "sizes: unknown option. Use quorum_sizes"],
        ),
        (
            quorum,
            ["a"],
            {"quorum_sizes": "3,5"},
            ["quorum_sizes = 3,5: not a list of numbers. Use a list such as [3, 5]"],
        ),
        (placement, ["a"], {}, ["not a mapping of hosts to racks"]),
        (placement, {}, {}, ["input = {}: has no hosts"]),
        (placement, {"one": 1.5, "two": "a b"}, {}, ["one: rack = 1.5: a decimal", "two: rack = a b: not a rack name"]),
        (placement, {"one": {"rack": "a", "key": "hunter2"}}, {}, ["one: rack: a list or a mapping"]),
        (
            placement,
            SPREAD,
            {"brokers": ["four"], "replication_factor": 0},
            ["brokers = four: not in the input", "factor = 0"],
        ),
        (placement, SPREAD, {"brokers": [], "controllers": []}, ["both are empty"]),
        (placement, SPREAD, {"placement_policy": "off"}, ["Use enforce or warn"]),
        (placement, dict.fromkeys(range(1000), "a b"), {}, ["0, 1, 2 and 997 more: rack = a b"]),
        (placement, {number: f"a {number}" for number in range(1000)}, {}, ["Further problems: 990."]),
    ],
)
def test_bad_input_is_rejected_with_all_its_problems(check: Any, given: Any, options: Any, expected: list[str]) -> None:
    with pytest.raises(AnsibleFilterError) as error:
        check(given, **options)
    assert [text for text in expected if text not in str(error.value)] == []
    assert "hunter2" not in str(error.value)


@pytest.mark.parametrize(("check", "option"), [(quorum, "quorum_sizes"), (placement, "replication_factor")])
def test_the_model_takes_no_options(make: Any, check: Any, option: str) -> None:
    with pytest.raises(AnsibleFilterError, match=f"{option}: options apply only to plain data"):
        check(make().model(), **{option: 3})
