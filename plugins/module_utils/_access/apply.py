# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the users of a cluster as a plan needs them, and apply the plan."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import astuple

from .._admin.access import AccessNode, AclEntry
from .._admin.login import try_login
from .._admin.node import AT_ONCE
from .._base.endpoint import Endpoint
from .declared import PRESENT, Access, Acl, User
from .plan import AccessPlan, Seen


def read_access(node: AccessNode, declared: Access, clients: Sequence[Endpoint]) -> Seen:
    """Return users, ACLs and quotas; passwords are tried on the first of `clients`."""
    users = node.scram_users()
    known = [user for user in declared.users if user.state == PRESENT and user.name in users]
    return Seen(frozenset(users), _find_logins(known, clients), frozenset(map(_read_acl, node.acls())), node.quotas())


def _find_logins(users: Iterable[User], clients: Sequence[Endpoint]) -> frozenset[str]:
    """Return the users whose declared password is valid."""
    listed = list(users)
    with ThreadPoolExecutor(max(min(len(listed), AT_ONCE), 1)) as pool:
        valid = pool.map(lambda user: try_login(clients[0], user.name, user.password), listed)
        return frozenset(user.name for user, is_valid in zip(listed, valid) if is_valid)


def _read_acl(entry: AclEntry) -> Acl:
    return Acl(**entry._asdict())


def _write_acl(acl: Acl) -> AclEntry:
    return AclEntry(*astuple(acl))


def apply_access(node: AccessNode, plan: AccessPlan) -> None:
    """Apply the plan: grant first, then revoke."""
    node.set_passwords({user.name: user.password for user in (*plan.create, *plan.change)})
    node.create_acls(map(_write_acl, plan.grant))
    node.set_quotas(plan.quotas)
    node.delete_acls(map(_write_acl, plan.revoke))
    node.lock_out(plan.lock_out)
