# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan the changes that make the users of a cluster match the inventory.

Users and ACLs of principals that the inventory does not name are never changed. An undeclared ACL of a declared principal is reported, and
removed only if the operator asks for it, because a client may depend on it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional

from .._admin.access import QuotaEntity
from .._base.grouping import EXAMPLES, SEE_ALL, group_many
from .._base.text import shorten_changes, shorten_names
from .declared import ABSENT, CLUSTER, DENY, PREFIXED, PRESENT, Access, Acl, User

Quotas = Mapping[str, float]
# switch_over marks each of its denials for User:* with a twin for such a principal.
SWITCH_OVER = "User:kraftops-switch-over-"


@dataclass(frozen=True)
class Seen:
    """Users as the cluster has them. `logins` are the declared users who can log in with their declared password."""

    users: frozenset[str]
    logins: frozenset[str]
    acls: frozenset[Acl]
    quotas: Mapping[QuotaEntity, Quotas] = field(default_factory=dict)
    has_scram: bool = True
    """Whether a listener accepts SCRAM. Only then does the cluster store passwords."""
    by_mechanism: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """For each SCRAM mechanism of the listeners, the users who have a password for it."""
    why_untried: str = ""
    """Why the passwords could not be tried; `logins` is then empty."""


class AccessChange(NamedTuple):
    """How a change is shown, alone and among many."""

    line: str
    kind: str = ""
    """The heading for many such changes, with {} for their number."""
    example: str = ""
    rank: float = 0
    """The lowest ranks become the examples."""


@dataclass(frozen=True)
class AccessPlan:
    """The changes, in the order in which they are applied."""

    create: tuple[User, ...] = ()
    change: tuple[User, ...] = ()
    grant: tuple[Acl, ...] = ()
    quotas: Mapping[QuotaEntity, Mapping[str, Optional[float]]] = field(default_factory=dict)
    """New values by entity; none for a quota to remove."""
    revoke: tuple[Acl, ...] = ()
    lock_out: tuple[str, ...] = ()
    moved: tuple[User, ...] = ()
    """The users who log in with a token or a certificate, and still have a password."""
    extra: tuple[Acl, ...] = ()
    """The undeclared ACLs of declared users that the plan leaves in place."""
    last: tuple[Acl, ...] = ()
    """The ACLs that are not revoked, because their resources would then be open to everyone."""
    why_untried: str = ""
    """Why it is unknown whether the passwords in `change` differ."""

    @property
    def disabled(self) -> tuple[str, ...]:
        """The users whose stored passwords stop working."""
        return (*self.lock_out, *(user.name for user in self.moved))

    @property
    def lines(self) -> list[str]:
        """The changes as readable lines."""
        return [change.line for change in self._list_changes()]

    @property
    def summary(self) -> list[str]:
        """The same with one line for many changes of one kind."""
        changes = list(self._list_changes())
        lines = [_describe_group(group) for group in group_many(changes, lambda change: change.kind)]
        return [*lines, SEE_ALL] if len(lines) < len(changes) else lines

    def _list_changes(self) -> Iterator[AccessChange]:
        for user in self.create:
            yield AccessChange(f"create user {user.name}", "create {} users", user.name)
        if self.change and self.why_untried:
            names = shorten_names(user.name for user in self.change)
            yield AccessChange(
                f"set the declared password of {names}, because it cannot be tried yet: {self.why_untried}"
            )
        else:
            for user in self.change:
                yield AccessChange(f"change the password of {user.name}", "change the passwords of {} users", user.name)
        yield from (_describe_acl("grant", acl) for acl in self.grant)
        for entity, quotas in self.quotas.items():
            yield from (_describe_quota(entity, key, value) for key, value in quotas.items())
        yield from (_describe_acl("revoke", acl) for acl in self.revoke)
        for name in self.lock_out:
            yield AccessChange(f"lock out user {name}", "lock out {} users", name)
        for user in self.moved:
            why = f"{user.name}, who logs in with a {'token' if user.has_token else 'certificate'}"
            yield AccessChange(f"disable the password of {why}", "disable the passwords of {} users", why)


def _describe_acl(verb: str, acl: Acl) -> AccessChange:
    """Describe a grant or a revocation. The ACLs that reach furthest rank first."""
    everything = (acl.principal == "User:*", acl.name == "*" or acl.resource == CLUSTER, acl.operation == "all")
    reach = 0 if acl.operation.startswith("describe") else 1 + (acl.pattern == PREFIXED) + 2 * sum(everything)
    noun = "deny rules" if acl.permission == DENY else "permissions"
    return AccessChange(f"{verb}: {acl}", f"{verb} {{}} {noun}", str(acl), -reach)


def _describe_quota(entity: QuotaEntity, key: str, value: Optional[float]) -> AccessChange:
    """Describe a new value of a quota. The lowest limits rank first."""
    if value is None:
        return AccessChange(f"{entity}: {key} = no limit", f"remove {{}} quotas of {key}", str(entity))
    return AccessChange(
        f"{entity}: {key} = {value:.15g}", f"set {{}} quotas of {key}", f"{entity} = {value:.15g}", value
    )


def _describe_group(changes: list[AccessChange]) -> str:
    if len(changes) == 1:
        return changes[0].line
    examples = [change.example for change in sorted(changes, key=lambda change: change.rank)]
    return f"{changes[0].kind.format(len(changes))}: {shorten_changes(examples, EXAMPLES)}"


def plan_access(declared: Access, seen: Seen, remove_acls: bool = False) -> AccessPlan:
    """Compare the declared users with the existing ones."""
    present = [user for user in declared.users if user.state == PRESENT and user.has_password]
    present = [user for user in present if not user.keeps_password] if seen.has_scram else []
    without_password = [user for user in declared.users if user.state == PRESENT and not user.has_password]
    gone = [user.name for user in declared.users if user.state == ABSENT]
    locked_out, principals = {f"User:{name}" for name in gone}, declared.principals
    # A declared denial stays: it overrides wildcard grants for this certificate.
    of_gone = {acl for acl in seen.acls - declared.acls if acl.principal in locked_out}
    unwanted = of_gone | (seen.acls & declared.absent_acls)
    extra = {acl for acl in seen.acls - declared.acls if acl.principal in principals} - unwanted
    extra -= find_service_acls(declared, seen.acls)
    revoked = unwanted | (extra if remove_acls else set())
    return AccessPlan(
        create=tuple(user for user in present if user.name not in seen.users),
        change=tuple(user for user in present if user.name in seen.users and user.name not in seen.logins),
        # Denials first, so that a new permission never applies without its exceptions.
        grant=tuple(sorted(declared.acls - seen.acls, key=lambda acl: (acl.permission != DENY, acl))),
        quotas=_plan_quotas(declared, seen.quotas),
        # Permissions first, for the same reason.
        revoke=tuple(sorted(revoked, key=lambda acl: (acl.permission == DENY, acl))),
        lock_out=tuple(name for name in gone if name in seen.users),
        moved=tuple(user for user in without_password if user.name in seen.users),
        extra=() if remove_acls else tuple(sorted(extra)),
        why_untried=seen.why_untried,
    )


def find_service_acls(declared: Access, acls: Collection[Acl]) -> set[Acl]:
    """Return the ACLs that something else manages, including the denials of a switch-over, which outlast their mirror."""
    twins = {acl for acl in acls if acl.permission == DENY and acl.principal.startswith(SWITCH_OVER)}
    return {*declared.service_acls, *twins, *(replace(acl, principal="User:*") for acl in twins)}


def find_managed_quotas(declared: Access, seen: Iterable[QuotaEntity]) -> dict[QuotaEntity, Quotas]:
    """Return the quotas that the inventory decides, by entity. A user without declared quotas keeps those set by hand."""
    gone = {user.name for user in declared.users if user.state == ABSENT}
    of_users = {QuotaEntity(user.name): user.quotas for user in declared.users if user.quotas and user.name not in gone}
    return {**of_users, **{entity: {} for entity in sorted(seen) if entity.user in gone}, **declared.quotas}


def _plan_quotas(declared: Access, seen: Mapping[QuotaEntity, Quotas]) -> dict[QuotaEntity, dict[str, Optional[float]]]:
    """Return the quotas that differ, by entity."""
    found = {}
    for entity, wanted in find_managed_quotas(declared, seen).items():
        before = seen.get(entity, {})
        changes = {key: wanted.get(key) for key in (*wanted, *sorted(before)) if before.get(key) != wanted.get(key)}
        if changes:
            found[entity] = changes
    return found


def find_uncovered(acls: Iterable[Acl], others: Collection[Acl]) -> list[Acl]:
    """Return the ACLs that apply to a resource that none of the others applies to.

    With allow.everyone.if.no.acl.found, the first ACL on a resource closes it to everyone else, and removing the last one opens it.
    """
    return [acl for acl in acls if not any(_covers(other, acl) for other in others)]


def keep_closed(plan: AccessPlan, seen: Seen) -> AccessPlan:
    """Return a plan that does not revoke the last ACL of any resource."""
    last = find_uncovered(plan.revoke, {*seen.acls, *plan.grant} - {*plan.revoke})
    return replace(plan, revoke=tuple(acl for acl in plan.revoke if acl not in last), last=tuple(last))


def _covers(wide: Acl, acl: Acl) -> bool:
    if wide.resource != acl.resource:
        return False
    if wide.pattern == PREFIXED:
        return acl.name.startswith(wide.name)
    return wide.name == "*" or (acl.pattern, acl.name) == (wide.pattern, wide.name)
