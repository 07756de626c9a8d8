# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the plug-ins, their directories and the way to their sources, and check that the files can be had and the directories be used."""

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
REQUIRED, OPTIONAL = ("file", "digest"), ("source", "username", "password", "beside", "tiered_storage")
ARCHIVES = (".zip", ".tar", ".tar.gz", ".tgz")
EXAMPLE = '[{"file": "reporter-1.2.jar", "digest": "sha256:…", "source": "/srv/plugins"}]'
UNENCRYPTED = "goes unencrypted to an http:// address, so anyone on the way can read it"
_FILE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._+-]*")


def parse_plugins(value: Any) -> list[Plugin]:
    """Return the plug-ins of a node."""
    plugins = _parse_entries(value)
    if files := [plugin["file"] for plugin in plugins if plugin["beside"]]:
        why = f"{', '.join(files)} needs no beside, because a node's plug-ins already share a class path"
        raise values.BadValueError(why, "Remove that key. Give a storage manager's driver tiered_storage: true instead")
    return plugins


def parse_worker_plugins(value: Any) -> list[Plugin]:
    """Return the plug-ins of a worker, each of which may join another one."""
    plugins = _parse_entries(value)
    mains = {plugin["file"]: plugin["beside"] for plugin in plugins}
    choices = ", ".join(file for file, main in mains.items() if not main) or "add its entry, without beside"
    for file, main in mains.items():
        fix = f"Remove beside, or set it to the file of the connector that needs {file}: {choices}"
        if main == file:
            raise values.BadValueError(f"{file} is beside itself", fix)
        if main and main not in mains:
            raise values.BadValueError(f"{file} is beside {main}, which is not the file of any entry", fix)
        if main and mains[main]:
            raise values.BadValueError(f"{file} is beside {main}, which has beside too", fix)
    return plugins


def parse_username(value: Any) -> str:
    """Return the user name of a source's login."""
    name = values.parse_text(value)
    if ":" in name:
        why = "a user name with a colon, which HTTP's basic authentication does not allow"
        raise values.BadValueError(why, "Use the name alone, and set the password separately", secret=True)
    return name


def parse_password(value: Any) -> str:
    """Return the password of a source's login verbatim."""
    if not isinstance(value, str) or value != value.strip():
        why = "a password that is not a string, or has whitespace or a line break around it"
        raise values.BadValueError(why, "Quote it, and remove the whitespace, also inside a vault", secret=True)
    return value


def parse_direct_hosts(value: Any) -> list[str]:
    """Return the servers and domains that the hosts reach without their proxy."""
    return values.parse_elements(value, _parse_direct_host, "hosts or domains", '["files.example.com"]')


def _parse_direct_host(value: Any) -> str:
    try:
        return values.parse_address(values.parse_text(value).removeprefix("."))
    except values.BadValueError as bad:
        fix = (
            "List each name or IP address alone, without port, prefix length or *. example.com includes its subdomains"
        )
        raise values.BadValueError("not a host or domain", fix, secret="@" in str(value)) from bad


def _parse_entries(value: Any) -> list[Plugin]:
    """Return the plug-ins, each with its `folder` on the host, and the `version` and `catalogue` with which it is installed."""
    plugins: list[Plugin] = values.parse_elements(value, _parse_discreetly, "plug-ins", EXAMPLE, secret=True)
    names = [plugin["file"] for plugin in plugins]
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise values.BadValueError(f"{', '.join(twice)} is listed twice", "Remove one of them")
    return plugins


def _parse_discreetly(value: Any) -> Plugin:
    """Parse an entry. If it is invalid and may have a password, even under a mistyped key, show only its file."""
    try:
        return _parse_plugin(value)
    except values.BadValueError as bad:
        given = value if isinstance(value, dict) else {}
        if "@" not in str(value) and given.keys() <= {*REQUIRED, "source", "beside", "tiered_storage"}:
            raise
        file = str(given.get("file"))
        raise values.BadValueError(f"{file}: {bad.why}" if _FILE.fullmatch(file) else bad.why, bad.fix, True) from bad


def _parse_plugin(value: Any) -> Plugin:
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping", f"Use a list such as {EXAMPLE}")
    if unknown := [str(key) for key in value if key not in (*REQUIRED, *OPTIONAL)]:
        # YAML makes a key of whatever follows a comma in a password without quotes.
        why = "has an unknown key, or a password that needs quotes" if "password" in value else ""
        fix = f"Valid keys are {', '.join(REQUIRED + OPTIONAL)}"
        raise values.BadValueError(why or f"unknown: {', '.join(unknown)}", fix)
    file, digest = (str(value.get(key) or "").strip() for key in REQUIRED)
    if not _FILE.fullmatch(file) or not file.endswith((".jar", *ARCHIVES)):
        fix = f"Use a name that ends in .jar, {', '.join(ARCHIVES)}, and put its folder or address into source"
        raise values.BadValueError("file is not the name of a jar or an archive", fix)
    if not DIGEST.match(digest := digest.lower()):
        fix = "Use sha256: or sha512:, followed by the checksum that its publisher gives"
        raise values.BadValueError(f"{file} has no valid digest, so it cannot be verified", fix)
    if (beside := str(value.get("beside") or "").strip()) and not _FILE.fullmatch(beside):
        raise values.BadValueError("beside is not the name of a file", "Copy the key file of the connector's entry")
    # Workers agree if their versions do, so a version says which plug-in the file joins.
    version = f"{beside}{'+' if beside else ''}{file}-{digest.partition(':')[2][:12]}"
    source = values.parse_source(value["source"]) if value.get("source") else ""
    layout = {"kind": "file", "install_as": file, "key_files": [file]} if file.endswith(".jar") else {"kind": "jars"}
    entry = {**layout, "file": file, "verify": ["*.jar"], "versions": {version: {"digests": {"any": digest}}}}
    return {
        "file": file,
        "source": source,
        "username": _parse_login(value, source),
        "beside": beside,
        "tiered_storage": values.yes_or_no(value.get("tiered_storage", False)),
        "version": version,
        "folder": f"{ROOT}/{COMPONENT}/{COMPONENT}-{version}",
        "plugin_path": "",
        "catalogue": {COMPONENT: entry},
    }


def _parse_login(entry: Mapping[str, Any], source: str) -> str:
    """Check the login of an entry, and return only its user name, because the model is a fact."""
    username, password = parse_username(entry.get("username", "")), parse_password(entry.get("password", ""))
    if bool(username) != bool(password):
        raise values.BadValueError("has only one of username and password", "Set both or neither")
    if username and source and not source.startswith(("http://", "https://")):
        raise values.BadValueError("has a login, but its source is not a web server", "Remove username and password")
    return username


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
            if plugin["username"] and source.startswith("http://"):
                why, fix = f"its password {UNENCRYPTED}", "Use an https:// address as its source"
                findings.warning("security_check_off", (host, variable), plugin["file"], why, fix)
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
