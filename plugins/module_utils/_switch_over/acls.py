# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which ACLs deny writes on a source, and which permissions its users lack on the target.

Each denial of a switch-over has a twin for an `owner`, a principal that never logs in. Any later run can thus tell it from other denials.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Optional

from .._admin.access import AclEntry
from .._connect.mirror_config import RunningMirror, matches_pattern

EVERYONE = "User:*"


def plan_fence(mirror: RunningMirror, topics: Iterable[str], present: Optional[Collection[str]]) -> list[str]:
    """Return the names and prefixes to deny. A prefix covers later topics too, but must spare all `present` that are not mirrored."""
    prefixes, others = [], [topic for topic in present or () if not mirror.matches_topic(topic)]
    for pattern in mirror.topics if present is not None else ():
        if (
            pattern[0].isalnum()
            and pattern.endswith("*")
            and not any(matches_pattern(pattern, topic) for topic in others)
        ):
            prefixes.append(pattern)
    names = {*topics, *(pattern for pattern in mirror.topics if not pattern.endswith("*"))}
    return prefixes + sorted(name for name in names if not any(matches_pattern(prefix, name) for prefix in prefixes))


def plan_denial(acls: Collection[AclEntry], topics: Iterable[str], owner: str) -> list[AclEntry]:
    """Return the ACLs to create. The twins come first, so that a killed run leaves no denial without one."""
    denials = []
    for topic in topics:
        pattern = "prefixed" if topic.endswith("*") else "literal"
        denials.append(AclEntry(EVERYONE, "topic", pattern, topic.removesuffix("*"), "write", "deny", "*"))
    missing = [acl for acl in denials if acl not in acls]
    return [*(acl._replace(principal=owner) for acl in missing), *missing]


def plan_lifting(acls: Collection[AclEntry], owner: str) -> list[AclEntry]:
    """Return the ACLs to delete, with the twins last."""
    twins = sorted(acl for acl in acls if acl.principal == owner and acl.permission == "deny")
    return [*(acl._replace(principal=EVERYONE) for acl in twins), *twins]


def compare_users(
    source: Collection[AclEntry], target: Collection[AclEntry], resource: str, names: Mapping[str, str]
) -> list[str]:
    """Return who may use a topic or group only on the source. `names` maps the source's names to the target's."""
    lacking = []
    for name, copy in names.items():
        granted = _find_grants(target, resource, copy)
        for principal, operation in sorted(_find_grants(source, resource, name) - granted):
            if (EVERYONE, operation) not in granted and not principal.startswith("User:kraftops-"):
                lacking.append(f"{principal} may not {operation} {resource} {copy}")
    return lacking


def _find_grants(acls: Iterable[AclEntry], resource: str, name: str) -> set[tuple[str, str]]:
    grants, operations = set(), ("read", "write") if resource == "topic" else ("read",)
    for acl in acls:
        matches = name.startswith(acl.name) if acl.pattern == "prefixed" else acl.name in (name, "*")
        if matches and (acl.resource, acl.permission) == (resource, "allow"):
            grants |= {(acl.principal, operation) for operation in operations if acl.operation in (operation, "all")}
    return grants
