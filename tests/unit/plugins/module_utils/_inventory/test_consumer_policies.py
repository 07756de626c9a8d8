"""From kafka_consumer_policies to the policies of each cluster."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.consumer_policies import Policy, list_policies
from tests.unit.plugins.module_utils._inventory.test_canary_input import check, describe

NAME = "kafka_consumer_policies"
NIGHTLY, MIRRORED = {"group": "nightly-.*", "max_pause": "26h"}, {"topic": r"eu\..*", "ignore": "yes"}


def test_a_cluster_has_its_own_and_then_those_of_the_monitoring_hosts():
    found = check({NAME: [NIGHTLY]}, m1={NAME: [MIRRORED, NIGHTLY]})
    model, nightly, mirrored = (
        from_plain(found["model"]),
        Policy("nightly-.*", max_pause=93600),
        Policy(topic=r"eu\..*", ignore=True),
    )
    assert found["problems"] == []
    assert (list_policies(model, "a"), list_policies(model, "b")) == ([nightly, mirrored], [mirrored, nightly])
    assert list_questions(model, "a1")["pauses"] == [93600]


def test_the_nodes_of_a_cluster_agree():
    assert "differs between nodes of cluster a" in describe(check({NAME: [NIGHTLY]}, a2={NAME: []}))


@pytest.mark.parametrize(
    ("policy", "words"),
    [
        ("nightly", "not a mapping"),
        ({"group": "a"}, "the policy has no effect"),
        ({"ignore": True}, "names neither a group nor a topic"),
        ({"group": "", "ignore": True}, "group is empty"),
        ({"group": "orders-*", "ignore": True}, "Use orders-.*"),
        ({"group": "*", "ignore": True}, "not a regular expression"),
        ({"topic": "(?!a).*", "ignore": True}, "lookaround"),
        ({"group": "a", "max_pause": 26}, "max_pause is not a duration"),
        ({"group": "a", "max_pause": "5m"}, "below 15 minutes"),
        ({"group": "a", "severity": "page"}, "critical or warning or info"),
        ({"group": "a", "ignore": True, "severity": "info"}, "do not apply with ignore"),
        ({"group": "a", "ignore": True, "cluster": "b"}, "for the hosts of that cluster"),
    ],
)
def test_a_wrong_policy_is_named(policy, words):
    assert words in describe(check({NAME: [NIGHTLY, policy]}))


def test_all_faults_of_a_policy_are_named_at_once():
    said = describe(check({NAME: [{"group": "(", "pause": "1h"}]}))
    assert "group is not a regular expression" in said
    assert "unknown key pause" in said
