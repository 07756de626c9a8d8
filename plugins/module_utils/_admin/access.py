# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and change users, ACLs and quotas through one broker (KIP-554, KIP-11, KIP-546)."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple, Optional

from .._base.mechanisms import SCRAM_256, SCRAM_512, name_hash
from .node import AdminNode

# ScramMechanism of org.apache.kafka.clients.admin.
SCRAM_NUMBERS = {SCRAM_512: 2, SCRAM_256: 1}
SECURITY_DISABLED = 54
ITERATIONS = 4096
# Marks a user who is locked out: the number of iterations is all that Kafka tells about a password.
LOCKED_OUT = 4099
# ResourceType, PatternType, AclOperation and AclPermissionType of org.apache.kafka.common.
ANY = 1
RESOURCES = {"topic": 2, "group": 3, "cluster": 4, "transactional_id": 5}
PATTERNS = {"literal": 3, "prefixed": 4}
OPERATIONS = {
    "all": 2,
    "read": 3,
    "write": 4,
    "create": 5,
    "delete": 6,
    "alter": 7,
    "describe": 8,
    "cluster_action": 9,
    "describe_configs": 10,
    "alter_configs": 11,
    "idempotent_write": 12,
    "two_phase_commit": 15,
}
PERMISSIONS = {"deny": 2, "allow": 3}
# The default entity of a quota, which has no name in Kafka.
DEFAULT = "*"


class AclEntry(NamedTuple):
    """An ACL in the words of the tables above."""

    principal: str
    resource: str
    pattern: str
    name: str
    operation: str
    permission: str
    host: str


class QuotaEntity(NamedTuple):
    """Whom a quota limits: a user, a client id, both together, or an address. DEFAULT means each one that has no quota of its own."""

    user: str = ""
    client_id: str = ""
    ip: str = ""

    @property
    def parts(self) -> dict[str, str]:
        """The parts that it has."""
        return {kind: name for kind, name in self._asdict().items() if name}

    def __str__(self) -> str:
        """Describe it, for example `shop`, or `user shop, each client_id`."""
        if self == QuotaEntity(self.user) and self.user != DEFAULT:
            return self.user
        return ", ".join(f"each {kind}" if name == DEFAULT else f"{kind} {name}" for kind, name in self.parts.items())


class AccessNode(AdminNode):
    """A connection to one broker that reads and changes who may do what."""

    def scram_users(self) -> dict[str, list[str]]:
        """Return the mechanisms for which each user has a password, without the users who are locked out of all."""
        from kafka.protocol.admin import DescribeUserScramCredentialsRequest

        answer = self._ask(DescribeUserScramCredentialsRequest(users=None))
        self._check(answer.error_code, answer.error_message)
        names = _reversed(SCRAM_NUMBERS)
        found = {
            result.user: [names[item.mechanism] for item in result.credential_infos if item.iterations != LOCKED_OUT]
            for result in answer.results
        }
        return {user: mechanisms for user, mechanisms in found.items() if mechanisms}

    def set_passwords(self, passwords: Mapping[str, str], mechanism: str, iterations: int = ITERATIONS) -> None:
        """Set the passwords of users, new or not, for one mechanism: a request may name each user only once.

        Kafka stores no password, only what proves that a client knows it.
        """
        from kafka.protocol.admin import AlterUserScramCredentialsRequest

        upsertions = []
        for name, password in passwords.items():
            salt = os.urandom(32)
            salted = hashlib.pbkdf2_hmac(name_hash(mechanism), password.encode(), salt, iterations)
            upsertions.append((name, SCRAM_NUMBERS[mechanism], iterations, salt, salted))
        if upsertions:
            for result in self._ask(AlterUserScramCredentialsRequest(deletions=[], upsertions=upsertions)).results:
                self._check(result.error_code, result.error_message and f"{result.user}: {result.error_message}")

    def lock_out(self, names: Collection[str]) -> None:
        """Replace the passwords of users, for every mechanism, by random ones that are stored nowhere.

        Deleting one is not safe. A node that starts applies all records since its last snapshot at once, in no particular order. If a
        deletion leaves no user at that moment, the node drops all others too (ScramDelta.apply, Kafka 3.9 to 4.4).
        """
        users = self.scram_users() if names else {}
        for mechanism in SCRAM_NUMBERS:
            affected = (name for name in names if mechanism in users.get(name, ()))
            self.set_passwords({name: os.urandom(32).hex() for name in affected}, mechanism, LOCKED_OUT)

    def acls(self) -> set[AclEntry]:
        """Return all ACLs, without those of kinds that the collection does not manage (delegation tokens)."""
        from kafka.protocol.admin import DescribeAclsRequest

        every = {"resource_type_filter": ANY, "pattern_type_filter": ANY, "operation": ANY, "permission_type": ANY}
        unfiltered = {"resource_name_filter": None, "principal_filter": None, "host_filter": None}
        answer = self._ask(DescribeAclsRequest(**every, **unfiltered))
        if answer.error_code == SECURITY_DISABLED:  # the cluster has no authorizer
            return set()
        self._check(answer.error_code, answer.error_message)
        kinds, patterns, operations, permissions = map(_reversed, (RESOURCES, PATTERNS, OPERATIONS, PERMISSIONS))
        found = set()
        for resource in answer.resources:
            for acl in resource.acls:
                if resource.resource_type in kinds and acl.operation in operations:
                    kind, pattern = kinds[resource.resource_type], patterns[resource.pattern_type]
                    operation, permission = operations[acl.operation], permissions[acl.permission_type]
                    found.add(
                        AclEntry(acl.principal, kind, pattern, resource.resource_name, operation, permission, acl.host)
                    )
        return found

    def create_acls(self, acls: Iterable[AclEntry]) -> None:
        """Create ACLs; those that exist already are left unchanged."""
        from kafka.protocol.admin import CreateAclsRequest

        creations = [_numbers(acl) for acl in acls]
        if creations:
            for result in self._ask(CreateAclsRequest(creations=creations)).results:
                self._check(result.error_code, result.error_message)

    def delete_acls(self, acls: Iterable[AclEntry]) -> None:
        """Delete exactly these ACLs."""
        from kafka.protocol.admin import DeleteAclsRequest

        filters = [_numbers(acl) for acl in acls]
        if filters:
            for result in self._ask(DeleteAclsRequest(filters=filters)).filter_results:
                self._check(result.error_code, result.error_message)

    def quotas(self) -> dict[QuotaEntity, dict[str, float]]:
        """Return all quotas, except those of an entity whose name is empty or literally `*`, which cannot be declared."""
        from kafka.protocol.admin import DescribeClientQuotasRequest

        answer = self._ask(DescribeClientQuotasRequest(components=[], strict=False))
        self._check(answer.error_code, answer.error_message)
        found = {}
        for entry in answer.entries or []:
            if entity := parse_entity({item.entity_type.replace("-", "_"): item.entity_name for item in entry.entity}):
                found[entity] = {item.key: item.value for item in entry.values}
        return found

    def set_quotas(self, quotas: Mapping[QuotaEntity, Mapping[str, Optional[float]]]) -> None:
        """Set or, with no value, remove quotas."""
        from kafka.protocol.admin import AlterClientQuotasRequest

        entries = [
            (_name_entity(entity), [(key, value or 0.0, value is None) for key, value in keys.items()])
            for entity, keys in quotas.items()
        ]
        if entries:
            for result in self._ask(AlterClientQuotasRequest(entries=entries, validate_only=False)).entries:
                self._check(result.error_code, result.error_message)


def parse_entity(names: Mapping[str, Optional[str]]) -> Optional[QuotaEntity]:
    """Return the entity with these names by kind; None if a name is empty or literally `*`."""
    if {"", DEFAULT} & {*names.values()}:
        return None
    return QuotaEntity(**{kind: name or DEFAULT for kind, name in names.items()})


def _name_entity(entity: QuotaEntity) -> list[tuple[str, Optional[str]]]:
    return [(kind.replace("_", "-"), None if name == DEFAULT else name) for kind, name in entity.parts.items()]


def _reversed(table: Mapping[str, int]) -> dict[int, str]:
    return {number: name for name, number in table.items()}


def _numbers(acl: AclEntry) -> tuple[Any, ...]:
    """Return an ACL in the order of CreateAclsRequest and, as a filter that matches only itself, of DeleteAclsRequest."""
    return (
        RESOURCES[acl.resource],
        acl.name,
        PATTERNS[acl.pattern],
        acl.principal,
        acl.host,
        OPERATIONS[acl.operation],
        PERMISSIONS[acl.permission],
    )
