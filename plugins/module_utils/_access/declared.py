# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Declared users, ACLs and quotas. Data, and checks that need no cluster. No message shows a password.

Kafka silently accepts many settings that are useless or dangerous: an empty password, a host name in an ACL (which it compares with the
client's address), an operation that a resource does not have. All of these are refused here.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, TypedDict

from .._admin.access import DEFAULT, QuotaEntity
from .._base.addresses import ip_of
from .._base.endpoint import ANY_IPV4, ANY_IPV6
from .._base.subjects import COMMAND, is_subject, spell_name

PRESENT, ABSENT = "present", "absent"
LITERAL, PREFIXED = "literal", "prefixed"
ALLOW, DENY = "allow", "deny"
TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID = "topic", "group", "cluster", "transactional_id"
CLUSTER_NAME = "kafka-cluster"
# DeclaredAcl.supportedOperations; `all` is for every resource.
OPERATIONS = {
    TOPIC: ("all", "read", "write", "create", "describe", "delete", "alter", "describe_configs", "alter_configs"),
    GROUP: ("all", "read", "describe", "delete", "describe_configs", "alter_configs"),
    CLUSTER: (
        *("all", "create", "cluster_action", "describe_configs", "alter_configs", "alter", "describe"),
        "idempotent_write",
    ),
    TRANSACTIONAL_ID: ("all", "describe", "write", "two_phase_commit"),
}
# ClientQuotaManager and ControllerMutationQuotaManager: bytes per second and broker, percent of a thread, mutations per second.
QUOTAS = ("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate")
# New connections per second and broker (KIP-612).
ADDRESS_QUOTAS = ("connection_creation_rate",)
WHOLE_QUOTAS = ("producer_byte_rate", "consumer_byte_rate", *ADDRESS_QUOTAS)
USER_KEYS = ("password", "keep_password", "oauth", "state", "produce", "consume", "transactional", "quota")
ACL_KEYS = ("principal", "permission", "operation", "host", *OPERATIONS, "state")
NAME = re.compile(r"[A-Za-z0-9._-]{1,64}")
# Topic.validate.
TOPIC_NAME = re.compile(r"[A-Za-z0-9._-]{1,249}")
# Kafka compares the type of a principal too, and knows only User.
OTHER_TYPE = re.compile(r"(user|group|role)s?\s*:", re.IGNORECASE)
NO = ("", "false", "no", "off", "0", "none")
SHORTEST_PASSWORD = 12
DEFAULT_PASSWORDS = re.compile(
    r"(admin|kafka|secret|password|changeme|change-me|test|user|123456)[-_.0-9a-z]{0,10}", re.I
)
MAKE_ONE = "Generate one with `openssl rand -base64 24`, and store it in an encrypted file"
MAKE_OR_KEEP = f"{MAKE_ONE}; or, if the user exists and its password must stay, use keep_password: true instead"


@dataclass(frozen=True, order=True)
class Acl:
    """One permission of one principal for one pattern of resources; `host` is an IP address or `*`."""

    principal: str
    resource: str
    pattern: str
    name: str
    operation: str
    permission: str = ALLOW
    host: str = "*"

    def __str__(self) -> str:
        """Describe it, for example `User:shop may write topic orders`."""
        verb = "may" if self.permission == ALLOW else "may not"
        name = "" if self.resource == CLUSTER else f" {self.name}{'*' if self.pattern == PREFIXED else ''}"
        host = "" if self.host == "*" else f" from {self.host}"
        return (
            f"{self.principal} {verb} {self.operation.replace('_', ' ')} {self.resource.replace('_', ' ')}{name}{host}"
        )


@dataclass(frozen=True)
class User:
    """A user who logs in with a password, with a token, or with a certificate whose subject is the name."""

    name: str
    password: str = field(repr=False, default="")
    state: str = PRESENT
    quotas: Mapping[str, float] = field(default_factory=dict)
    has_token: bool = False
    keeps_password: bool = False
    """Whether the password is the one that the cluster has stored, which is unknown here."""

    @property
    def has_password(self) -> bool:
        """Whether the user logs in with a password."""
        return self.keeps_password or not (self.has_token or is_subject(self.name))


@dataclass(frozen=True)
class Access:
    """What the inventory says about users."""

    users: tuple[User, ...]
    acls: frozenset[Acl]
    quotas: Mapping[QuotaEntity, Mapping[str, float]] = field(default_factory=dict)
    """The quotas that are not declared in `users`; empty for an entity whose quotas are to be removed."""
    absent_acls: frozenset[Acl] = frozenset()
    service_acls: frozenset[Acl] = frozenset()
    """The ACLs that something else manages, such as those of Connect."""

    @property
    def principals(self) -> set[str]:
        """The principals whose ACLs are declared here, including users without any ACL."""
        services = {acl.principal for acl in self.service_acls if acl.permission == ALLOW}
        return {f"User:{user.name}" for user in self.users} | {acl.principal for acl in self.acls} | services


class DeclaredReading(TypedDict, total=False):
    """What a user may read."""

    topics: list[str]
    groups: list[str]


class DeclaredUser(TypedDict, total=False):
    """An entry of kafka_users that find_problems has accepted."""

    password: str
    keep_password: bool
    oauth: bool
    state: str
    produce: list[str]
    consume: DeclaredReading
    transactional: list[str]
    quota: dict[str, float]


class DeclaredAcl(TypedDict, total=False):
    """An entry of kafka_acls that find_problems has accepted. It names exactly one resource."""

    principal: str
    permission: str
    operation: str
    host: str
    state: str
    topic: str
    group: str
    cluster: bool
    transactional_id: str


class DeclaredQuota(TypedDict, total=False):
    """An entry of kafka_quotas that find_problems has accepted."""

    user: str
    client_id: str
    ip: str
    state: str
    quota: dict[str, float]


def parse_access(
    users: Mapping[str, DeclaredUser], acls: Iterable[DeclaredAcl], quotas: Iterable[DeclaredQuota] = ()
) -> Access:
    """Parse users, ACLs and quotas that find_problems has accepted."""
    users = {spell_name(str(name)): item for name, item in users.items()}
    parsed_users = [
        User(
            name,
            str(item.get("password", "")),
            item.get("state", PRESENT),
            _parse_quotas(item.get("quota") or {}),
            has_token(item),
            keeps_password(item),
        )
        for name, item in users.items()
    ]
    user_acls: set[Acl] = set()
    for name, item in users.items():
        if item.get("state") != ABSENT:
            user_acls.update(_expand_user(name, item))
    limits = {_parse_entity(item): _parse_quotas(item.get("quota") or {}) for item in quotas}
    by_state = {PRESENT: user_acls, ABSENT: set()}
    for given in acls:
        by_state[given.get("state", PRESENT)].add(parse_acl(given))
    return Access(tuple(parsed_users), frozenset(by_state[PRESENT]), limits, frozenset(by_state[ABSENT]))


def has_token(item: Any) -> bool:
    """Return whether an entry of kafka_users is that of a user who logs in with an OAuth token."""
    return isinstance(item, Mapping) and item.get("oauth") is True


def keeps_password(item: Any) -> bool:
    """Return whether an entry of kafka_users is that of a user whose stored password is left unchanged."""
    return isinstance(item, Mapping) and item.get("keep_password") is True


def is_declarable(name: str) -> bool:
    """Return whether kafka_users can name a user that a cluster already has, with keep_password or state: absent."""
    return name not in (DEFAULT, "ANONYMOUS") and not OTHER_TYPE.match(name) and not any(_check_principal(name))


def list_passwords(users: Any) -> dict[str, str]:
    """Return the passwords in kafka_users of those who may log in. Entries that are not valid are reported elsewhere."""
    entries = users.items() if isinstance(users, Mapping) else ()
    present = {name: item for name, item in entries if isinstance(item, Mapping) and item.get("state") != ABSENT}
    return {str(name): str(item["password"]) for name, item in present.items() if item.get("password")}


def _parse_entity(given: Mapping[str, object]) -> QuotaEntity:
    entity = QuotaEntity(*(str(given.get(kind, "")) for kind in QuotaEntity._fields))
    return entity._replace(user=_spell_if_valid(entity.user))


def _spell_if_valid(name: str) -> str:
    return name if any(_check_subject(name)) else spell_name(name)


def _parse_quotas(given: Mapping[str, float]) -> dict[str, float]:
    return {key: float(value) for key, value in given.items()}


def _expand_user(name: str, item: DeclaredUser) -> Iterator[Acl]:
    """Yield the ACLs that a user's shorthands mean. Reading and writing include describing (Authorizer's implied operations)."""
    consume = item.get("consume") or {}
    for resource, operation, names in (
        (TOPIC, "write", item.get("produce")),
        (TOPIC, "read", consume.get("topics")),
        (GROUP, "read", consume.get("groups")),
        (TRANSACTIONAL_ID, "write", item.get("transactional")),
    ):
        for pattern, text in map(parse_pattern, names or []):
            yield Acl(f"User:{name}", resource, pattern, text, operation)


def parse_pattern(text: str) -> tuple[str, str]:
    """Return kind and name of a pattern: `orders-*` is a prefix, `*` means all resources, everything else is a name."""
    return (PREFIXED, text[:-1]) if text.endswith("*") and text != "*" else (LITERAL, text)


def parse_acl(given: DeclaredAcl) -> Acl:
    """Return a valid ACL as Kafka compares it."""
    resource = next(kind for kind in OPERATIONS if kind in given)
    pattern, name = (LITERAL, CLUSTER_NAME) if resource == CLUSTER else parse_pattern(str(given.get(resource)))
    principal = f"User:{spell_name(str(given['principal']).removeprefix('User:'))}"
    host = _spell_address(str(given.get("host", "*")))
    return Acl(principal, resource, pattern, name, given["operation"], given.get("permission", ALLOW), host)


def _spell_address(text: str) -> str:
    """Return an address in the form that Java uses for a client's address, because the authorizer compares strings."""
    address = ip_of(text)
    if address is None or address.version == 4:
        return text
    groups = (f"{int(address) >> shift & 0xFFFF:x}" for shift in range(112, -1, -16))
    return str(getattr(address, "ipv4_mapped", None) or ":".join(groups))


def find_problems(users: Any, acls: Any, quotas: Iterable[Any] = ()) -> list[str]:
    """Return why users, ACLs or quotas are not valid, each as `what: why. What to do`."""
    if not isinstance(users, Mapping):
        return ["kafka_users: must be a mapping. Use user names as keys"]
    if not isinstance(acls, list):
        return ["kafka_acls: must be a list. Start each ACL with a hyphen"]
    found = []
    for name, item in users.items():
        found += [f"{_show_name(str(name))}: {why}" for why in _check_user(str(name), item)]
    for number, acl in enumerate(acls, 1):
        found += [f"kafka_acls[{number}]: {why}" for why in _check_acl(acl)]
    taken: set[QuotaEntity] = set()
    for name in map(str, users):
        entity = QuotaEntity(_spell_if_valid(name))
        found += [f"{name}: is declared twice, spelled differently. Keep one entry"] if entity in taken else []
        taken.add(entity)
    # A user without the key quota keeps its quotas, so kafka_quotas must be able to remove them.
    unlimited = {
        QuotaEntity(_spell_if_valid(str(name)))
        for name, item in users.items()
        if isinstance(item, Mapping) and not item.get("quota")
    }
    for number, item in enumerate(quotas, 1):
        others = taken - unlimited if _is_absent(item) else taken
        found += [f"kafka_quotas[{number}]: {why}" for why in _check_entity(item, others)]
        taken |= {_parse_entity(item)} if isinstance(item, Mapping) else set()
    return found or list(_find_contradictions(users, acls, quotas))


def _is_absent(item: Any) -> bool:
    return isinstance(item, Mapping) and item.get("state") == ABSENT


def _find_contradictions(
    users: Mapping[str, DeclaredUser], acls: list[DeclaredAcl], quotas: Iterable[DeclaredQuota]
) -> Iterator[str]:
    """Yield the contradictions between declarations that are each valid on their own."""
    absent = {spell_name(str(name)) for name, item in users.items() if item.get("state") == ABSENT}
    numbers = {parse_acl(given): number for number, given in enumerate(acls, 1) if not _is_absent(given)}
    removed = {parse_acl(given): number for number, given in enumerate(acls, 1) if _is_absent(given)}
    for acl in sorted(removed.keys() & parse_access(users, acls).acls) if removed else ():
        yield f"kafka_acls[{removed[acl]}]: has state: absent, but another entry declares that {acl}. Remove one of them"
    for acl, number in numbers.items():
        if acl.permission == ALLOW and acl.principal.removeprefix("User:") in absent:
            yield f"kafka_acls[{number}]: {acl}, but that user has state: absent. Remove this ACL"
        elif acl.permission == ALLOW and (other := numbers.get(replace(acl, permission=DENY))):
            yield f"kafka_acls[{number}]: {acl}, but kafka_acls[{other}] denies the same. Remove one of them"
    for number, item in enumerate(quotas, 1):
        if item.get("quota") and _parse_entity(item).user in absent:
            yield f"kafka_quotas[{number}]: limits {item['user']}, but that user has state: absent. Set state: absent here too"


def _show_name(name: str) -> str:
    """Return a user name that is safe to print: if the space after the colon is missing, YAML makes the password part of the name."""
    return name if is_subject(name.partition(":")[0]) else re.sub(":.+", ":...", name)


def _check_entity(item: Any, taken: set[QuotaEntity]) -> Iterator[str]:
    if not isinstance(item, Mapping):
        yield "must be a mapping. Use {client_id: backup, quota: {consumer_byte_rate: 1048576}}"
        return
    yield from _check_keys(item, (*QuotaEntity._fields, "quota", "state"))
    entity, names = _parse_entity(item), [item[kind] for kind in QuotaEntity._fields if kind in item]
    if not names or (entity.ip and len(names) > 1):
        yield "does not say whom it limits. Use user, client_id, both of them, or only ip"
    elif not all(isinstance(name, str) and name and not _is_pattern(name) for name in names):
        yield 'names must be strings, not patterns. Use one name, or "*" for everyone who has no quota of their own'
    elif entity.ip not in ("", DEFAULT) and ip_of(entity.ip) is None:
        yield f'ip {entity.ip} is not an IP address. Use one address, or "*"'
    elif entity.user.startswith("User:"):
        yield f"user {entity.user} would limit no client, because quotas name users without a type. Remove User:"
    elif any(_check_subject(entity.user)):
        yield from (f"user {entity.user} is {why}" for why in _check_subject(entity.user))
    elif entity in taken:
        yield f"{entity} is declared already, here or in kafka_users. Set all its quotas in one place"
    if item.get("state", PRESENT) != (PRESENT if item.get("quota") else ABSENT):
        yield "needs either a quota or state: absent. Set one of them"
    yield from _check_quotas(item.get("quota") or {}, ADDRESS_QUOTAS if entity.ip else QUOTAS)


def _is_pattern(name: str) -> bool:
    """Return whether a name has a * that Kafka would not read as "all". The * in a wildcard certificate's subject does not count."""
    return name != DEFAULT and "*" in (name.replace("=*.", "") if is_subject(name) else name)


def _check_user(name: str, item: Any) -> Iterator[str]:
    # The name of an existing user was chosen elsewhere.
    if not ((keeps_password(item) or _is_absent(item)) and is_declarable(name)):
        yield from _check_token_name(name) if has_token(item) else _check_name(name)
    if not isinstance(item, Mapping):
        yield "must be a mapping. Set at least the user's password or, for a certificate subject, the permissions"
        return
    yield from _check_keys(item, USER_KEYS, may_be_secret="password" in item)
    if item.get("state", PRESENT) not in (PRESENT, ABSENT):
        yield "invalid state. Use present or absent"
    yield from _check_login(name, item)
    consume = item.get("consume") or {}
    if not isinstance(consume, Mapping) or set(consume) - {"topics", "groups"}:
        yield "consume must have only topics and groups. Use {topics: [orders], groups: [orders-*]}"
        consume = {}
    if bool(consume.get("topics")) != bool(consume.get("groups")):
        yield "consume needs both topics and groups, because consumers join a group. Add what is missing"
    lists = {"produce": item.get("produce"), "transactional": item.get("transactional"), **consume}
    for key, names in lists.items():
        yield from _check_patterns(key, names or [], are_topics=key in ("produce", "topics"))
    yield from _check_quotas(item.get("quota") or {})


def _check_login(name: str, item: Mapping[str, Any]) -> Iterator[str]:
    if not isinstance(item.get("oauth", False), bool):
        yield "oauth is neither true nor false. Use oauth: true for a user who logs in with a token"
    elif not isinstance(item.get("keep_password", False), bool):
        yield "keep_password is neither true nor false. Use keep_password: true to leave the stored password unchanged"
    elif has_token(item) and ("password" in item or keeps_password(item)):
        yield "has both a password and oauth: true. Remove oauth: a token with this name gets the same permissions anyway"
    elif keeps_password(item) and "password" in item:
        yield "has both a password and keep_password: true. Remove keep_password to set that password, or remove the password"
    elif not (_is_absent(item) or has_token(item) or keeps_password(item)):
        yield from _check_password(name, item.get("password"))


def _check_name(name: str) -> Iterator[str]:
    if not is_subject(name) and (not NAME.fullmatch(name) or name == "ANONYMOUS"):
        yield "not a valid user name. Use 1 to 64 letters, digits, `.`, `_` and `-`, or the subject of a certificate"
    yield from _check_subject(name)
    if is_subject(name) and _is_pattern(name):
        yield "has a *, and Kafka has no patterns for users. Use the whole subject"


def _check_token_name(name: str) -> Iterator[str]:
    """Check the name of a user with a token. The issuer chooses it, so it may be an email address or an id."""
    if not re.fullmatch(r"[^\s*,=]+", name) or name == "ANONYMOUS" or OTHER_TYPE.match(name):
        yield "not a valid user name. Use the value of the claim in the user's tokens, which must have no spaces, `*`, `,` or `=`"


def _check_subject(name: str) -> Iterator[str]:
    try:
        spell_name(name)
    except ValueError:
        yield f"not a certificate subject in the format that Kafka uses. Use the output of this command: {COMMAND}"


def _check_keys(item: Iterable[str], known: Collection[str], may_be_secret: bool = False) -> Iterator[str]:
    """Yield the unknown keys. Next to a password, a key may be the end of that password, so only likely typos are quoted."""
    for key in sorted(str(key) for key in item if key not in known):
        if may_be_secret and not difflib.get_close_matches(key, known, cutoff=0.7):
            yield f"unknown key, which may be a part of its password. Quote the password, and use {', '.join(known)}"
        else:
            yield f"unknown key {key}. Use {', '.join(known)}"


def _check_password(name: str, password: Any) -> Iterator[str]:
    """Yield why a password is refused; Kafka itself accepts every one, even an empty one."""
    if is_subject(name):
        if password is not None:
            yield "has a certificate, so its password would have no effect. Remove the password"
    elif password is None or password == "":
        yield f"has no password. {MAKE_OR_KEEP}"
    elif not isinstance(password, str):
        yield "its password is not text, and YAML may have changed it. Quote it"
    elif password.endswith(("\n", "\r")):
        yield (
            "its password ends with a line break. If it is encrypted, encrypt it again without the line break "
            "(pipe it from printf %s, not from echo); in a YAML block, write |- instead of |"
        )
    elif not all(33 <= ord(character) <= 126 for character in password):
        yield f"its password has a space or a character that some clients encode differently. {MAKE_OR_KEEP}"
    elif len(password) < SHORTEST_PASSWORD:
        yield f"its password has fewer than {SHORTEST_PASSWORD} characters. {MAKE_OR_KEEP}"
    elif password.lower() == name.lower() or DEFAULT_PASSWORDS.fullmatch(password):
        yield f"its password is easy to guess. {MAKE_OR_KEEP}"


def _check_patterns(key: str, names: Any, are_topics: bool) -> Iterator[str]:
    if not isinstance(names, list) or not all(isinstance(name, str) and name for name in names):
        yield f"{key} must be a list of names. Use [orders] or, for all that start with orders-, [orders-*]"
        return
    for name in names:
        if "*" in name[:-1]:
            yield f"{key}: {name} has a * that is not at its end. Kafka supports only prefixes, such as orders-*"
        elif name == ".*":
            yield f"{key}: {name} means names that start with a dot, because Kafka has no regular expressions. Use * for all"
        elif are_topics and name != "*" and not TOPIC_NAME.fullmatch(name.removesuffix("*")):
            yield f"{key}: no topic can have the name '{name}'. List each topic separately, using letters, digits, `.`, `_` and `-`"


def _check_quotas(quotas: Any, known: tuple[str, ...] = QUOTAS) -> Iterator[str]:
    if not isinstance(quotas, Mapping):
        yield f"quota must be a mapping. Use {', '.join(known)}"
        return
    yield from _check_keys(quotas, known)
    for key, value in quotas.items():
        if isinstance(value, bool) or not isinstance(value, (int, float)) or value <= 0:
            yield f"quota {key} must be a number above 0. Correct or remove it"
        elif key in WHOLE_QUOTAS and value % 1:
            yield f"quota {key} must be a whole number. Round it"


def _check_acl(acl: Any) -> Iterator[str]:
    if not isinstance(acl, Mapping):
        yield "must be a mapping. Use {principal: shop, operation: read, topic: orders}"
        return
    yield from _check_keys(acl, ACL_KEYS)
    resources = [kind for kind in OPERATIONS if kind in acl]
    if len(resources) != 1:
        yield f"needs exactly one resource. Use one of {', '.join(OPERATIONS)}"
        return
    [resource] = resources
    if acl.get("operation") not in OPERATIONS[resource]:
        yield f"a {resource.replace('_', ' ')} has no operation {acl.get('operation')}. Use one of {', '.join(OPERATIONS[resource])}"
    if acl.get("permission", ALLOW) not in (ALLOW, DENY):
        yield "invalid permission. Use allow or deny"
    if acl.get("state", PRESENT) not in (PRESENT, ABSENT):
        yield "invalid state. Use present or absent"
    yield from _check_principal(acl.get("principal"))
    target = acl[resource]
    if resource != CLUSTER:
        yield from _check_patterns(resource, [target], are_topics=resource == TOPIC)
    elif str(target).lower() in NO:
        yield f"cluster: {target} does not disable the ACL. Remove the ACL, or use cluster: true"
    is_denied_text = acl.get("permission") == DENY and resource in (GROUP, TRANSACTIONAL_ID) and isinstance(target, str)
    if is_denied_text and ("," in target or target != target.strip()):
        yield f"{resource}: '{target}' is a single name to Kafka, including its commas and spaces. Write one ACL for each name"
    host = str(acl.get("host", "*"))
    if host != "*" and (ip_of(host) is None or "%" in host or host in (ANY_IPV4, ANY_IPV6)):
        yield f"host {host} must be one IP address or *. Kafka compares it with the client's address, not with a name or network"


def _check_principal(principal: Any) -> Iterator[str]:
    name = str(principal or "").removeprefix("User:")
    if not name or _is_pattern(name):
        yield f"needs a principal{f' other than {name}' if name else ''}: one user, or * for all. Kafka has no patterns for users"
    elif isinstance(principal, (list, Mapping, bool)) or ("," in name and not is_subject(name)):
        yield f"principal {principal} is not one name. Write one ACL for each user"
    elif OTHER_TYPE.match(name) or name != name.strip():
        yield f"principal '{principal}' matches no user. Use the user's name alone, or with User: directly before it"
    else:
        yield from (f"principal {name} is {why}" for why in _check_subject(name))
