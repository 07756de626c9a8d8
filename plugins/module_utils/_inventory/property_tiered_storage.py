# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that tiered storage can work. A broker may notice some of these mistakes only minutes after its turn, and then stop."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator
from functools import partial

from .._base.problems import Findings
from .._base.values import HIDDEN_DIRECTORIES
from .._config import tiered_storage as tiered
from .._config.listener import find_protocol
from .._files.directories import is_within
from .._model.model import Model, Node
from .host_plugins import DIRECTORIES, VARIABLE

PAGE = "docs/plugins.md"
# What kafka.service may write to on every host. Its /tmp is a private, empty one.
WRITABLE = ("/var/cache/kafka", "/tmp")  # noqa: S108 (nothing is written here)
_DIRECTORY_KEY = re.compile(r"cache.*(path|dir)$|[._](root|dir|directory)$")


def check_tiered_storage(model: Model, findings: Findings) -> None:
    """Report what keeps the brokers that have tiered storage from using it."""
    for node in (node for node in model.nodes.values() if node.is_broker and tiered.is_enabled(node)):
        for key, value, why, fix in _find_problems(node):
            findings.problem((node.name, key), value, why, fix)
        for key, path in _list_paths(node):
            if _DIRECTORY_KEY.search(key) and not HIDDEN_DIRECTORIES.match(path):
                _check_directory(node, key, path, findings)


def _find_problems(node: Node) -> Iterator[tuple[str, str | None, str, str]]:
    """Yield a property, its value, the reason and what to do."""
    given, declare = node.properties, f"list the plug-in's files in {VARIABLE} with tiered_storage: true ({PAGE})"
    if not given.get(tiered.STORAGE_CLASS):
        why = (
            f"missing, although {tiered.ENABLED} is true: Kafka has no storage plug-in of its own, and would not start"
        )
        yield tiered.STORAGE_CLASS, None, why, f"Set it to the class of a plug-in, and {declare}"
    if tiered.STORAGE_PATH in given and any(plugin["tiered_storage"] for plugin in node.plugins):
        why = f"the collection sets it, because {VARIABLE} has a plug-in with tiered_storage: true"
        yield tiered.STORAGE_PATH, given[tiered.STORAGE_PATH], why, "Remove it"
    for key in (tiered.STORAGE_PATH, tiered.METADATA_PATH):
        if any(
            HIDDEN_DIRECTORIES.match(path) or is_within(path, WRITABLE[1]) for path in given.get(key, "").split(":")
        ):
            yield (
                key,
                given[key],
                "is in a directory that systemd hides from kafka.service",
                f"Remove it, and {declare}",
            )
    for key, path in _list_paths(node):
        if HIDDEN_DIRECTORIES.match(path):
            fix = f"Use a place such as /srv; if the plug-in writes there, add the directory to {DIRECTORIES}"
            yield key, path, "is in a directory that systemd hides from kafka.service", fix
    if node.found_properties and tiered.needs_connection(given):
        listener = given.get(tiered.LISTENER, "")
        if not listener or find_protocol(node.found_properties, listener) != "PLAINTEXT":
            prefix = tiered.find_prefix(given, tiered.METADATA_PREFIX) + tiered.CLIENT
            why = "the client for the remote metadata cannot connect, and the collection has no login for it in a found cluster"
            fix = f"Set {prefix}bootstrap.servers, and with the same prefix the security settings of a client ({PAGE})"
            yield tiered.LISTENER, listener or None, why, fix


def _list_paths(node: Node) -> Iterator[tuple[str, str]]:
    prefixes = tuple(tiered.find_prefix(node.properties, key) for key in tiered.PREFIXES)
    for key, value in node.properties.items():
        if key.startswith(prefixes) and value.startswith("/"):
            yield key, posixpath.normpath(f"/{value.lstrip('/')}")


def _check_directory(node: Node, key: str, path: str, findings: Findings) -> None:
    where, is_cache, declare = (node.name, key), "cache" in key, f"Add that directory to {DIRECTORIES}"
    writable = (*WRITABLE, *node.plugin_dirs, *node.log_dirs, node.metadata_log_dir, node.app_log_dir)
    if is_cache and (shared := _find_overlaps(node, path)):
        why = f"overlaps {', '.join(shared)}, and a plug-in may empty its cache at every start"
        findings.problem(where, path, why, f"Give the cache a directory of its own, and add that to {DIRECTORIES}")
    elif not any(is_within(path, directory) for directory in writable):
        # A plug-in certainly writes to its cache. It may only read another directory.
        report = findings.problem if is_cache else partial(findings.warning, "plugin_directory")
        report(where, path, "names a directory that is read-only for kafka.service", declare)
    elif is_cache and path not in (*WRITABLE, *node.plugin_dirs):
        why = "names a directory that the collection does not create"
        findings.warning("plugin_directory", where, path, why, declare)


def _find_overlaps(node: Node, cache: str) -> list[str]:
    """Return what would be deleted with the content of a cache, and the data directories that it lies in."""
    data = (*node.log_dirs, node.metadata_log_dir)
    others = (node.app_log_dir, *(path for key, path in _list_paths(node) if "cache" not in key))
    inside = {path for path in (*data, *others) if is_within(path, cache)}
    return sorted(inside | {path for path in data if is_within(cache, path)})
