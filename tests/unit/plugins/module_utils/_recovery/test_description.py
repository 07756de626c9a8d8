"""A cluster as variables of an inventory: what they say is what the collection would make of them."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import find_problems, parse_access
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AclEntry, QuotaEntity
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.description import (
    Access,
    format_inventory,
    list_assignments,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import Declared, parse_topics
from tests.unit.plugins.module_utils.views import partition

NOBODY = Access()
ACLS = [
    AclEntry("User:shop", "topic", "prefixed", "orders-", "write", "allow", "*"),
    AclEntry("User:shop", "cluster", "literal", "kafka-cluster", "describe", "deny", "10.0.0.1"),
    AclEntry("User:*", "group", "literal", "*", "read", "allow", "*"),
]


def describe(*partitions: Any, access: Access = NOBODY) -> dict[str, Any]:
    """Return the variables."""
    text = format_inventory("orders", partitions, {"orders": {"retention.ms": "1000"}}, access)
    found: dict[str, Any] = yaml.safe_load(text)
    return found


def test_topics_are_declared_as_they_are() -> None:
    topics = describe(partition("11"), partition("11", "__consumer_offsets"), partition("11", "a", replicas="11,12"))
    assert parse_topics(topics["kafka_topics"]) == [
        Declared("a", partitions=1, factor=2),
        Declared("orders", partitions=1, factor=3, configs={"retention.ms": "1000"}),
    ]


def test_acls_and_quotas_are_declared_as_they_are_but_passwords_are_not_known() -> None:
    access = Access({"shop-1"}, ACLS, {QuotaEntity("shop-1"): {"producer_byte_rate": 1000.0}})
    found = describe(access=access)
    assert found["kafka_users"]["shop-1"]["password"] == "{{ vault_shop_1_password }}"
    found["kafka_users"]["shop-1"]["password"] = "a-password-of-its-own"
    assert find_problems(found["kafka_users"], found["kafka_acls"]) == []
    parsed = parse_access(found["kafka_users"], found["kafka_acls"])
    assert {tuple(vars(acl).values()) for acl in parsed.acls} == {tuple(acl) for acl in ACLS}
    assert parsed.users[0].quotas == {"producer_byte_rate": 1000.0}


def test_quotas_of_all_others_than_users_with_passwords_are_declared_too() -> None:
    quotas = {QuotaEntity(*parts): {"request_percentage": 5.0} for parts in (("*",), ("CN=partner",), ("", "export"))}
    found = describe(access=Access(quotas=quotas))["kafka_quotas"]
    assert find_problems({}, [], found) == []
    assert parse_access({}, [], found).quotas == quotas


def test_an_empty_cluster_has_empty_variables() -> None:
    assert describe() == {"kafka_topics": [], "kafka_users": {}, "kafka_acls": [], "kafka_quotas": []}


def test_what_belongs_to_the_canary_is_not_declared() -> None:
    """An inventory that declares its user is refused."""
    own = AclEntry("User:kraftops-canary", "topic", "literal", "__kraftops_canary", "write", "allow", "*")
    assert describe(access=Access(["kraftops-canary"], [own])) == describe()


def test_the_replicas_of_each_partition_are_listed() -> None:
    assert list_assignments([partition("11", replicas="13,11")]) == {"orders-3": [13, 11]}


def test_a_name_with_braces_is_no_template() -> None:
    acl = ACLS[2]._replace(name="{{ x }}")
    assert '"group": !unsafe "{{ x }}"' in format_inventory("orders", [], {}, Access(acls=[acl]))


@pytest.mark.parametrize(
    ("principal", "name"), [("User:shop", "orders*"), ("User:shop", "two\nlines*"), ("Group:admins", "orders")]
)
def test_an_acl_that_would_mean_something_else_is_kept_as_a_comment(principal, name):
    acl = AclEntry(principal, "group", "literal", name, "read", "allow", "*")
    text = format_inventory("orders", [], {}, Access(acls=[acl]))
    assert yaml.safe_load(text)["kafka_acls"] == []
    assert yaml.safe_load(text.splitlines()[-1].removeprefix("#")) == acl._asdict()
