"""ACLs in a cluster that lets everyone use a resource without ACLs."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import parse_access, parse_acl
from ansible_collections.kraftops.kafka.plugins.module_utils._access.plan import (
    Seen,
    find_uncovered,
    keep_closed,
    plan_access,
)


def acl(name, principal="other", kind="topic"):
    return parse_acl({"principal": principal, "operation": "write", kind: name})


@pytest.mark.parametrize(
    ("new", "existing", "closes"),
    [
        ("orders", acl("orders"), False),
        ("orders", acl("ord*"), False),
        ("orders-*", acl("*"), False),
        ("orders-*", acl("ord*"), False),
        ("orders", acl("orders", kind="transactional_id"), True),
        ("orders*", acl("orders"), True),
        ("ord*", acl("orders*"), True),
        ("*", acl("o*"), True),
    ],
)
def test_an_acl_closes_what_no_other_one_covers(new, existing, closes):
    assert bool(find_uncovered([acl(new, "shop")], [existing])) == closes


def test_removing_a_user_opens_nothing():
    seen = Seen(
        frozenset({"shop"}), frozenset(), frozenset({acl("alone", "shop"), acl("shared", "shop"), acl("shared")})
    )
    plan = keep_closed(plan_access(parse_access({"shop": {"state": "absent"}}, []), seen), seen)
    assert (plan.revoke, plan.last, plan.lock_out) == ((acl("shared", "shop"),), (acl("alone", "shop"),), ("shop",))


def test_no_password_is_stored_without_scram_or_for_a_token():
    declared = parse_access({"shop": {"password": "Zq8vN2xLr7Tk4w"}, "a@b": {"oauth": True}}, [])
    nothing = frozenset()
    assert [user.name for user in plan_access(declared, Seen(nothing, nothing, nothing)).create] == ["shop"]
    assert plan_access(declared, Seen(nothing, nothing, nothing, has_scram=False)).create == ()
