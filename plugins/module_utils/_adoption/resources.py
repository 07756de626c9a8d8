# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Declare the topics, users, ACLs and quotas that a cluster has, so that applying the declarations changes nothing.

What the inventory would reject, or would read as something else, is left out and named. Runs leave such things unchanged.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypedDict

from .._access.declared import ALLOW, DENY, Access, Acl
from .._admin.access import DEFAULT, AclEntry, QuotaEntity
from .._base.internal_topics import INTERNAL_TOPICS
from .._base.text import count_things, shorten_names
from .._config.property_types import whole_number
from .._inventory.components import KAFKA
from .._inventory.security_principals import find_renamed
from .._inventory.security_users import ACLS, QUOTAS, USERS, Declaration
from .._model.model import Cluster, Model, Node
from .._recovery.description import describe_acl
from .._results.installations import RecordedTopic
from .._topics.declared import MIN_ISR, parse_topics, unknown_problems, value_problems
from .found_node import FoundNode
from .sorted_properties import Value, simplify_value

TOPICS = "kafka_topics"
FILES = {"kafka_topics.yml": (TOPICS,), "kafka_users.yml": (USERS, ACLS, QUOTAS)}
NOUNS = {TOPICS: "topic", USERS: "user", ACLS: "ACL", QUOTAS: "quota"}


class DeclaredTopic(TypedDict, total=False):
    """An entry of kafka_topics."""

    name: str
    partitions: int
    replication_factor: int
    config: dict[str, Value]


@dataclass
class Export:
    """The declarations of one cluster."""

    cluster: Cluster
    brokers: Sequence[Node]
    variables: dict[str, Any] = field(default_factory=dict)
    left_out: dict[str, list[str]] = field(default_factory=dict)
    """What is not declared, by the reason."""

    @property
    def files(self) -> dict[str, Any]:
        """The data of each file. They are beside hosts.yml, so that a thousand topics do not bury the settings in group_vars."""
        files = {}
        for path, names in FILES.items():
            if variables := {name: self.variables[name] for name in names if name in self.variables}:
                files[path] = {KAFKA: {"vars": variables}}
        return files

    def describe_files(self) -> Iterator[str]:
        """Yield what each file declares."""
        for path, data in self.files.items():
            counts = (count_things(len(items), NOUNS[name]) for name, items in data[KAFKA]["vars"].items())
            yield f"{path}: {', '.join(counts)}"

    def describe_left_out(self) -> Iterator[str]:
        """Yield one line for each reason."""
        return (f"{why}: {shorten_names(names, limit=20)}" for why, names in self.left_out.items())

    def leave_out(self, what: str, why: str) -> None:
        """Record something that is not declared."""
        self.left_out.setdefault(why, []).append(what)


def export_resources(nodes: Sequence[FoundNode], model: Model) -> Export:
    """Return the declarations, from the controller whose metadata log reaches furthest."""
    [cluster] = model.clusters.values()
    export = Export(cluster, model.brokers_of(cluster.name))
    copies = {node.host: node.process["resources"] for node in nodes if "resources" in node.process}
    readable = [copy for copy in copies.values() if "error" not in copy]
    if not readable:
        for host, copy in copies.items():
            export.leave_out(f"{host} ({copy['error']})", "everything, because no metadata log could be read")
        return export
    newest = max(readable, key=lambda copy: copy["end"])
    for topic in (topic for topic in newest["topics"] if topic["name"] not in INTERNAL_TOPICS):
        _add_topic(export, topic)
    for user in newest["users"]:
        _add_user(export, user)
    acls = {AclEntry(*acl) for acl in newest["acls"]}
    for acl in sorted(acls):
        if acl.permission == ALLOW and acl._replace(permission=DENY) in acls:
            export.leave_out(str(Acl(*acl)), "ACLs that a denial cancels")
        else:
            _add_acl(export, acl)
    for quota in newest["quotas"]:
        _add_quota(export, quota["entity"], quota["quota"])
    return export


def _add_topic(export: Export, topic: RecordedTopic) -> None:
    name, factor = topic["name"], topic["replication_factor"] or 0
    entry: DeclaredTopic = {"name": name, "partitions": topic["partitions"]}
    if 0 < factor <= len(export.brokers):
        entry["replication_factor"] = factor
    else:
        export.leave_out(name, "replication factors that are uneven, changing, or above the number of brokers")
    for key, value in topic["config"].items():
        alone = parse_topics([{"name": name, "config": {key: value}}])
        if key.endswith(".throttled.replicas"):
            export.leave_out(name, f"{key}, which belongs to a move of partitions")
        elif key == MIN_ISR and (whole_number(value) or 0) >= max(factor, 2):
            export.leave_out(name, f"{key}, where it may leave no replica to spare")
        elif value_problems(alone) or unknown_problems(alone, export.cluster.version):
            export.leave_out(name, f"{key}, where Kafka {export.cluster.version} would not accept it")
        else:
            entry.setdefault("config", {})[key] = simplify_value(value)
    export.variables.setdefault(TOPICS, []).append(entry)


def _read_back(export: Export, variable: str, value: Any) -> Access:
    """Return what the inventory would make of one declaration; nothing if it would reject it."""
    nothing = Access((), frozenset())
    if not export.cluster.is_found:
        return nothing
    declaration = Declaration(export.cluster, {variable: value})
    is_renamed = any(find_renamed(export.cluster, broker, declaration.subjects) for broker in export.brokers)
    return nothing if declaration.problems or is_renamed else declaration.access or nothing


def _reject(export: Export, variable: str, what: str) -> None:
    why = (
        "cannot express, or rejects as ineffective" if export.cluster.is_found else "cannot have in a plaintext cluster"
    )
    export.leave_out(what, f"{NOUNS[variable]}s that {variable} {why}")


def _add_user(export: Export, name: str) -> None:
    entry = {name: {"keep_password": True}}
    if [user.name for user in _read_back(export, USERS, entry).users] == [name]:
        export.variables.setdefault(USERS, {}).update(entry)
    else:
        _reject(export, USERS, name)


def _add_acl(export: Export, acl: AclEntry) -> None:
    entry = describe_acl(acl)
    if _read_back(export, ACLS, [entry]).acls == {Acl(*acl)}:
        export.variables.setdefault(ACLS, []).append(entry)
    else:
        _reject(export, ACLS, str(Acl(*acl)))


def _add_quota(export: Export, parts: Mapping[str, str | None], limits: Mapping[str, float]) -> None:
    names = {kind: DEFAULT if name is None else name for kind, name in parts.items()}
    entity = QuotaEntity(**names)
    entry = {**names, "quota": {key: int(value) if value % 1 == 0 else value for key, value in sorted(limits.items())}}
    if DEFAULT in parts.values() or _read_back(export, QUOTAS, [entry]).quotas != {entity: limits}:
        _reject(export, QUOTAS, " with ".join(f"{kind} '{name}'" for kind, name in names.items()))
    elif entity == QuotaEntity(entity.user) and entity.user in export.variables.get(USERS, ()):
        export.variables[USERS][entity.user]["quota"] = entry["quota"]
    else:
        export.variables.setdefault(QUOTAS, []).append(entry)
