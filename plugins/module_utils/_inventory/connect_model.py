# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add the workers of Kafka Connect to the model, with their connectors and mirrors."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from .._access.declared import list_passwords
from .._base import values
from .._base.addresses import is_loopback
from .._base.mechanisms import SCRAM_512
from .._base.problems import Findings, list_hosts
from .._connect import layout
from .._connect.connector_config import find_config_problems, select_secrets
from .._connect.logins import SecretFiles, Secrets
from .._model.connect import ABSENT, ConnectGroup, Connection, Connector, Worker
from .._model.model import Cluster, Model
from .components import CONNECT
from .connect_mirrors import check_mirrors, find_connection, read_mirror
from .connect_secrets import list_connections
from .connect_variables import (
    CONNECTION,
    CONNECTORS,
    MIRRORS,
    PASSWORD,
    Entry,
    parse_new_password,
    parse_secret,
    read_connection,
    read_state,
)
from .connect_warnings import warn_about_group
from .connect_workers import PLUGINS, PROPERTIES, read_worker
from .security_users import USERS
from .variable_reader import HostReader

Readers = Mapping[str, HostReader]


def add_connect(model: Model, hosts: list[str], readers: Readers, findings: Findings) -> Model:
    """Return the model with the workers on these hosts."""
    workers = {}
    for host in sorted(hosts):
        name = readers[host].get("kafka_cluster_name")
        if name in model.clusters and model.clusters[name].brokers:
            workers[host] = read_worker(model, model.clusters[name], readers[host])
        elif name:
            why = f"this host is in the group {CONNECT}, but no host of kafka_brokers belongs to that cluster"
            fix = "Correct the name. If the collection is not to manage these workers, rename their group"
            findings.problem((host, "kafka_cluster_name"), name, why, fix)
    groups = {}
    for name, cluster in model.clusters.items():
        if own := [worker for worker in workers.values() if worker.cluster == name]:
            _check_agreement(own, readers, findings)
            groups[name] = _read_group(model, cluster, [worker.name for worker in own], readers)
            _check_logins(model, groups[name], readers, findings)
    check_mirrors(groups.values(), findings)
    _check_unread(hosts, readers, findings)
    model = replace(model, workers=workers, connect=groups)
    for group in groups.values():
        warn_about_group(model, group, readers, findings)
        _refer_to_secrets(group, workers, readers[group.workers[0]])
    return model


def _refer_to_secrets(group: ConnectGroup, workers: Mapping[str, Worker], reader: HostReader) -> None:
    """Replace the secrets that stand among other settings with references to their files, because the model is a fact."""
    files = SecretFiles(Secrets(str(reader.given(PASSWORD) or "")))
    configs = [(layout.USER, workers[host].properties) for host in group.workers]
    configs += [(name, connector.config) for name, connector in group.connectors.items()]
    for owner, config in configs:
        config.update({key: files.refer(f"{owner}-{key}", value) for key, value in select_secrets(config).items()})


def _check_agreement(workers: list[Worker], readers: Readers, findings: Findings) -> None:
    """Report what would make a task behave differently from one worker to the next. The values may be secret."""
    shared = {}
    for worker in workers:
        reader = readers[worker.name]
        shared[worker.name] = {
            **{name: reader.get(name) for name in (PASSWORD, CONNECTION, CONNECTORS, MIRRORS)},
            PLUGINS: {plugin["version"] for plugin in worker.plugins},
            PROPERTIES: {key: value for key, value in worker.properties.items() if ".converter" in key},
        }
        if len(workers) > 1 and is_loopback(worker.address):
            why, fix = "a loopback address, which other workers cannot reach", "Use the address that they connect to"
            findings.problem((worker.name, "kafka_address"), worker.address, why, fix)
    first = workers[0]
    for name, value in shared[first.name].items():
        if others := [host for host, own in shared.items() if own[name] != value]:
            why = f"{'its converters differ' if name == PROPERTIES else 'differs'} from the value on {first.name}"
            findings.problem((list_hosts(others), name), None, why, f"Set it once for all workers of {first.cluster}")


def _check_unread(workers: list[str], readers: Readers, findings: Findings) -> None:
    """Report declarations that no worker has. Other hosts may share those of workers, through a group or -e."""
    for name in (CONNECTORS, MIRRORS):
        for host, reader in readers.items():
            if (given := reader.given(name)) and not any(
                readers[worker].written(name) is reader.written(name) or readers[worker].given(name) == given
                for worker in workers
            ):
                fix = f"Add workers for the cluster to the group {CONNECT} and set it for them, or remove it"
                findings.problem((host, name), None, "has no effect, because no worker has this value", fix)


def _read_group(model: Model, cluster: Cluster, hosts: list[str], readers: Readers) -> ConnectGroup:
    reader = readers[hosts[0]]
    group = ConnectGroup(cluster.name, hosts, _read_own_connection(cluster, reader), cluster.replication_factor)
    users = list_passwords(readers[cluster.brokers[0]].given(USERS))
    connectors, mirrors = (Entry(reader, name, reader.get(name)) for name in (CONNECTORS, MIRRORS))
    has_secrets = False
    for name in connectors.given:
        entry = connectors.open(name)
        connector = group.connectors[name] = _read_connector(name, entry)
        if connector.state != ABSENT:
            _check_user(cluster, group.connection, connector, entry, users)
            has_secrets |= bool(entry.given.get("secrets"))
    for name in mirrors.given:
        group.mirrors[name] = read_mirror(model, group, name, mirrors.open(name))
        for taken in filter(group.connectors.get, layout.name_mirror_connectors(name)):
            connectors.refuse(taken, f"the mirror {name} has a connector with this name", "Rename one of them")
    has_logins = any(connection.user or connection.certificate_file for connection in list_connections(group))
    _check_password(reader, has_secrets or has_logins)
    return group


def _read_own_connection(cluster: Cluster, reader: HostReader) -> Connection:
    entry = Entry(reader, CONNECTION, reader.get(CONNECTION))
    if cluster.is_found:
        return read_connection(entry)
    if entry.given:
        entry.refuse("", "has no effect, because it is only for kafka_security: found", "Remove it")
    return find_connection(cluster, layout.USER)


def _check_password(reader: HostReader, is_needed: bool) -> None:
    if reader.get(PASSWORD):
        try:
            parse_new_password(reader.given(PASSWORD))
        except values.BadValueError as bad:
            reader.report(PASSWORD, None, bad)
    elif is_needed and PASSWORD not in reader.refused:
        why = "missing, but the workers have a login or other secrets"
        reader.report(PASSWORD, None, values.BadValueError(why, "Set it from a vault, for all workers of the cluster"))


def _read_connector(name: str, entry: Entry) -> Connector:
    if (state := read_state(entry, name)) == ABSENT:
        return Connector(name, state, {})
    entry.allow("config", "secrets", "user", "state")
    user, settings, secrets = entry.read("user", values.parse_text), entry.open("config"), entry.open("secrets")
    settings.require("connector.class", "Name the class that the plug-in's manual gives")
    config = settings.read_all(values.property_value)
    secret_keys = dict.fromkeys(secrets.read_all(parse_secret), "")
    for key, why, fix in find_config_problems(secret_keys, bool(user)):
        secrets.refuse(key, why, fix)
    twice = [(key, "is also in secrets", "Remove it from config") for key in secret_keys if key in config]
    config = settings.drop(config, twice)
    return Connector(name, state, settings.drop(config, find_config_problems(config, bool(user))), user)


def _check_user(
    cluster: Cluster, connection: Connection, connector: Connector, entry: Entry, users: Collection[str]
) -> None:
    if not connector.user:
        keys = [*connector.config, *entry.open("secrets").given]
        if connection.user and not any(".override.sasl." in key or ".override.ssl." in key for key in keys):
            entry.require("user", f"Name a user from {USERS}: connectors do not inherit the workers' login")
    elif not connection.user:
        entry.refuse("user", f"has no effect, because the workers use {connection.protocol}", "Remove it")
    elif connector.user in cluster.super_users:
        why = f"{connector.user} is a super user, and every connector can read its password"
        entry.refuse("user", why, f"Give the connector its own user in {USERS}")
    elif connector.user not in users:
        why = f"{connector.user} has no password in {USERS} of {cluster.brokers[0]}"
        entry.refuse("user", why, "Declare the user there, with a password and the connector's topics")


def _check_logins(model: Model, group: ConnectGroup, readers: Readers, findings: Findings) -> None:
    """Report secured clusters on which the users of the workers and mirrors could not log in, or are declared a second time."""
    logins = [(group.cluster, layout.USER)]
    for mirror in group.mirrors.values():
        if mirror.state != ABSENT:
            logins += [(group.cluster, mirror.target.user), (mirror.source_cluster, mirror.source.user)]
    for name, user in logins:
        cluster = model.clusters.get(name)
        if not (cluster and cluster.secured and cluster.brokers):
            continue
        if not cluster.login_servers:
            why = f"Connect needs a listener with {SCRAM_512} that has no bind_address or certificate of its own"
            fix = "Add one: kafka_listeners: {connect: {port: 9097, protocol: SASL_SSL}}"
            findings.problem((name, "kafka_listeners"), None, why, fix)
        declared = readers[cluster.brokers[0]].given(USERS)
        for variable, names in ((USERS, declared), ("kafka_super_users", cluster.super_users)):
            if isinstance(names, (dict, list)) and user in names:
                findings.problem((name, variable), user, "the collection manages this user for Connect", "Remove it")
