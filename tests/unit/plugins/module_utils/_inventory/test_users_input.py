"""Declared users are checked with the inventory; no message shows a password."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import NodeState
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.upgrade import plan_upgrade

PASSWORD = "weak-secret"
SIX = "controller-1, controller-2, controller-3 and 3 more"


def test_users_of_a_secured_cluster(inventory: Any) -> None:
    users = {"shop": {"password": PASSWORD, "produce": ["orders"]}}
    inventory.set("all", kafka_security="tls+scram", kafka_users=users, kafka_acls=[{"principal": "shop"}])
    problems = inventory.problems()
    assert problems == [
        f"{SIX}: kafka_users: shop: its password has fewer than 12 characters. Generate one with `openssl rand -base64 24`, and store "
        "it in an encrypted file; or, if the user exists and its password must stay, use keep_password: true instead.",
        f"{SIX}: kafka_acls: kafka_acls[1]: needs exactly one resource. Use one of topic, group, cluster, transactional_id.",
    ]
    assert PASSWORD not in str(inventory.check())


def test_users_without_security(inventory: Any) -> None:
    inventory.set("all", kafka_users={"shop": {"password": "9x8c7v6b5n4m3k2j"}})
    assert inventory.problems() == [
        f"{SIX}: kafka_users: has no effect with kafka_security: plaintext, where every client has full access. "
        "Set kafka_security: tls+scram, or remove it."
    ]


def test_a_certificate_needs_a_listener_that_accepts_it(inventory: Any) -> None:
    inventory.set("all", kafka_security="tls+scram", kafka_users={"CN=shop": {"produce": ["orders"]}})
    assert inventory.problems() == [
        "broker-1, broker-2, broker-3: kafka_users: CN=shop: no listener accepts client certificates. "
        "Add one: kafka_listeners: {partners: {port: 9097, protocol: SSL}}."
    ]
    assert inventory.set("brokers", kafka_listeners={"partners": {"port": 9097, "protocol": "SSL"}}).problems() == []


def test_with_tls_alone_a_password_needs_a_listener_that_accepts_it(inventory: Any) -> None:
    users = {"CN=shop": {"produce": ["orders"]}, "gone": {"state": "absent"}, "bulk": {"password": "9x8c7v6b5n4m3k2j"}}
    assert inventory.set("all", kafka_security="tls", kafka_users=users).problems() == [
        "broker-1, broker-2, broker-3: kafka_users: bulk: no listener accepts client passwords. "
        "Add one: kafka_listeners: {partners: {port: 9097, protocol: SASL_SSL}}."
    ]
    assert inventory.set("brokers", kafka_listeners={"partners": {"port": 9097}}).problems() == []
    assert inventory.check()["model"]["clusters"]["orders"]["login_servers"][0] == "broker-1:9097"


RATE = {"producer_byte_rate": 1000}


@pytest.mark.parametrize(
    ("quota", "why"),
    [
        ({"quota": RATE}, "does not say whom it limits"),
        ({"user": "a", "ip": "*", "state": "absent"}, "does not say whom it limits"),
        ({"client_id": "export-*", "quota": RATE}, "names must be strings, not patterns"),
        ({"user": None, "quota": RATE}, "names must be strings"),
        ({"ip": "192.0.2.0/24", "state": "absent"}, "ip 192.0.2.0/24 is not an IP address"),
        ({"ip": "*", "quota": RATE}, "unknown key producer_byte_rate. Use connection_creation_rate"),
        ({"user": "*", "quota": RATE}, "each user is declared already"),
        ({"user": "shop", "quota": RATE}, "shop is declared already"),
        ({"user": "a"}, "needs either a quota or state: absent"),
        ({"user": "a", "quota": RATE, "state": "absent"}, "needs either a quota or state: absent"),
        ({"user": "a", "quota": {"producer_byte_rate": 1.5}}, "quota producer_byte_rate must be a whole number"),
    ],
)
def test_a_quota_that_is_not_valid(inventory: Any, quota: dict[str, Any], why: str) -> None:
    inventory.set("all", kafka_security="tls+scram", kafka_users={"shop": {"password": "9x8c7v6b5n4m3k2j"}})
    [problem] = inventory.set("all", kafka_quotas=[{"user": "*", "quota": RATE}, quota]).problems()
    assert problem.startswith(f"{SIX}: kafka_quotas: kafka_quotas[2]: {why}")


@pytest.mark.parametrize(
    ("security", "running", "warned"),
    [("tls+scram", "3.9.2", True), ("tls", "3.9.2", False), ("tls+scram", "4.1.2", False)],
)
def test_an_upgrade_to_kafka_4_warns_users_with_passwords(
    inventory: Any, security: str, running: str, warned: bool
) -> None:
    model = from_plain(inventory.set("all", kafka_security=security).check()["model"])
    node = NodeState("broker-1", "broker", "4.3.1", {}, loaded_version=running)
    assert (
        "librdkafka before 2.6.1" in str(plan_upgrade(model, "orders", [node], {}, confirmed=False).lines)
    ) == warned
