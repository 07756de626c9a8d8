"""Users and ACLs: what shorthands mean, and what is refused because Kafka would accept it without a word."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import (
    Acl,
    User,
    find_problems,
    parse_access,
)

PASSWORD = "9x8c7v6b5n4m3k2j"
GENERATE = (
    "Generate one with `openssl rand -base64 24`, and store it in an encrypted file; "
    "or, if the user exists and its password must stay, use keep_password: true instead"
)


def test_shorthands() -> None:
    shop = {
        "password": PASSWORD,
        "produce": ["orders", "log-*"],
        "consume": {"topics": ["*"], "groups": ["shop-*"]},
        "transactional": ["shop-*"],
        "quota": {"producer_byte_rate": 1000},
    }
    acls: list[dict[str, Any]] = [
        {"principal": "shop", "operation": "describe", "cluster": True},
        {"principal": "User:*", "operation": "all", "topic": "secret", "permission": "deny", "host": "10.0.0.1"},
    ]
    users = {"shop": shop, "old": {"state": "absent", "produce": ["orders"]}}
    assert find_problems(users, acls) == []
    access = parse_access(users, acls)
    assert access.users == (User("shop", PASSWORD, quotas={"producer_byte_rate": 1000.0}), User("old", state="absent"))
    assert sorted(map(str, access.acls)) == [
        "User:* may not all topic secret from 10.0.0.1",
        "User:shop may describe cluster",
        "User:shop may read group shop-*",
        "User:shop may read topic *",
        "User:shop may write topic log-*",
        "User:shop may write topic orders",
        "User:shop may write transactional id shop-*",
    ]
    assert Acl("User:shop", "topic", "literal", "*", "read") in access.acls
    assert PASSWORD not in repr(access)


def test_the_subject_of_a_certificate_needs_no_password() -> None:
    name = r"CN=Shop 1,OU=Sales\, North,O=Example"
    users = {name: {"produce": ["orders"]}}
    assert find_problems(users, []) == []
    assert [str(acl) for acl in parse_access(users, []).acls] == [f"User:{name} may write topic orders"]


SPELLING = (
    "not a certificate subject in the format that Kafka uses. Use the output of this command: "
    "openssl x509 -noout -subject -nameopt RFC2253,oid,dump_all -in client.crt"
)
REFUSED: list[tuple[Any, str]] = [
    (
        {"a b": {"password": PASSWORD}},
        "a b: not a valid user name. Use 1 to 64 letters, digits, `.`, `_` and `-`, or the subject of a certificate",
    ),
    (
        {"a,b": {"password": PASSWORD}},
        "a,b: not a valid user name. Use 1 to 64 letters, digits, `.`, `_` and `-`, or the subject of a certificate",
    ),
    (
        {"shop": None},
        "shop: must be a mapping. Set at least the user's password or, for a certificate subject, the permissions",
    ),
    ({"shop": {}}, f"shop: has no password. {GENERATE}"),
    ({"shop": {"password": ""}}, f"shop: has no password. {GENERATE}"),
    ({"shop": {"password": 123456789012}}, "shop: its password is not text, and YAML may have changed it. Quote it"),
    ({"shop": {"password": "short"}}, f"shop: its password has fewer than 12 characters. {GENERATE}"),
    (
        {"a-long-user-name": {"password": "A-Long-User-Name"}},
        f"a-long-user-name: its password is easy to guess. {GENERATE}",
    ),
    ({"shop": {"password": "admin-secret"}}, f"shop: its password is easy to guess. {GENERATE}"),
    (
        {"shop": {"password": "correct horse battery"}},
        f"shop: its password has a space or a character that some clients encode differently. {GENERATE}",
    ),
    (
        {"shop": {"password": PASSWORD, "produces": []}},
        "shop: unknown key produces. Use password, keep_password, oauth, state, produce, consume, transactional, quota",
    ),
    (
        {"shop": {"password": PASSWORD, "produce": "orders"}},
        "shop: produce must be a list of names. Use [orders] or, for all that start with orders-, [orders-*]",
    ),
    (
        {"shop": {"password": PASSWORD, "produce": ["o*s"]}},
        "shop: produce: o*s has a * that is not at its end. Kafka supports only prefixes, such as orders-*",
    ),
    (
        {"shop": {"password": PASSWORD, "consume": {"topics": ["a"]}}},
        "shop: consume needs both topics and groups, because consumers join a group. Add what is missing",
    ),
    (
        {"shop": {"password": PASSWORD, "quota": {"producer_byte_rate": 0}}},
        "shop: quota producer_byte_rate must be a number above 0. Correct or remove it",
    ),
    ({"shop": {"state": "gone", "password": PASSWORD}}, "shop: invalid state. Use present or absent"),
    *(
        ({name: {"produce": ["orders"]}}, f"{name}: {SPELLING}")
        for name in ("CN=shop, O=Example", "/O=Example/CN=shop", "CN=")
    ),
    (
        {"CN=shop": {"password": PASSWORD}},
        "CN=shop: has a certificate, so its password would have no effect. Remove the password",
    ),
    ([], "kafka_users: must be a mapping. Use user names as keys"),
]


@pytest.mark.parametrize(("users", "problem"), REFUSED)
def test_a_user_is_refused(users: Any, problem: str) -> None:
    assert find_problems(users, []) == [problem]


HOST = "host {} must be one IP address or *. Kafka compares it with the client's address, not with a name or network"
WRONG_ACLS: list[tuple[dict[str, Any], str]] = [
    ({"operation": "read"}, "needs exactly one resource. Use one of topic, group, cluster, transactional_id"),
    (
        {"operation": "read", "topic": "a", "group": "a"},
        "needs exactly one resource. Use one of topic, group, cluster, transactional_id",
    ),
    (
        {"operation": "idempotent_write", "topic": "a"},
        "a topic has no operation idempotent_write. Use one of all, read, write, create, describe, delete, alter, describe_configs, "
        "alter_configs",
    ),
    ({"operation": "read", "topic": "a", "host": "client.example"}, HOST.format("client.example")),
    ({"operation": "read", "topic": "a", "host": "10.0.0.0/8"}, HOST.format("10.0.0.0/8")),
    ({"operation": "read", "topic": "a", "permission": "grant"}, "invalid permission. Use allow or deny"),
    (
        {"operation": "read", "topic": "a", "principal": "bob*"},
        "needs a principal other than bob*: one user, or * for all. Kafka has no patterns for users",
    ),
]


@pytest.mark.parametrize(("acl", "problem"), WRONG_ACLS)
def test_an_acl_is_refused(acl: dict[str, Any], problem: str) -> None:
    assert find_problems({}, [{"principal": "shop", **acl}]) == [f"kafka_acls[1]: {problem}"]


def test_all_problems_at_once() -> None:
    users = {"a b": {"password": "short", "produce": "x"}, "shop": {}}
    assert len(find_problems(users, [{}, 1])) == 6
