# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The properties and other files of a worker."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping

from .._files.java_properties import write_properties
from .._model.connect import ConnectGroup, Worker
from .._results.connect_worker import WorkerFiles
from . import layout
from .log_levels import describe_log_config

JSON = "org.apache.kafka.connect.json.JsonConverter"
# After a crash, a source repeats what it has sent since its last flush.
DEFAULTS = {"key.converter": JSON, "value.converter": JSON, "offset.flush.interval.ms": "10000"}
FIXED = {
    "group.id": layout.GROUP,
    "config.storage.topic": layout.CONFIGS,
    "offset.storage.topic": layout.OFFSETS,
    "status.storage.topic": layout.STATUS,
    "config.providers": layout.PROVIDER,
    f"config.providers.{layout.PROVIDER}.class": "org.apache.kafka.common.config.provider.DirectoryConfigProvider",
    f"config.providers.{layout.PROVIDER}.param.allowed.paths": layout.SECRETS,
    "connector.client.config.override.policy": "All",
    "listeners.https.ssl.client.auth": "required",
    # Otherwise the tasks of a restarted worker wait for five minutes, even if it is back sooner.
    "scheduled.rebalance.max.delay.ms": "0",
}
# Patterns of the properties that kafka_connect_properties must not have, each with what to do instead.
MANAGED = {
    r"(admin\.)?listeners(\..*)?|rest\.(advertised\..*|port|host\.name)": "Set kafka_connect_port or kafka_address instead",
    r"((producer|consumer|admin)\.)?(bootstrap\.servers|security\.protocol|sasl\.(mechanism|jaas\.config)|ssl\.(key|trust)store\..*)": (
        "Remove it: the connection follows from the cluster, or from kafka_connect_connection"
    ),
    r"plugin\.path": "Set kafka_connect_plugins instead",
    r"config\.providers(\..*)?": "Use the key secrets of a connector instead",
    r"group\.id|(config|offset|status)\.storage\..*|connector\.client\.config\.override\.policy": "Remove it",
    r"scheduled\.rebalance\.max\.delay\.ms": "Remove it: with a delay, tasks would stand still during each restart",
}


def advise_managed(key: str) -> str:
    """Return what to do instead of setting a managed property; empty for any other."""
    return next((fix for pattern, fix in MANAGED.items() if re.fullmatch(pattern, key)), "")


def is_managed(key: str) -> bool:
    """Return whether only the collection may set a property."""
    return bool(advise_managed(key))


def describe_properties(connect: ConnectGroup, worker: Worker, login: Mapping[str, str]) -> dict[str, str]:
    """Return a worker's properties. The script prepare-start adds the stores of the REST API."""
    properties = dict(DEFAULTS)
    # Connectors inherit the way to the brokers, but not the worker's identity.
    for key, value in login.items():
        if key.startswith(("security.", "ssl.truststore.")):
            properties |= {f"{client}.{key}": value for client in ("producer", "consumer", "admin")}
    scheme, _separator, address = worker.url.partition("://")
    properties |= {
        **worker.properties,
        **FIXED,
        **login,
        "bootstrap.servers": ",".join(connect.connection.servers),
        "listeners": f"{scheme}://:{worker.port}",
        "rest.advertised.listener": scheme,
        "rest.advertised.host.name": address.rpartition(":")[0],
        "rest.advertised.port": str(worker.port),
    }
    for store in ("config", "offset", "status"):
        properties[f"{store}.storage.replication.factor"] = str(connect.replication_factor)
    if worker.plugins:
        properties["plugin.path"] = ",".join(sorted({plugin["plugin_path"] for plugin in worker.plugins}))
    return properties


def describe_files(
    connect: ConnectGroup, workers: Mapping[str, Worker], host: str, version: str, login: Mapping[str, str]
) -> WorkerFiles:
    """Return the files of one worker. Its SASL login has a file of its own, because no rollback may restore an old password."""
    worker = workers[host]
    sasl = {key: value for key, value in login.items() if key.startswith("sasl.")}
    transport = {key: value for key, value in login.items() if key not in sasl}
    identity: layout.WorkerFile = {
        "name": host,
        "cluster": worker.cluster,
        "workers": {name: workers[name].url for name in connect.workers},
        "jmx_port": worker.jmx_port,
    }
    log_file, log_config = describe_log_config(worker, version)
    return {
        "properties": write_properties(describe_properties(connect, worker, transport)),
        "login": write_properties(sasl),
        "worker": f"{json.dumps(identity, indent=2, sort_keys=True)}\n",
        "log_file": log_file,
        "log_config": log_config,
    }
