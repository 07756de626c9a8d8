# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the hosts of the group kafka_connect."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from pathlib import PurePath

from .._base import values
from .._base.endpoint import Endpoint
from .._connect import layout
from .._connect.connector_config import is_literal_secret
from .._connect.worker_config import advise_managed, is_managed
from .._files.directories import is_within
from .._model.connect import Worker
from .._model.model import Cluster, Model
from .._model.settings import Plugin
from .cluster_conflicts import OWN_DIRECTORIES
from .connect_variables import Entry
from .variable_reader import HostReader

PROPERTIES, PLUGINS, DIRECTORIES = "kafka_connect_properties", "kafka_connect_plugins", "kafka_connect_plugin_dirs"


def read_worker(model: Model, cluster: Cluster, reader: HostReader) -> Worker:
    """Return the worker of a host."""
    entry = Entry(reader, PROPERTIES, reader.get(PROPERTIES))
    properties = entry.read_all(values.property_value)
    port = reader.get("kafka_connect_port")
    _check_directories(model, reader)
    return Worker(
        name=reader.host,
        cluster=cluster.name,
        address=reader.address(),
        url=f"https://{Endpoint(reader.address(), port)}",
        port=port,
        jmx_port=reader.get("kafka_connect_jmx_port"),
        heap=reader.get("kafka_connect_heap"),
        program_dir=reader.get("kafka_program_dir"),
        properties=entry.drop(properties, _find_property_problems(properties)),
        log_levels=reader.levels("kafka_connect_log_levels"),
        plugins=[_place_plugin(plugin, reader) for plugin in reader.get(PLUGINS)],
        plugin_dirs=reader.get(DIRECTORIES),
        authority=_find_authority(cluster),
    )


def _find_authority(cluster: Cluster) -> str:
    """Return a folder next to that of the cluster's CA. No cluster's name begins with an underscore, or has an @."""
    folder = PurePath(cluster.tls_dir)
    # Clusters may share a folder, and inventories with different folders may use the same name for a cluster.
    suffix = "" if folder.name == cluster.name else f"@{folder.name}"
    return str(folder.parent / f"_connect-{cluster.name}{suffix}")


def _place_plugin(plugin: Plugin, reader: HostReader) -> Plugin:
    if plugin["tiered_storage"]:
        reader.report(PLUGINS, plugin["file"], values.BadValueError("tiered_storage is for brokers", "Remove that key"))
    main = plugin["beside"] or plugin["file"]
    versions = sorted(other["version"] for other in reader.get(PLUGINS) if main in (other["file"], other["beside"]))
    # Connect gives each child of an entry of plugin.path one class loader, with the jars at any depth below that child.
    if len(versions) == 1:
        root = f"{layout.PLUGINS}/{plugin['version']}"
        path = f"{root}/plugin"
    else:
        # Each set of files has its own folder, so that a running or rolled-back worker never sees another set.
        root = path = f"{layout.PLUGINS}/{main}+{hashlib.sha256(' '.join(versions).encode()).hexdigest()[:12]}"
    return {**plugin, "folder": f"{root}/plugin/plugin-{plugin['version']}", "plugin_path": path}


def _find_property_problems(properties: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    for key, value in properties.items():
        if is_managed(key):
            yield key, "managed by the collection", advise_managed(key)
        elif is_literal_secret(key, value):
            yield key, "a secret, which plans would show", "Move it to the secrets of each connector that needs it"
        elif not values.PROPERTY_KEY.fullmatch(key):
            yield key, "not a property name", "Use Kafka's own name, such as value.converter"


def _check_directories(model: Model, reader: HostReader) -> None:
    """Report a directory that would give the worker's user the files of another service, or its own configuration."""
    taken = [*OWN_DIRECTORIES, layout.FOLDER, layout.HOME]
    for service in model.services[reader.host]:
        taken += service.directories.values()
    if node := model.nodes.get(reader.host):
        taken += [*node.log_dirs, node.metadata_log_dir, node.app_log_dir, *node.plugin_dirs]
    for path in reader.get(DIRECTORIES):
        if other := next((other for other in taken if is_within(path, other) or is_within(other, path)), ""):
            reader.report(DIRECTORIES, path, values.BadValueError(f"overlaps {other}", "Use a directory of its own"))
