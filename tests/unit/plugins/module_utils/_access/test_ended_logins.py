"""Logins leave the inventory: what validation says, what the users playbook notices, and what site plans."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.security import login_check
from ansible_collections.kraftops.kafka.plugins.module_utils._access.loaded_logins import describe_stale
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import Reference, digest_secret
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._host.process_state import without_secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._run.closing import (
    describe_open_logins,
    describe_unused_keys,
)
from tests.unit.plugins.module_utils._adoption.test_found import check, make_secured
from tests.unit.plugins.module_utils._config.test_logins import OAUTH, PASSWORD, USERS, render
from tests.unit.plugins.planned import lines
from tests.unit.plugins.running_kafka import node

TOKENS = {"kafka_sasl_mechanisms": ["SCRAM-SHA-512", "OAUTHBEARER"], "kafka_oauth": OAUTH}
PLAIN = {"kafka_sasl_mechanisms": ["SCRAM-SHA-512", "PLAIN"], "kafka_users": USERS}
KEPT, ABSENT = {"keep_password": True}, {"state": "absent"}
ACL = {"principal": "shop", "operation": "write", "topic": "orders"}
# The variables before, those after, and what is said about a broker that has not restarted.
REMOVALS = {
    "super_users": ({"kafka_super_users": ["CN=ops,O=a"]}, {}, "super.users still has User:CN=ops,O=a."),
    "secret_name": ({"kafka_listeners": {"tokens": {"port": 9097}}}, {}, "listeners still has its previous value"),
    "mechanisms": ({"kafka_sasl_mechanisms": ["SCRAM-SHA-256"]}, {}, "mechanisms still has SCRAM-SHA-256."),
    "plain": (PLAIN, {"kafka_users": USERS}, "PLAIN still accepts"),
    "last_plain_user": (PLAIN, PLAIN | {"kafka_users": None}, "PLAIN still accepts"),
    "oauth": (TOKENS, {}, "mechanisms still has OAUTHBEARER."),
    "audience": (TOKENS | {"kafka_oauth": OAUTH | {"audience": ["kafka", "old"]}}, TOKENS, "audience still has its"),
    "listeners": ({"kafka_listeners": {"out": {"port": 9097}}}, {}, "listeners still has OUT://:9097."),
    "client_certificates": (
        {"kafka_listeners": {"out": {"port": 9097, "protocol": "SSL"}}},
        {"kafka_listeners": {"out": {"port": 9097}}},
        "out.ssl.client.auth still has its previous value",
    ),
}


@pytest.fixture
def secured(inventory):
    return inventory.set("all", kafka_security="tls+scram")


def start_nodes(model, changed_files=()):
    """Return the results of hosts whose nodes were started with this model."""
    typed, hostvars = from_plain(model), {}
    for host in typed.nodes:
        declared = complete_properties(typed, host)[0]
        super_users = (typed.nodes[host].found_properties or declared)["super.users"]
        properties, report = without_secrets(declared), {"super_users": super_users.split(";")}
        state = {"known": True, "running": True, "properties": properties, "changed_files": list(changed_files)}
        hostvars[host] = {"__kafka_report": {"report": report}, "__kafka_users_loaded": {"state": state}}
    return hostvars


@pytest.mark.parametrize("case", REMOVALS)
def test_users_names_what_was_removed_and_site_restarts_without_it(secured, case):
    before, after, expected = REMOVALS[case]
    started, was = start_nodes(secured.set("all", **before).model()), render(secured)
    assert login_check(secured.model(), started) == {"stale": [], "unchecked": []}
    secured.set("all", **dict.fromkeys(before) | after)
    said = " ".join(login_check(secured.model(), started)["stale"])
    assert said.startswith("broker-1, broker-2, broker-3: ")
    assert expected in said
    desired = dict.fromkeys(was, "-") | render(secured)
    planned = {row[0]: row[3] for row in lines(node(desired=desired, was=was))}
    assert set(planned.values()) == {"restart"}
    assert planned.keys() == {key for key, value in desired.items() if was.get(key) != value}


def test_a_value_from_a_vault_is_compared_by_its_digest():
    key = "ssl.principal.mapping.rules"
    declared = {key: Reference("kafka_properties", key, "broker-1", digest_secret(key, "DEFAULT")).as_text()}
    assert list(describe_stale(declared, {key: "DEFAULT"})) == []
    assert list(describe_stale(declared, {key: "RULE:^.*$/all/"})) == [f"{key} still has its previous value"]


def test_what_is_added_leaves_no_login_open(secured):
    started = start_nodes(secured.model())
    secured.set("all", **TOKENS, kafka_super_users=["ops"], kafka_listeners={"out": {"port": 9097}})
    assert login_check(secured.model(), started)["stale"] == []


def test_brokers_that_were_not_read_are_named(secured):
    hostvars = start_nodes(secured.model()) | {"broker-1": {}, "broker-2": {"__kafka_report": {"unreachable": True}}}
    hostvars["broker-3"]["__kafka_users_loaded"] = {"state": {"known": False, "running": False}}
    assert [line.partition(". ")[0] for line in login_check(secured.model(), hostvars)["unchecked"]] == [
        "broker-1: not checked (not part of this run)",
        "broker-2: not checked (no answer)",
        "broker-3: not checked (the collection's Kafka service is not running)",
    ]
    assert login_check(secured.model(), {host: {} for host in hostvars})["unchecked"] == []


def test_a_found_cluster_names_the_file_with_its_plain_passwords():
    path = "/etc/kafka/found/secrets.properties"
    checked = check(make_secured(), kafka_users={"app": ABSENT, "web": KEPT})
    assert checked["problems"] == []
    [warning] = [format_finding(item) for item in checked["warnings"] if item["variable"] == "kafka_users"]
    assert (
        f"app: state: absent does not end a login with PLAIN in a found cluster. Remove the user from {path}" in warning
    )
    model = checked["model"]
    assert login_check(model, start_nodes(model)) == {"stale": [], "unchecked": []}
    assert f"has not loaded the changes of {path}" in login_check(model, start_nodes(model, [path]))["stale"][0]


def test_the_key_of_a_removed_listener_is_named_where_it_is_out_of_use(secured):
    listeners = {"out": {"port": 9097, "certificate": __file__}}
    waiting = {"__kafka_report": {"report": {"network": render(secured.set("all", kafka_listeners=listeners))}}}
    hostvars = {"broker-1": waiting, "broker-2": waiting | {"__kafka_turn_ready": {"cluster_id": "c"}}}

    def describe():
        model = from_plain(secured.model())
        return describe_unused_keys(model, model.clusters["orders"], read_results(hostvars, model.nodes))

    assert describe() == []
    secured.set("all", kafka_listeners=None)
    assert describe() == [
        "orders: no listener uses the private key in /etc/kafka/tls/listener-out.pem any more. Delete that file on broker-2."
    ]


def test_the_last_lines_of_site_name_open_logins(secured):
    model = from_plain(secured.set("all", **PLAIN).model())
    done = {"undeclared": {"passwords": ["old"], "principals": ["CN=a"]}}
    hostvars = {"broker-1": {}, "broker-3": {"__kafka_users_done": done, "__kafka_compared": {"components": {}}}}
    assert describe_open_logins(model, model.clusters["orders"], read_results(hostvars, model.nodes)) == [
        "orders: not in kafka_users, but not locked out (see above): old, CN=a.",
        "orders: the PLAIN passwords were neither checked nor changed on broker-1, broker-2.",
    ]


@pytest.mark.parametrize(
    ("shop", "variables", "expected"),
    [
        ({}, {}, "use keep_password: true instead"),
        ({"keep_password": False}, {}, "has no password"),
        ({"keep_password": "yes"}, {}, "keep_password is neither true nor false"),
        (KEPT | {"password": PASSWORD}, {}, "has both a password and keep_password"),
        (KEPT | {"oauth": True}, TOKENS, "has both a password and oauth"),
        (KEPT, {"kafka_sasl_mechanisms": ["PLAIN"]}, "no listener accepts client passwords with SCRAM"),
        ({"password": f"{PASSWORD}\n"}, {}, "ends with a line break. If it is encrypted, encrypt it again without"),
        (ABSENT | {"oauth": True}, TOKENS | {"kafka_super_users": ["shop"]}, "keeps its rights as a super user"),
        (KEPT | {"produce": ["orders"]}, {"kafka_acls": [ACL | ABSENT]}, "another entry declares that User:shop may"),
        (KEPT, {"kafka_acls": [ACL | {"state": "gone"}]}, "invalid state"),
        (
            KEPT | {"quota": {"request_percentage": 5}},
            {"kafka_quotas": [{"user": "shop"} | ABSENT]},
            "declared already",
        ),
    ],
)
def test_refused(secured, shop, variables, expected):
    [problem] = secured.set("all", **variables, kafka_users={"shop": shop}).problems()
    assert expected in problem
    assert "Zq8v" not in problem


@pytest.mark.parametrize("name", ["*", "ANONYMOUS", "User:shop", "a,b", "shop-*", ""])
def test_an_existing_user_still_needs_the_name_of_one_user(secured, name):
    assert "not a valid user name" in " ".join(secured.set("all", kafka_users={name: ABSENT}).problems())


@pytest.mark.parametrize(
    ("shop", "variables", "expected"),
    [
        (KEPT, PLAIN, "shop: has keep_password, so it can log in with SCRAM, but not with PLAIN"),
        (
            ABSENT,
            TOKENS | {"kafka_super_users": ["shop"]},
            "a token with this name still has the rights of a super user",
        ),
    ],
)
def test_warned(secured, shop, variables, expected):
    secured.set("all", **variables).set("all", kafka_users={"shop": shop})
    assert "user_shop" not in str(render(secured))
    assert expected in " ".join(secured.warnings())
