# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the users, ACLs and quotas that a cluster has beyond the inventory, and say how to remove them.

No run removes them unasked: it cannot tell what was deleted from the inventory from what another tool manages.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from .._base.text import shorten_changes, shorten_names
from .declared import ABSENT, ALLOW, PRESENT, Access, Acl, is_declarable
from .plan import AccessPlan, Seen, find_managed_quotas, find_service_acls

SHOWN = 6


class Leftovers(NamedTuple):
    """What stays although it is not declared. The ACLs and quotas of the users in the first two lists are not repeated."""

    passwords: list[str]
    """The users who have a password."""
    principals: list[str]
    """The users who have permissions, and log in with something other than a stored password."""
    acls: list[Acl]
    quotas: list[str]


def find_leftovers(declared: Access, seen: Seen, plan: AccessPlan, service_users: Collection[str]) -> Leftovers:
    """Return the users, ACLs and quotas that remain after the plan, except for those that the cluster itself needs."""
    passwords = seen.users - {user.name for user in declared.users} - {*service_users}
    explained = declared.principals | {f"User:{name}" for name in (*passwords, *service_users)}
    # Principals of other types belong to an authorizer from a plug-in, and cannot be declared.
    unknown = [
        acl
        for acl in seen.acls - declared.absent_acls - find_service_acls(declared, seen.acls)
        if acl.principal.startswith("User:") and acl.principal not in explained
    ]
    allowed = {acl.principal.removeprefix("User:") for acl in unknown if acl.permission == ALLOW}
    principals = set(filter(is_declarable, allowed))
    acls = [acl for acl in unknown if acl.principal.removeprefix("User:") not in principals]
    entities = seen.quotas.keys() - find_managed_quotas(declared, seen.quotas).keys()
    named = passwords | principals
    quotas = [
        ", ".join(f"{kind}: {json.dumps(name, ensure_ascii=False)}" for kind, name in entity.parts.items())
        for entity in sorted(entities)
        if entity.user not in named
    ]
    return Leftovers(sorted(passwords), sorted(principals), sorted([*acls, *plan.extra]), quotas)


def describe_leftovers(left: Leftovers, has_scram: bool) -> list[str]:
    """Return a few lines, however much is left."""
    lines = []
    if left.passwords:
        state = "can still log in with a password" if has_scram else "can log in again as soon as SCRAM is enabled"
        lines += [
            f"Not in kafka_users, but {state}: {shorten_names(left.passwords, SHOWN)}.",
            "  To lock a user out, declare it with state: absent. To keep it, declare it with keep_password: true.",
        ]
    if left.principals:
        lines += [
            "Not in kafka_users, but can still use its permissions with a certificate, a token or another login: "
            f"{shorten_changes(left.principals, SHOWN)}.",
            "  To remove the permissions, declare the user with state: absent, and with oauth: true if it has tokens.",
        ]
    if left.acls:
        lines += list_kept_acls("it is not declared", left.acls)
        lines += ["  To remove an ACL, declare it in kafka_acls with state: absent."]
    if left.quotas:
        lines += [
            f"Quotas that are not declared still apply to {shorten_changes(left.quotas, SHOWN)}.",
            f"  To remove one, add an entry such as {{{left.quotas[0]}, state: absent}} to kafka_quotas.",
        ]
    if max(len(left.passwords), len(left.principals), len(left.acls), len(left.quotas)) > SHOWN:
        lines += ["For the complete lists, run the users playbook with --check -v."]
    return lines


def list_kept_acls(why: str, acls: Sequence[Acl]) -> list[str]:
    """Return a line for each of the first ACLs, and one for the rest."""
    rest = [f"{len(acls) - SHOWN} more"] if len(acls) > SHOWN else []
    return [f"left unchanged, because {why}: {text}" for text in (*map(str, acls[:SHOWN]), *rest)]


def describe_passwords(declared: Access, seen: Seen, plain_users: Mapping[str, Collection[str]]) -> list[str]:
    """Return where passwords differ from the inventory, and no run can correct them. `plain_users` are those of a found node, by file."""
    lines = []
    kept = [user.name for user in declared.users if user.keeps_password and user.state == PRESENT]
    for mechanism, stored in seen.by_mechanism.items():
        if missing := [name for name in kept if name not in stored]:
            lines += [
                f"Declared with keep_password, but has no stored password for {mechanism}: {shorten_names(missing)}.",
                "  To let a user log in with this mechanism, declare its password instead.",
            ]
    ended = [user.name for user in declared.users if user.state == ABSENT or not user.has_password]
    for path, names in plain_users.items():
        if remaining := [name for name in ended if name in names]:
            lines += [
                f"Still has a password for PLAIN in {path}: {shorten_names(remaining)}.",
                "  To end this login, remove the user from that file on each broker, and run kraftops.kafka.site.",
            ]
    return lines
