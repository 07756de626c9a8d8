"""What is changed, and above all what is not."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import Acl, parse_access
from ansible_collections.kraftops.kafka.plugins.module_utils._access.plan import AccessPlan, Seen, plan_access
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import QuotaEntity

SHOP = {"password": "9x8c7v6b5n4m3k2j", "produce": ["orders"]}
WRITE = Acl("User:shop", "topic", "literal", "orders", "write")
READ = Acl("User:shop", "topic", "literal", "orders", "read")
FOREIGN = Acl("User:other", "topic", "literal", "orders", "all")
EXPORTER = {"principal": "CN=monitor,O=x", "operation": "describe", "cluster": True}


def plan(users: dict[str, Any], seen: Seen, *acls: dict[str, Any], remove: bool = False) -> AccessPlan:
    return plan_access(parse_access(users, acls), seen, remove)


def test_a_new_user_and_then_nothing() -> None:
    first = plan({"shop": SHOP}, Seen(frozenset(), frozenset(), frozenset({FOREIGN})))
    assert first.lines == ["create user shop", "grant: User:shop may write topic orders"]
    assert plan({"shop": SHOP}, Seen(frozenset({"shop"}), frozenset({"shop"}), frozenset({WRITE, FOREIGN}))).lines == []


def test_a_user_with_a_certificate_has_only_permissions_and_quotas() -> None:
    users = {"CN=shop": {"produce": ["orders"], "quota": {"request_percentage": 50}}}
    first = plan(users, Seen(frozenset(), frozenset(), frozenset()))
    assert first.lines == ["grant: User:CN=shop may write topic orders", "CN=shop: request_percentage = 50"]
    seen = Seen(
        frozenset(), frozenset(), frozenset(first.grant), {QuotaEntity("CN=shop"): {"request_percentage": 50.0}}
    )
    assert plan(users, seen).lines == []


def test_another_password() -> None:
    seen = Seen(frozenset({"shop"}), frozenset(), frozenset({WRITE}))
    assert plan({"shop": SHOP}, seen).lines == ["change the password of shop"]


def test_an_undeclared_acl_stays_until_somebody_asks() -> None:
    seen = Seen(frozenset({"shop"}), frozenset({"shop"}), frozenset({WRITE, READ, FOREIGN}))
    kept, removed = plan({"shop": SHOP}, seen), plan({"shop": SHOP}, seen, remove=True)
    assert (kept.lines, kept.extra) == ([], (READ,))
    assert (removed.lines, removed.extra) == (["revoke: User:shop may read topic orders"], ())


def test_a_user_that_goes_takes_its_acls_and_quotas_along() -> None:
    seen = Seen(
        frozenset({"shop"}),
        frozenset(),
        frozenset({WRITE, FOREIGN}),
        {QuotaEntity("shop"): {"consumer_byte_rate": 5.0}},
    )
    assert plan({"shop": {"state": "absent"}}, seen).lines == [
        "shop: consumer_byte_rate = no limit",
        "revoke: User:shop may write topic orders",
        "lock out user shop",
    ]


def test_quotas() -> None:
    """Those that somebody set by hand stay unless the user has declared ones."""
    seen = Seen(
        frozenset({"shop"}), frozenset({"shop"}), frozenset({WRITE}), {QuotaEntity("shop"): {"consumer_byte_rate": 5.0}}
    )
    assert plan({"shop": SHOP}, seen).quotas == {}
    wanted = {**SHOP, "quota": {"producer_byte_rate": 7}}
    assert plan({"shop": wanted}, seen).quotas == {
        QuotaEntity("shop"): {"producer_byte_rate": 7.0, "consumer_byte_rate": None}
    }


def test_denials_come_first_and_go_last() -> None:
    deny = {"principal": "shop", "operation": "write", "topic": "orders-secret", "permission": "deny"}
    nobody = Seen(frozenset({"shop"}), frozenset({"shop"}), frozenset())
    granted = plan({"shop": SHOP}, nobody, deny, EXPORTER).grant
    assert granted[0].permission == "deny"
    seen = Seen(frozenset({"shop"}), frozenset(), frozenset(granted))
    assert plan({"shop": {"state": "absent"}}, seen).revoke[-1].permission == "deny"


def test_only_declared_quotas_of_clients_and_addresses_change() -> None:
    rate = {"producer_byte_rate": 10485761.0}
    declared: list[dict[str, Any]] = [
        {"user": "*", "quota": rate},
        {"user": "shop", "client_id": "export", "quota": rate},
        {"ip": "192.0.2.7", "state": "absent"},
    ]
    quotas = {
        QuotaEntity("shop", "export"): rate,
        QuotaEntity(client_id="by-hand"): rate,
        QuotaEntity(ip="192.0.2.7"): {"connection_creation_rate": 5.0},
    }
    assert plan_access(parse_access({}, [], declared), Seen(frozenset(), frozenset(), frozenset(), quotas)).lines == [
        "each user: producer_byte_rate = 10485761",
        "ip 192.0.2.7: connection_creation_rate = no limit",
    ]


def test_a_user_who_moves_to_a_token_or_a_certificate_loses_the_password() -> None:
    users = {"shop": {"oauth": True, "produce": ["orders"]}, "CN=web": {}, "never-had-one": {"oauth": True}}
    # The brokers accept SCRAM until they restart, even if the inventory no longer has it.
    for has_scram in (True, False):
        seen = Seen(frozenset({"shop", "CN=web", "other"}), frozenset(), frozenset({WRITE}), has_scram=has_scram)
        assert plan(users, seen).lines == [
            "disable the password of shop, who logs in with a token",
            "disable the password of CN=web, who logs in with a certificate",
        ]
        assert plan(users, seen).disabled == ("shop", "CN=web")
    assert plan(users, Seen(frozenset({"other"}), frozenset(), frozenset({WRITE}))).lines == []
