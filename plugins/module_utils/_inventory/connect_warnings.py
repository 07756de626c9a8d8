# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about connectors that lack rights, and about settings of Connect that do not do what they seem to do."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress

from .._access.declared import ALLOW, Access, Acl, find_problems, parse_access, parse_pattern
from .._access.plan import find_uncovered
from .._base.errors import InputError
from .._base.problems import Findings
from .._config.property_types import split_list, whole_number
from .._config.synonyms import stated_value
from .._connect import layout
from .._connect.access import list_exactly_once
from .._connect.connector_config import HISTORY_TOPIC, select_secrets
from .._connect.connector_rights import DATA, EXACTLY_ONCE, FOREIGN, OWN, Need, list_needs
from .._connect.worker_config import DEFAULTS
from .._model.connect import ABSENT, ConnectGroup, Connector, Worker
from .._model.model import Model
from .._topics.declared import POLICY, parse_topics
from .connect_variables import CONNECTORS, MIRRORS, Entry, parse_secret
from .connect_workers import PROPERTIES
from .security_properties import warn_checks_off
from .security_users import ACLS, USERS
from .variable_reader import HostReader

Texts = Mapping[str, str]
# Connect leaves what it cannot resolve unchanged. Camel's expressions and ${name:-default} count on that.
_UNRESOLVED = re.compile(
    rf"\$\{{(?!{layout.PROVIDER}:{layout.SECRETS}:|(date[\w-]*|headers?|exchange\w*|bean):|file:(only)?name)"
    r"(?P<provider>[\w.-]+):(?!-)[^}]*\}"
)
_CONVERTERS = {**DEFAULTS, "header.converter": "org.apache.kafka.connect.storage.SimpleHeaderConverter"}
# Debezium itself accepts this retention for its history.
_FIVE_YEARS = 5 * 365 * 86_400_000


def warn_about_group(model: Model, group: ConnectGroup, readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Warn about the workers, connectors and mirrors of one cluster."""
    host, cluster = group.workers[0], model.clusters[group.cluster]
    for worker in group.workers:
        move = "the secrets of each connector that needs it"
        _warn_values((worker, PROPERTIES), model.workers[worker].properties, move, findings)
    for mirror in group.mirrors.values():
        _warn_values((host, f"{MIRRORS}[{mirror.name}][config]"), mirror.config, "", findings)
    is_exactly_once = "enabled" in list_exactly_once(model, group)
    if is_exactly_once and group.connection.user and any(mirror.state != ABSENT for mirror in group.mirrors.values()):
        why = "mirrors cannot run with it, because they have no login or rights for transactions and stored offsets"
        fix = "Remove it, or remove the mirrors"
        findings.warning("connector_rights", (host, f"{PROPERTIES}[{EXACTLY_ONCE}]"), None, why, fix)
    broker, entries = readers[cluster.brokers[0]], Entry(readers[host], CONNECTORS, readers[host].get(CONNECTORS))
    declared = broker.given(USERS) or {}, broker.given(ACLS) or []
    access = parse_access(*declared) if cluster.acl_default == "deny" and not find_problems(*declared) else None
    for connector in (connector for connector in group.connectors.values() if connector.state != ABSENT):
        place = f"{CONNECTORS}[{connector.name}]"
        secrets = entries.open(connector.name).open("secrets").read_all(parse_secret)
        _warn_values((host, f"{place}[config]"), connector.config, "the connector's secrets", findings)
        _warn_keys(model.workers[host], place, connector.config, secrets, findings)
        _warn_history(model, broker, connector, findings)
        if access and connector.user:
            for need in list_needs(connector, group.connection, is_exactly_once):
                for why, fix in _find_missing_rights(need, connector.user, access):
                    findings.warning("connector_rights", (host, f"{place}[config][{need.key}]"), None, why, fix)


def _warn_keys(worker: Worker, place: str, config: Texts, secrets: Texts, findings: Findings) -> None:
    host = worker.name
    for key, value in secrets.items():
        if _UNRESOLVED.fullmatch(value):
            why, fix = "is a reference, but secrets are used verbatim", "Set the value itself, from a vault"
            findings.warning("unresolved_reference", (host, f"{place}[secrets][{key}]"), None, why, fix)
        warn_checks_off((host, f"{place}[secrets][{key}]"), key, value, findings)
    both = {**config, **secrets}
    for key, value in both.items():
        for why, fix in _find_ignored(key, value, both, {**_CONVERTERS, **worker.properties}):
            section = "secrets" if key in secrets else "config"
            findings.warning("connector_setting_ignored", (host, f"{place}[{section}][{key}]"), None, why, fix)


def _find_ignored(key: str, value: str, config: Texts, properties: Texts) -> Iterator[tuple[str, str]]:
    converter = re.match(r"((?:key|value|header)\.converter)\.", key)
    if converter and converter[1] not in config and properties.get(key) != value:
        why = (
            f"is ignored: without {converter[1]}, the connector uses the workers' converter with the workers' settings"
        )
        add = f"add {converter[1]}: {properties[converter[1]]} to config, which can change the format of its messages"
        yield why, f"Remove it, or {add}"
    chain, _dot, rest = key.partition(".")
    aliases = tuple(f"{alias}." for alias in split_list(config.get(chain, "")))
    if chain in ("transforms", "predicates") and rest.endswith(".type") and not rest.startswith(aliases):
        alias = rest.partition(".")[0]
        yield f"is ignored, because {chain} does not list {alias}", f"Add {alias} to {chain}, or remove its keys"


def _warn_values(where: tuple[str, str], config: Texts, secrets_place: str, findings: Findings) -> None:
    secrets = select_secrets(config)
    for key, value in config.items():
        place = where[0], f"{where[1]}[{key}]"
        if found := _UNRESOLVED.search(value):
            shown = "" if key in secrets else f" ${{{found['provider']}:...}}"
            why = f"the workers cannot resolve the reference{shown}, so its text is used as the value"
            fix = "Set the value itself" + (f"; if it is secret, do so in {secrets_place}" if secrets_place else "")
            findings.warning("unresolved_reference", place, None, why, fix)
        if key in secrets and secrets_place:
            why = "looks like a secret, so the workers get it as a file, and no plan shows its changes"
            findings.warning("secret_in_config", place, None, why, f"Move the key to {secrets_place}, from a vault")
        warn_checks_off(place, key, value, findings)


def _find_missing_rights(need: Need, user: str, access: Access) -> Iterator[tuple[str, str]]:
    own = [acl for acl in access.acls if acl.principal in (f"User:{user}", "User:*")]
    is_some = need.kind == DATA and need.name.endswith("*")
    for operation in need.operations:
        wanted = Acl(f"User:{user}", need.resource, *parse_pattern(need.name), operation)
        rules = [acl for acl in own if acl.operation in (operation, "all")]
        allowed = [acl for acl in rules if acl.permission == ALLOW and acl.resource == need.resource]
        what = f"{operation} {'its topics' if need.name == '*' and is_some else f'the {need.resource} {need.name}'}"
        what += " in a reset of its offsets" if operation == "delete" else ""
        if wanted in access.absent_acls or not find_uncovered([wanted], [a for a in rules if a.permission != ALLOW]):
            yield f"the connector must {what}, but {ACLS} takes that from {user}", f"Remove that entry from {ACLS}"
            return
        if (
            need.kind == OWN
            or not find_uncovered([wanted], allowed)
            or (is_some and any(acl.name.startswith(need.name[:-1]) for acl in allowed))
            or (operation == "create" and any(acl.resource == "cluster" and acl.permission == ALLOW for acl in rules))
        ):
            continue
        why, name = f"the connector must {what}, but {user} has no such right", need.name.removeprefix("*")
        if need.kind == FOREIGN:
            yield f"{why}, and a run grants none for a pattern or a reserved name", "Set a name of its own, without *"
            return
        if operation == "create":
            yield why, f"Add {{principal: {user}, operation: create, topic: {name or '<prefix>*'}}} to {ACLS}"
        else:
            key = "produce" if operation == "write" else "consume.topics, and the connector's group to consume.groups,"
            yield why, f"Add {name or 'them'} to {key} of {user} in {USERS}"


def _warn_history(model: Model, broker: HostReader, connector: Connector, findings: Findings) -> None:
    """Warn about a declared topic that does not suit a schema history. Debezium creates a missing one correctly."""
    name, properties = connector.config.get(HISTORY_TOPIC), model.nodes[broker.host].properties
    given = broker.given("kafka_topics") if name else None
    # Invalid topics are reported elsewhere.
    with suppress(InputError, AttributeError, KeyError, TypeError):
        for topic in (topic for topic in parse_topics(given or []) if topic.name == name and topic.state != ABSENT):
            time, size, policy = (
                topic.configs.get(key) or stated_value(f"log.{key}", properties) or default
                for key, default in (("retention.ms", "0"), ("retention.bytes", "-1"), (POLICY, "delete"))
            )
            partitions = str(topic.partitions or properties.get("num.partitions", 1))
            if 0 <= (whole_number(time) or 0) < _FIVE_YEARS or (size, policy, partitions) != ("-1", "delete", "1"):
                why = f"{name}: is the schema history of {connector.name}, which needs all its records, in order, to restart"
                fix = (
                    f"Give it partitions: 1, and the config retention.ms: -1, retention.bytes: -1 and {POLICY}: delete"
                )
                findings.warning("connector_rights", (broker.host, "kafka_topics"), None, why, fix)
