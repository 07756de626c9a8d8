"""Inventories as companies write them: what would have no effect, or another one than it seems, is refused or named."""

from __future__ import annotations

import importlib.util
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import check_inventory
from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import parse_access
from ansible_collections.kraftops.kafka.plugins.module_utils._access.plan import Seen, plan_access
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import build_listeners
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory import limits
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_sharing import SharedValues
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain

PASSWORD, REST = "Zq8vN2xLr7Tk4w", "9dKe2Rw"
SHOP = {"shop": {"password": PASSWORD}}
RULES, COMMON_NAME = "ssl.principal.mapping.rules", "RULE:^CN=([^,]+).*$/$1/,DEFAULT"
PARTNERS = {"partners": {"port": 9097, "protocol": "SSL"}}


def acl(**more: Any) -> dict[str, Any]:
    return {"principal": "shop", "operation": "read", "topic": "pay", "permission": "deny", **more}


@pytest.fixture
def secured(inventory: Any) -> Any:
    return inventory.set("all", kafka_security="tls+scram", kafka_users=SHOP, kafka_listeners=PARTNERS)


REFUSED: list[tuple[dict[str, Any], str]] = [
    ({"kafka_acls": [acl(principal=["shop", "web"])]}, "principal ['shop', 'web'] is not one name"),
    ({"kafka_acls": [acl(principal="shop,web")]}, "principal shop,web is not one name"),
    ({"kafka_acls": [acl(principal="user:shop")]}, "principal 'user:shop' matches no user"),
    ({"kafka_acls": [acl(principal="User: shop")]}, "principal 'User: shop' matches no user"),
    ({"kafka_acls": [acl(principal="CN=app, O=Example")]}, "principal CN=app, O=Example is not a certificate subject"),
    ({"kafka_acls": [acl(principal="CN=app-*")]}, "needs a principal other than CN=app-*"),
    ({"kafka_acls": [acl(principal="CN=kafka-node,O=orders")]}, "would have no effect, because it names a super user"),
    ({"kafka_acls": [acl(topic="pay,hr")]}, "no topic can have the name 'pay,hr'"),
    ({"kafka_acls": [acl(topic=".*")]}, ".* means names that start with a dot"),
    ({"kafka_acls": [acl(host="::")]}, "host :: must be one IP address or *"),
    ({"kafka_acls": [{"principal": "shop", "operation": "all", "cluster": False}]}, "cluster: False does not disable"),
    ({"kafka_acls": [acl(), acl(permission="allow")]}, "may read topic pay, but kafka_acls[1] denies the same"),
    (
        {"kafka_users": {"shop": {"state": "absent"}}, "kafka_acls": [acl(permission="allow")]},
        "User:shop may read topic pay, but that user has state: absent",
    ),
    (
        {
            "kafka_users": {"shop": {"state": "absent"}},
            "kafka_quotas": [{"user": "shop", "client_id": "a", "quota": {"producer_byte_rate": 1}}],
        },
        "limits shop, but that user has state: absent",
    ),
    ({"kafka_users": {"CN=kraftops-admin,O=orders": {"state": "absent"}}}, "keeps its rights as a super user"),
    ({"kafka_users": {"CN=ü": {}, r"CN=\C3\BC": {}}}, "is declared twice, spelled differently"),
    ({"kafka_quotas": [{"user": "User:shop", "state": "absent"}]}, "user User:shop would limit no client"),
    ({"kafka_monitor_principal": "CN=monitor-*"}, "kafka_monitor_principal: needs a principal other than CN=monitor-*"),
    (
        {"kafka_acls": [acl(principal="CN=kraftops-monitor,O=orders", operation="describe", topic="*")]},
        "but the lag exporter needs that",
    ),
    ({"kafka_super_users": ["CN=b1, O=Example"]}, "= CN=b1, O=Example: not a certificate subject"),
    ({"kafka_properties": {RULES: COMMON_NAME}}, "would give the name kafka-node to CN=kafka-node,O=orders"),
    ({"kafka_properties": {RULES: "RULE:^CN=app$/app/"}}, "would refuse the login of CN=kafka-node,O=orders"),
    ({"kafka_broker_properties": {f"listener.name.internal.{RULES}": COMMON_NAME}}, "would give the name kafka-node"),
    ({"kafka_broker_properties": {f"listener.name.partners.{RULES}": "CN=(.*)"}}, "CN=(.*) is not a rule"),
    (
        {"kafka_broker_properties": {f"listener.name.partners.{RULES}": COMMON_NAME}, "kafka_users": {"CN=app": {}}},
        "turn CN=app into app, so its permissions and denials would not apply",
    ),
    (
        {"kafka_listeners": {"external": {"port": 9097, "address": "kafka.example.test"}}},
        "= kafka.example.test:9097: already advertised by external of broker-1",
    ),
]


@pytest.mark.parametrize(("variables", "expected"), REFUSED)
def test_refused(secured: Any, variables: dict[str, Any], expected: str) -> None:
    [line] = secured.set("all", **variables).problems()
    assert expected in line


@pytest.mark.parametrize(
    "variables",
    [
        {"kafka_properties": {RULES: "RULE:^CN=([^,]+),OU=Clients.*$/$1/,DEFAULT"}},
        {"kafka_broker_properties": {f"listener.name.partners.{RULES}": COMMON_NAME}},
        {"kafka_monitor_principal": "CN=*.example.test", "kafka_acls": [acl(principal="CN=*.example.test")]},
        {"kafka_users": {"shop": {"password": PASSWORD, "produce": None}}},
    ],
)
def test_accepted(secured: Any, variables: dict[str, Any]) -> None:
    assert (secured.set("all", **variables).problems(), secured.warnings()) == ([], [])


def test_brokers_with_different_users_are_named(secured: Any) -> None:
    assert secured.set("broker-3", kafka_users={}).problems() == []
    [line] = secured.warnings()
    assert line.startswith("kafka_users: differs between brokers: broker-1, broker-2 / broker-3;")


def test_a_user_that_nobody_declared(secured: Any) -> None:
    secured.set(
        "all", kafka_acls=[acl(principal="Shop")], kafka_quotas=[{"user": "shpo", "quota": {"producer_byte_rate": 1}}]
    )
    assert secured.problems() == []
    assert [line.split(": ", 1)[1].split(",")[0] for line in secured.warnings()] == [
        "kafka_acls: names Shop",
        "kafka_quotas: names shpo",
    ]


def test_a_denial_for_an_absent_user_stays() -> None:
    access = parse_access({"CN=old": {"state": "absent"}}, [acl(principal="CN=old")])
    assert plan_access(access, Seen(frozenset(), frozenset(), access.acls)).lines == []


def test_one_load_balancer_with_a_port_for_each_broker(secured: Any) -> None:
    for number in (1, 2, 3):
        external = {"port": 9097, "address": "kafka.example.test", "advertised_port": f"1900{number}"}
        secured.set(f"broker-{number}", kafka_listeners={"external": external})
    assert secured.problems() == []
    properties = build_listeners(from_plain(secured.model()), "broker-2")
    assert properties["listeners"].endswith(",EXTERNAL://:9097")
    assert properties["advertised.listeners"].endswith(",EXTERNAL://kafka.example.test:19002")


def test_a_plaintext_cluster_opens_no_further_listener(inventory: Any) -> None:
    [line] = inventory.set("all", kafka_listeners=PARTNERS).warnings()
    assert "kafka_listeners: has no effect with kafka_security: plaintext" in line


@pytest.mark.parametrize(
    ("host", "variables"),
    [
        ("all", {"kafka_users": {"shop": {"password": PASSWORD, REST: None}}}),
        ("all", {"kafka_users": {"shop": {"password": PASSWORD, REST: "more"}}}),
        ("all", {"kafka_users": {"shop": {f"password:{REST}": None}}}),
        ("all", {"kafka_users": {f"shop:{REST}": None}}),
        ("all", {"kafka_properties": {"acme.password": PASSWORD, REST: None}}),
        ("all", {"kafka_properties": {f"acme.password:{REST}": None}}),
        ("all", {"host_download_proxy": f"http://me:{REST}/x@proxy:3128"}),
        ("monitor-1", {"alertmanager_receivers": [{"name": "a", "token": PASSWORD, REST: None}]}),
    ],
)
def test_no_part_of_a_password_is_shown(secured: Any, host: str, variables: dict[str, Any]) -> None:
    checked = secured.set(host, **variables).check()
    assert checked["problems"]
    assert [part for part in (PASSWORD, REST) if part in str(checked)] == []


def test_beyond_the_limits(inventory: Any, make: Any) -> None:
    inventory.hostvars["broker-1"]["kafka_topics"] = [{"name": "{{ never_read }}"}] * 50_001
    [line] = inventory.problems()
    assert line.startswith("broker-1: kafka_topics: has 50001 entries, but at most 50000 are supported.")
    [line] = make(brokers=limits.HOSTS).problems()
    assert "have 5004 hosts, but at most 5000 are supported" in line


class Variables(dict[str, Any]):
    """Counts how often Ansible would resolve the templates."""

    resolved = 0

    def __init__(self, **raw: Any) -> None:
        super().__init__(raw)
        self._vars = raw

    def __getitem__(self, name: str) -> Any:
        Variables.resolved += 1
        return Variables.resolved


@pytest.mark.parametrize(
    ("template", "is_shared"),
    [
        ("{{ common }}", True),
        ("{{ between }}", False),
        ("{% if own %}a{% endif %}", False),
        ("{{ vars['o' ~ 'wn'] }}", False),
    ],
)
def test_a_variable_is_read_once_unless_it_depends_on_the_host(template: str, is_shared: bool) -> None:
    group, shared = {"list": [template], "common": ["a"], "between": "{{ own }}"}, SharedValues()
    hosts = [Variables(**group, own=name) for name in ("a", "b")]
    assert (shared.read("list", hosts[0]) == shared.read("list", hosts[1])) == is_shared


def warn(inventory: Any) -> str:
    """Return the warnings with the roles' real defaults."""
    return str(check_inventory(inventory.groups, inventory.hostvars)["warnings"])


@pytest.mark.parametrize(
    ("host", "variables", "expected"),
    [
        ("monitor-1", {"grafana_admin_password": None}, "missing, so Grafana cannot be set up"),
        ("monitor-1", {"grafana_version": "13.0.99"}, "Grafana cannot be installed: grafana 13.0.99: unknown version"),
        ("all", {"kafka_tls_mode": "csr"}, "has no ca.crt"),
        ("all", {"kafka_tls_mode": "files"}, "has no certificate"),
        ("all", {"kafka_tls_dir": f"{__file__}/orders"}, "cannot be written"),
    ],
)
def test_what_a_later_task_would_refuse(
    inventory: Any, tmp_path: Path, host: str, variables: Any, expected: str
) -> None:
    inventory.set("all", inventory_dir=str(tmp_path)).set("monitor-1", grafana_admin_password=PASSWORD)
    assert expected not in warn(inventory)
    assert expected in warn(inventory.set(host, **variables))


def test_a_control_node_without_pip(inventory: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.setattr(importlib.util, "find_spec", lambda _name: None)
    [line] = inventory.warnings()
    assert "the control node needs pip" in line
    assert "needs pip" in inventory.tree()["missing_programs"]["broker-1"]["blank"][0]["why"]
    inventory.set("monitor-1", kafka_exporter_implementation="builtin")
    assert "needs pip" in inventory.tree()["missing_programs"]["monitor-1"]["blank"][0]["why"]


def test_the_defaults_install_on_both_architectures_from_pinned_digests(inventory: Any) -> None:
    inventory.set("all", kafka_artifacts="https://mirror.example.test").set(
        "monitor-1", kafka_artifacts="https://mirror.example.test"
    )
    checked = check_inventory(inventory.groups, inventory.hostvars)
    assert (checked["problems"], from_plain(checked["model"]).missing_programs) == ([], {})


def test_a_ca_needs_a_folder_that_lasts(secured: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    [line] = secured.set("all", inventory_dir="None").problems()
    assert line.endswith("Set kafka_tls_dir to a folder on the control node.")
    monkeypatch.setenv("CI", "true")
    [line] = secured.set("all", inventory_dir=str(tmp_path / "job")).warnings()
    assert "belongs to this job of CI" in line
    [line] = secured.set("all", awx_job_id=7).problems()
    assert "belongs to this job of AWX" in line
    assert secured.set("all", kafka_tls_dir=str(tmp_path / "job/pki")).problems()
    assert secured.set("all", kafka_tls_dir=str(tmp_path / "pki")).problems() == []
