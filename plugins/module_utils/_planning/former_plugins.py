# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Name the folders that stay on the hosts when plug-ins leave the inventory: a rollback needs the jars, and the rest may hold data."""

from __future__ import annotations

import re

from .._base.problems import list_hosts
from .._config.property_types import split_list
from .._config.tiered_storage import STORAGE_PATH
from .._files.directories import is_within
from .._model.model import Model, Node
from .._model.results import HostResults, RunResults
from .facts import find_files

_JARS = re.compile(r"/[^:]*/plugin/plugin-[^:/]+")
_OLD_DIRECTORIES = "-RequiresMountsFor="


def describe_former_plugins(model: Model, results: RunResults) -> list[str]:
    """Return one line for all nodes that stop using the same folders."""
    hosts: dict[str, list[str]] = {}
    for host, result in results.items():
        if folders := _find_former(model.nodes[host], result):
            hosts.setdefault(", ".join(folders), []).append(host)
    return [
        f"{list_hosts(names)}: these folders of plug-ins stay, although Kafka will no longer use them: {folders}. "
        "Delete them after the restart if you do not need their content."
        for folders, names in hosts.items()
    ]


def _find_former(node: Node, results: HostResults) -> list[str]:
    state = results.loaded["state"]
    loaded = state["properties"] or {}
    class_path = state["kafka"].get("class_path") if state["kafka"] else ""
    used = set(_JARS.findall(f"{class_path}:{loaded.get(STORAGE_PATH)}"))
    # Only a unit of the collection lists nothing but its data directories and those of the plug-ins.
    for file in find_files(results).get("held", []) if state["known"] else ():
        for line in file["lines"]:
            if line.startswith(_OLD_DIRECTORIES):
                used.update(line.removeprefix(_OLD_DIRECTORIES).split())
    kept = {*node.plugin_dirs, *node.log_dirs, node.metadata_log_dir, *(plugin["folder"] for plugin in node.plugins)}
    for properties in (loaded, state["disk"]["properties"]):
        kept.update([*split_list(properties.get("log.dirs", "")), properties.get("metadata.log.dir", "")])
    former = []
    for path in sorted(used):
        if not any(_overlaps(path, other) for other in kept if other):
            former.append(path)
    return former


def _overlaps(path: str, other: str) -> bool:
    return is_within(path, other) or is_within(other, path)
