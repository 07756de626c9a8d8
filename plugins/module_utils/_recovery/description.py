# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe a cluster in files that people can read: as variables of the inventory, to make the same again, and everything else."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional, TypedDict

from .._admin.access import AclEntry, QuotaEntity
from .._admin.topics import Partition
from .._base import canary
from .._base.untag import JINJA

HEAD = """\
---
# Topics, users, ACLs and quotas of cluster {name} as variables of an inventory. To create them elsewhere, add this file to the variables
# of the group kafka, set the passwords, which Kafka does not reveal, and run kraftops.kafka.topics and kraftops.kafka.users.
"""
OTHER_ACLS = "# kafka_acls cannot express the following ACLs. Create them with kafka-acls.\n"
CLUSTER = "cluster"
USER = "User:"
PREFIXED = "prefixed"


class DeclaredTopic(TypedDict, total=False):
    """A topic in kafka_topics."""

    name: str
    partitions: int
    replication_factor: int
    config: dict[str, Optional[str]]


class DeclaredUser(TypedDict, total=False):
    """A user in kafka_users."""

    password: str
    quota: dict[str, float]


class Access(NamedTuple):
    """Who may do what; empty without an authorizer."""

    users: Iterable[str] = ()
    acls: Iterable[AclEntry] = ()
    quotas: Mapping[QuotaEntity, Mapping[str, float]] = {}


def format_inventory(
    name: str, partitions: Iterable[Partition], configs: Mapping[str, Mapping[str, Optional[str]]], access: Access
) -> str:
    """Return kafka_topics, kafka_users, kafka_acls and kafka_quotas, one item a line. JSON is valid YAML.

    The canary's user and ACLs are left out: kafka_canary_enabled makes them again.
    """
    topics = "".join(f"  - {_write_text(topic)}\n" for topic in list_topics(partitions, configs))
    users = "".join(
        f"  {_write_text(user)}: {json.dumps(describe_user(user, access.quotas.get(QuotaEntity(user), {})))}\n"
        for user in sorted(access.users)
        if user != canary.USER
    )
    entries = [acl for acl in sorted(access.acls) if acl.name != canary.TOPIC]
    acls = "".join(f"  - {_write_text(describe_acl(acl))}\n" for acl in entries if _is_declarable(acl))
    comments = "".join(f"# {json.dumps(acl._asdict())}\n" for acl in entries if not _is_declarable(acl))
    others = sorted(access.quotas.keys() - {QuotaEntity(user) for user in access.users})
    quotas = "".join(f"  - {_write_text({**entity.parts, 'quota': access.quotas[entity]})}\n" for entity in others)
    parts = [
        ("kafka_topics", topics, "[]"),
        ("kafka_users", users, "{}"),
        ("kafka_acls", acls, "[]"),
        ("kafka_quotas", quotas, "[]"),
    ]
    variables = "".join(f"{key}:\n{text}" if text else f"{key}: {none}\n" for key, text, none in parts)
    return HEAD.format(name=name) + variables + (OTHER_ACLS + comments if comments else "")


def _is_declarable(acl: AclEntry) -> bool:
    """Return whether kafka_acls can express an ACL. There, every principal is a user, and a final * makes a name a prefix."""
    looks_like_prefix = acl.pattern != PREFIXED and acl.name != "*" and acl.name.endswith("*")
    return acl.principal.startswith(USER) and not looks_like_prefix


def _write_text(value: Any) -> str:
    """Return a value as JSON, with a tag on each text that Ansible would take for a template."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{json.dumps(key)}: {_write_text(item)}" for key, item in value.items()) + "}"
    return ("!unsafe " if isinstance(value, str) and JINJA.search(value) else "") + json.dumps(value)


def list_topics(
    partitions: Iterable[Partition], configs: Mapping[str, Mapping[str, Optional[str]]]
) -> list[DeclaredTopic]:
    """Return the topics as kafka_topics has them, without those that Kafka creates for itself."""
    by_topic: dict[str, list[Partition]] = {}
    for partition in partitions:
        by_topic.setdefault(partition.topic, []).append(partition)
    topics = []
    for name in sorted(by_topic):
        if name.startswith("__"):
            continue
        topic: DeclaredTopic = {
            "name": name,
            "partitions": len(by_topic[name]),
            "replication_factor": len(by_topic[name][0].replicas),
        }
        if configs.get(name):
            topic["config"] = dict(sorted(configs[name].items()))
        topics.append(topic)
    return topics


def describe_user(name: str, quotas: Mapping[str, float]) -> DeclaredUser:
    """Return a user as kafka_users has it, with a variable in place of the password."""
    variable = f"vault_{re.sub(r'[^a-z0-9]', '_', name.lower())}_password"
    user: DeclaredUser = {"password": f"{{{{ {variable} }}}}"}
    if quotas:
        user["quota"] = dict(quotas)
    return user


def describe_acl(acl: AclEntry) -> dict[str, Any]:
    """Return an ACL as kafka_acls has it."""
    what = True if acl.resource == CLUSTER else f"{acl.name}*" if acl.pattern == PREFIXED else acl.name
    found = {"principal": acl.principal.removeprefix(USER), "operation": acl.operation, acl.resource: what}
    rest = {"permission": (acl.permission, "allow"), "host": (acl.host, "*")}
    return {**found, **{key: value for key, (value, usual) in rest.items() if value != usual}}


def list_assignments(partitions: Iterable[Partition]) -> dict[str, list[int]]:
    """Return the replicas of each partition, the preferred leader first."""
    return {partition.name: list(partition.replicas) for partition in sorted(partitions)}
