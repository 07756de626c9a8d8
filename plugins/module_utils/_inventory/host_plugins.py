# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read kafka_plugins and kafka_plugin_dirs, and check that the files can be had and the directories be used."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any, Optional

from .._artifact.catalogue import DIGEST, ArtifactError
from .._artifact.source import find_refusal
from .._base import values
from .._base.problems import Findings
from .._base.program_dirs import PROGRAM_DIRS, USUAL
from .._files.directories import is_within
from .._model.model import Model, Node
from .._model.settings import Plugin

VARIABLE, DIRECTORIES = "kafka_plugins", "kafka_plugin_dirs"
# Each file gets a folder of its own, so that installing it does not affect what a running node would load.
ROOT, COMPONENT = USUAL, "plugin"
REQUIRED, OPTIONAL = ("file", "digest"), ("source", "tiered_storage")
ARCHIVES = (".zip", ".tar", ".tar.gz", ".tgz")
EXAMPLE = '[{"file": "reporter-1.2.jar", "digest": "sha256:…", "source": "/srv/plugins"}]'
_FILE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._+-]*")


def parse_plugins(value: Any) -> list[Plugin]:
    """Return the plug-ins, each with its `folder` on the host, and the `version` and `catalogue` with which it is installed."""
    plugins: list[Plugin] = values.parse_elements(value, _parse_plugin, "plug-ins", EXAMPLE)
    names = [plugin["file"] for plugin in plugins]
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise values.BadValueError(f"{', '.join(twice)} is listed twice", "Remove one of them")
    return plugins


def _parse_plugin(value: Any) -> Plugin:
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping", f"Use a list such as {EXAMPLE}")
    if unknown := [str(key) for key in value if key not in (*REQUIRED, *OPTIONAL)]:
        raise values.BadValueError(f"unknown: {', '.join(unknown)}", f"Valid keys are {', '.join(REQUIRED + OPTIONAL)}")
    file, digest = (str(value.get(key) or "").strip() for key in REQUIRED)
    if not _FILE.fullmatch(file) or not file.endswith((".jar", *ARCHIVES)):
        fix = f"Use a name that ends in .jar, {', '.join(ARCHIVES)}, and put its folder or address into source"
        raise values.BadValueError("file is not the name of a jar or an archive", fix)
    if not DIGEST.match(digest := digest.lower()):
        fix = "Use sha256: or sha512:, followed by the checksum that its publisher gives"
        raise values.BadValueError(f"{file} has no valid digest, so it cannot be verified", fix)
    version = f"{file}-{digest.partition(':')[2][:12]}"
    layout = {"kind": "file", "install_as": file, "key_files": [file]} if file.endswith(".jar") else {"kind": "jars"}
    entry = {**layout, "file": file, "verify": ["*.jar"], "versions": {version: {"digests": {"any": digest}}}}
    return {
        "file": file,
        "source": values.parse_source(value["source"]) if value.get("source") else "",
        "tiered_storage": values.yes_or_no(value.get("tiered_storage", False)),
        "version": version,
        "folder": f"{ROOT}/{COMPONENT}/{COMPONENT}-{version}",
        "catalogue": {COMPONENT: entry},
    }


def place_plugins(plugins: list[Plugin], roles: list[str], program_dir: str) -> list[Plugin]:
    """Return the plug-ins that a node with these roles needs, with their folders in its kafka_program_dir."""
    needed = (plugin for plugin in plugins if "broker" in roles or not plugin["tiered_storage"])
    return [{**plugin, "folder": program_dir + plugin["folder"].removeprefix(ROOT)} for plugin in needed]


def parse_directories(value: Any) -> list[str]:
    """Return the directories that plug-ins may write to."""
    directories = values.parse_elements(value, values.parse_service_directory, "directories", '["/srv/tiered-cache"]')
    return list(dict.fromkeys(directories))


def check_plugins(model: Model, sources: Mapping[str, str], findings: Findings) -> None:
    """Report plug-ins that their source does not have, and directories that overlap Kafka's own. `sources` has kafka_artifacts by host."""
    known: dict[str, Optional[ArtifactError]] = {}
    for node in model.nodes.values():
        _check_directories(node, findings)
    declared = {(host, VARIABLE): node.plugins for host, node in model.nodes.items()}
    declared |= {(host, "kafka_connect_plugins"): worker.plugins for host, worker in model.workers.items()}
    for (host, variable), plugins in declared.items():
        for plugin in plugins:
            source = plugin["source"] or sources[host]
            cache_key = json.dumps([plugin, source])
            if cache_key not in known:
                known[cache_key] = _find_refusal(plugin, source)
            if error := known[cache_key]:
                findings.problem((host, variable), plugin["file"], error.why, error.fix)


def _find_refusal(plugin: Plugin, source: str) -> Optional[ArtifactError]:
    fix = "Set its source to the folder that has the file: https://…, file:///… on the hosts, or /… on the control node"
    if source == "official":
        return ArtifactError("a plug-in has no official address", fix)
    refusal = find_refusal(plugin["catalogue"], COMPONENT, plugin["version"], source)
    return ArtifactError(f"not found in {source} on the control node", fix) if refusal else None


def _check_directories(node: Node, findings: Findings) -> None:
    for path in node.plugin_dirs:
        for own in (*node.log_dirs, node.metadata_log_dir, *PROGRAM_DIRS, "/etc/kafka"):
            if is_within(path, own) or is_within(own, path):
                why = f"overlaps {own}, which must hold only Kafka's own files"
                findings.problem((node.name, DIRECTORIES), path, why, "Use a directory of its own")
