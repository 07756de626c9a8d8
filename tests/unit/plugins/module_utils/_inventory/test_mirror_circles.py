"""The check of circles, compared with what the generated connectors would copy."""

from __future__ import annotations

import random
from itertools import permutations, product

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import SecretFiles, Secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_config import (
    RunningMirror,
    describe_mirror,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.connect_mirrors import check_mirrors
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Mirror
from tests.unit.plugins.inventories import Sites

PATTERNS = (["*"], ["t"], ["t*"], ["a.*"], ["b.*", "t"], ["c.*", "x.*"], ["b.a.*", "a.t"], ["__*", "t-internal"])
# One name for each way in which the patterns above can overlap.
SEEDS = ("t", "tt", "u", "a.t", "a.u", "b.t", "c.t", "x.t", "b.a.t", "__t", "t-internal")
# No message of these inventories is copied so often, unless it is copied for ever.
ENDLESS = 25


def build_groups(links):
    groups = {name: ConnectGroup(name, [name], Connection([f"{name}:1"]), 1) for name in "abcdefghijkl"}
    for source, target, prefix, topics in links:
        sides = groups[source].connection, groups[target].connection
        groups[target].mirrors[source] = Mirror(source, "running", *sides, topics, [], source, prefix)
    return list(groups.values())


def is_refused(groups) -> bool:
    findings = Findings()
    check_mirrors(groups, findings)
    return any("mirrored back" in problem.why for problem in findings.problems)


def copies_for_ever(groups) -> bool:
    """Write a message to every topic of every cluster, and let the connectors copy it."""
    running = []
    for group in groups:
        for mirror in group.mirrors.values():
            secrets = Secrets()
            config = describe_mirror(group, mirror, secrets, SecretFiles(secrets))[0]["config"]
            running.append((mirror.source_cluster, RunningMirror(mirror.name, config)))
    new = set(product("abc", SEEDS))
    for _hop in range(ENDLESS):
        written, new = new, set()
        for (cluster, topic), (source, mirror) in product(written, running):
            if source == cluster and mirror.matches_topic(topic):
                new.add((mirror.target, mirror.name_target(topic)))
        # Several circles multiply the names, and any of them proves the point.
        if len(new) > 2000:
            break
    return bool(new)


def list_links(source, target, patterns=PATTERNS):
    return [(source, target, prefix, topics) for prefix in ("", source, target, "x") for topics in patterns]


def compare(inventories) -> None:
    answers = set()
    for links in inventories:
        groups = build_groups(links)
        answers.add(answer := is_refused(groups))
        assert answer == copies_for_ever(groups), links
    assert answers == {True, False}


def test_every_pair_is_refused_exactly_if_it_copies_for_ever() -> None:
    compare(product(list_links("a", "b"), list_links("b", "a")))


def test_every_ring_of_three_is_refused_exactly_if_it_copies_for_ever() -> None:
    patterns = (["*"], ["b.*", "t"])
    compare(product(list_links("a", "b", patterns), list_links("b", "c", patterns), list_links("c", "a", patterns)))


def test_any_mirrors_between_three_clusters_are_refused_exactly_if_they_copy_for_ever() -> None:
    chance, ways = random.Random(1), list(permutations("abc", 2))  # noqa: S311
    compare(
        [chance.choice(list_links(*way)) for way in chance.sample(ways, chance.randint(3, 6))] for _number in range(400)
    )


def test_a_circle_with_a_detour_is_found() -> None:
    links = [("a", "b", "w", ["z.*"]), ("b", "c", "x", ["w.*"]), ("c", "b", "y", ["x.*"]), ("b", "a", "z", ["y.*"])]
    assert is_refused(build_groups(links))


@pytest.mark.parametrize("side", [0, 1])
def test_a_large_mesh_needs_no_search_of_its_paths(side) -> None:
    assert not is_refused(build_groups((*way, way[side], ["*"]) for way in permutations("abcdefghijkl", 2)))


@pytest.mark.parametrize("prefixes", [("", ""), ("paris", ""), ("from-paris", "from-milan")])
def test_two_clusters_mirror_each_other_with_their_names_as_prefixes(prefixes) -> None:
    sites = Sites().mirror(prefix=prefixes[0]).mirror("milan", "paris", prefix=prefixes[1])
    assert sorted(sites.problems()) == [
        f"{target}: kafka_mirrors[{source}]: its copies are mirrored back to {source}, where it would copy them again without end. "
        "Give each mirror the name of its source cluster as its prefix, narrow their topics, or set state: absent for one direction."
        for source, target in (("paris", "milan"), ("milan", "paris"))
    ]
    assert sites.mirror(prefix="paris").mirror("milan", "paris", prefix="milan").said() == []


def test_a_circle_through_an_address_is_a_warning() -> None:
    by_address = {"from": {"bootstrap": ["milan-1:9092"]}}
    sites = Sites().mirror().mirror("milan", "paris", **by_address)
    assert [line.endswith("[mirror_circle]") for line in sites.said()] == [True, True]
    assert sites.mirror(prefix="paris").mirror("milan", "paris", prefix="milan", **by_address).said() == []
