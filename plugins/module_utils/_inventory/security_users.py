# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check declared users and ACLs before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Optional

from .._access.declared import (
    ABSENT,
    ALLOW,
    CLUSTER_NAME,
    DENY,
    PREFIXED,
    TOPIC,
    Access,
    DeclaredAcl,
    find_problems,
    has_token,
    keeps_password,
    parse_access,
)
from .._admin.access import DEFAULT
from .._base.mechanisms import OAUTH, PLAIN, SCRAM, WITH_PASSWORD
from .._base.problems import Advice, Findings, list_hosts
from .._base.subjects import is_subject
from .._base.text import shorten_names
from .._config import jaas
from .._config.found import JAAS_FILE, SECRETS_FILE, name_secret
from .._config.listener import format_prefix
from .._config.listeners import list_for_clients
from .._config.security import ANONYMOUS, find_super_users
from .._model.model import Cluster, Model, Node
from .security_principals import check_own_names, find_renamed
from .variable_patterns import Names, find_expressions
from .variable_reader import HostReader

VARIABLES = USERS, ACLS, QUOTAS = "kafka_users", "kafka_acls", "kafka_quotas"
CERTIFICATES, PASSWORDS, TOKENS = "certificates", "passwords", "tokens"
KEPT = "passwords with SCRAM, which keep_password needs"
Finding = tuple[str, str, str]
"""Variable, why, and what to do."""


class Declaration:
    """Users, ACLs and quotas, checked once for all nodes that declare the same ones."""

    def __init__(self, cluster: Cluster, given: Mapping[str, Any], topics: Sequence[str] = ()) -> None:
        """Find the problems and the warnings. `topics` is from list_known_topics."""
        self.given = given
        lists = given.get(USERS) or {}, given.get(ACLS) or [], given.get(QUOTAS) or []
        self.problems = [_split_problem(problem) for problem in find_problems(*lists)]
        self.access: Optional[Access] = None if self.problems else parse_access(*lists)
        self.problems += _find_ineffective(cluster, self.access) if self.access else ()
        self.warnings = list(_find_undeclared(cluster, self.access)) if self.access else []
        self.warnings += _find_expressions(self.access, lists[1], topics) if self.access else ()
        present = [
            str(name) for name, item in lists[0].items() if not isinstance(item, Mapping) or item.get("state") != ABSENT
        ]
        self.examples = {_name_login(name, lists[0].get(name)): name for name in reversed(present)}
        names = (principal.removeprefix("User:") for principal in (self.access.principals if self.access else ()))
        self.subjects = sorted(set(filter(is_subject, names)) - {cluster.monitor_principal})


def check_users(
    model: Model,
    readers: Mapping[str, HostReader],
    refused: Container[tuple[str, str]],
    topics: Names,
    findings: Findings,
) -> None:
    """Check the users of each node; values in `refused` are already reported."""
    for cluster in model.clusters.values():
        known: list[Declaration] = []
        brokers: dict[Declaration, list[str]] = {}
        for node in model.nodes_of(cluster.name):
            host, reader = node.name, readers[node.name]
            given = {name: value for name in VARIABLES if (host, name) not in refused and (value := reader.given(name))}
            if cluster.security == "plaintext":
                why = "has no effect with kafka_security: plaintext, where every client has full access"
                for name in list(given)[:1]:
                    findings.problem((host, name), None, why, "Set kafka_security: tls+scram, or remove it")
                continue
            declaration = next((item for item in known if item.given == given), None)
            if declaration is None:
                known.append(declaration := Declaration(cluster, given, topics.get(cluster.name, ())))
            _report(cluster, node, declaration, findings)
            if node.is_broker and not any((host, name) in refused for name in VARIABLES):
                brokers.setdefault(declaration, []).append(host)
        _check_agreement(brokers, findings)


def _report(cluster: Cluster, node: Node, declaration: Declaration, findings: Findings) -> None:
    if not cluster.is_found:
        check_own_names(cluster, node, findings)
    if node.is_broker:
        _check_listeners(cluster, node, declaration, findings)
        findings.warnings += _find_other_logins(cluster, node, declaration.access) if declaration.access else ()
    for variable, why, fix in declaration.problems:
        findings.problem((node.name, variable), None, why, fix)
    findings.warnings += [replace(warning, host=node.name) for warning in declaration.warnings]


def _name_login(name: str, item: Any) -> str:
    """Return what a declared user logs in with."""
    if keeps_password(item):
        return KEPT
    return TOKENS if has_token(item) else CERTIFICATES if is_subject(name) else PASSWORDS


def _split_problem(problem: str) -> Finding:
    why, _point, fix = problem.rpartition(". ")
    return next((name for name in VARIABLES if why.startswith(name)), USERS), why, fix


def _check_agreement(brokers: Mapping[Declaration, list[str]], findings: Findings) -> None:
    """Warn about brokers with different declarations. Such inventories work, for example with a password file in each inventory folder."""
    for name in VARIABLES:
        values = [declaration.given.get(name) for declaration in brokers]
        if any(value != values[0] for value in values):
            why = f"differs between brokers: {' / '.join(map(list_hosts, brokers.values()))}"
            why = f"{why}; the first broker in the run decides"
            findings.warning("users_differ", ("", name), None, why, "Set it once for the whole cluster")


def _find_ineffective(cluster: Cluster, access: Access) -> Iterator[Finding]:
    """Yield deny rules and absent users that conflict with permissions that the inventory grants elsewhere."""
    if access.acls and not cluster.acl_default:
        why = (
            "permissions would have no effect, because this cluster has no authorizer, so every user may do everything"
        )
        yield ACLS, why, f"Remove them from {USERS} and {ACLS}"
    super_users = {f"User:{name}" for name in find_super_users(cluster)}
    for acl in sorted(acl for acl in access.acls if acl.permission == DENY and acl.principal in super_users):
        yield ACLS, f"'{acl}' would have no effect, because it names a super user", "Remove the ACL or the super user"
    monitor = f"User:{cluster.monitor_principal}"
    for acl in sorted(acl for acl in access.acls if (acl.principal, acl.permission) == (monitor, DENY)):
        if (acl.operation, acl.host) == ("describe", "*") and acl.name in ("*", CLUSTER_NAME):
            yield ACLS, f"'{acl}', but the lag exporter needs that permission", "Remove the ACL"
    # The default principal contains the cluster's name, which is empty if the name was rejected.
    needed = (
        [{"principal": monitor, "operation": "describe", "cluster": True}]
        if cluster.name and cluster.monitor_principal
        else []
    )
    for problem in find_problems({}, needed):
        yield "kafka_monitor_principal", *_split_problem(problem.partition(": ")[2])[1:]
    for user in (user for user in access.users if user.state == ABSENT):
        if user.name == cluster.monitor_principal or (not user.has_password and f"User:{user.name}" in super_users):
            why = f"{user.name}: has state: absent, but keeps its rights as a super user or as the lag exporter"
            yield USERS, why, "Remove the user from kafka_users, or from kafka_super_users or kafka_monitor_principal"


def _find_undeclared(cluster: Cluster, access: Access) -> Iterator[Advice]:
    """Yield names that may be typos, and absent users who are not locked out completely."""
    known = {DEFAULT, "", ANONYMOUS, cluster.monitor_principal, *find_super_users(cluster)}
    known |= {user.name for user in access.users}
    named = {
        ACLS: {acl.principal.removeprefix("User:") for acl in access.acls},
        QUOTAS: {entity.user for entity, quotas in access.quotas.items() if quotas},
    }
    for variable, names in named.items():
        if names - known and not cluster.is_found:  # a found cluster has users of its own
            why = f"names {shorten_names(sorted(names - known))}, which {USERS} does not declare"
            fix = "Check the spelling: Kafka accepts any name, but only an exact match applies"
            yield Advice("", variable, "", why, fix, "undeclared_user")
    denied = {acl.principal for acl in access.acls if acl.permission == DENY}
    absent = [user.name for user in access.users if user.state == ABSENT and not user.has_password]
    left = [name for name in absent if f"User:{name}" not in denied]
    if left and any(acl.principal == "User:*" and acl.permission == ALLOW for acl in access.acls):
        why = f"{shorten_names(left)}: has state: absent, but its certificate or token still has the permissions of *"
        yield Advice("", USERS, "", why, f"Add a deny rule to {ACLS}", "absent_user_has_access")


def _find_expressions(access: Access, given: list[DeclaredAcl], topics: Sequence[str]) -> Iterator[Advice]:
    """Yield the patterns that look like regular expressions. As a denial, such a pattern protects nothing."""
    single = parse_access({}, given).acls
    patterns: dict[tuple[str, str, str], set[str]] = {}
    for acl in access.acls:
        key = ACLS if acl in single else USERS, acl.principal.removeprefix("User:"), acl.resource
        patterns.setdefault(key, set()).add(acl.name + "*" * (acl.pattern == PREFIXED))
    users: dict[Finding, list[str]] = {}
    for (variable, user, resource), names in patterns.items():
        for why, fix in find_expressions(names, topics if resource == TOPIC else ()):
            users.setdefault((variable, why, fix), []).append(user)
    for (variable, why, fix), named in sorted(users.items()):
        yield Advice("", variable, "", f"{shorten_names(sorted(set(named)))}: {why}", fix, "pattern_like_expression")


def _find_other_logins(cluster: Cluster, broker: Node, access: Access) -> Iterator[Advice]:
    """Yield where a mechanism of a broker does not follow state: absent or keep_password."""
    listeners = list_for_clients(cluster, broker)
    with_plain = [listener.name for listener in listeners if PLAIN in listener.mechanisms]
    absent = [user.name for user in access.users if user.state == ABSENT and user.has_password]
    kept = [user.name for user in access.users if user.state != ABSENT and user.keeps_password]
    if with_plain and absent and cluster.is_found:
        places = " and ".join(sorted({_locate_plain_passwords(broker, name) for name in with_plain}))
        why = f"{shorten_names(absent)}: state: absent does not end a login with {PLAIN} in a found cluster"
        fix = f"Remove the user from {places} on each broker, and run kraftops.kafka.site"
        yield Advice(broker.name, USERS, "", why, fix, "absent_user_has_access")
    if with_plain and kept and not cluster.is_found:
        why = f"{shorten_names(kept)}: has keep_password, so it can log in with SCRAM, but not with {PLAIN}"
        fix = f"Declare the password of each user who needs {PLAIN}"
        yield Advice(broker.name, USERS, "", why, fix, "kept_password")
    super_users = [name for name in absent if name in cluster.super_users]
    if super_users and any(OAUTH in listener.mechanisms for listener in listeners):
        why = f"{shorten_names(super_users)}: has state: absent, but a token with this name still has the rights of a super user"
        fix = f"Remove it from {'super.users' if cluster.is_found else 'kafka_super_users'}"
        yield Advice(broker.name, USERS, "", why, fix, "absent_user_has_access")


def _locate_plain_passwords(broker: Node, listener: str) -> str:
    """Return where a broker of a found cluster has the PLAIN passwords of a listener."""
    key = format_prefix(listener, PLAIN) + jaas.PROPERTY
    if key not in broker.found_properties:
        return broker.jaas_file or JAAS_FILE
    return SECRETS_FILE if name_secret(broker.found_properties[key]) else f"the property {key}"


def _check_listeners(cluster: Cluster, broker: Node, declaration: Declaration, findings: Findings) -> None:
    """Check that a broker has a listener on which each kind of user can log in, under the declared name."""
    listeners = list_for_clients(cluster, broker)
    mechanisms: set[str] = set()
    for listener in listeners:
        mechanisms.update(listener.mechanisms)
    accepted = {
        CERTIFICATES: (any(listener.protocol == "SSL" for listener in listeners), "protocol: SSL"),
        # In a found cluster, the passwords of PLAIN are in the nodes' own JAAS settings.
        PASSWORDS: (bool(mechanisms & {*(SCRAM if cluster.is_found else WITH_PASSWORD)}), "protocol: SASL_SSL"),
        KEPT: (cluster.is_found or bool(mechanisms & {*SCRAM}), "protocol: SASL_SSL"),
        TOKENS: (OAUTH in mechanisms, f"mechanisms: [{OAUTH}]"),
    }
    for what, (is_accepted, setting) in accepted.items():
        if what in declaration.examples and not is_accepted:
            why = f"{declaration.examples[what]}: no listener accepts client {what}"
            fix = f"Add one: kafka_listeners: {{partners: {{port: 9097, {setting}}}}}"
            if cluster.is_found:
                why += " with SCRAM" * (what == PASSWORDS)
                fix = f"Leave the login to the nodes' own settings, and declare only the permissions, in {ACLS}"
            findings.problem((broker.name, USERS), None, why, fix)
    for subject, name in list(find_renamed(cluster, broker, declaration.subjects).items())[:1]:
        why = f"ssl.principal.mapping.rules turn {subject} into {name}, so its permissions and denials would not apply"
        findings.problem((broker.name, USERS), None, why, f"Use that name in {ACLS}, or change the rules")
