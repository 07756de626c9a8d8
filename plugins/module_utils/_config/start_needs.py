# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""List the paths that a node's unit, JVM options and properties name, and that must be usable when Kafka starts."""

from __future__ import annotations

import posixpath
import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple
from urllib.parse import unquote

from . import tiered_storage as tiered
from .found import STORES
from .listener import find_protocol, name_controller_listeners, read_listeners
from .oauth import KEYS_URL
from .property_types import split_list

# What a path must be. systemd itself opens those that only have to be PRESENT.
PRESENT, READABLE, PROGRAM, JARS, WRITABLE, CACHE = "present", "readable", "program", "jars", "writable", "cache"
_UNIT_SETTINGS = {
    "ExecStart": PROGRAM,
    "ExecStartPre": PROGRAM,
    "ExecStartPost": PROGRAM,
    "EnvironmentFile": PRESENT,
    "WorkingDirectory": PRESENT,
    "ReadOnlyPaths": PRESENT,
    "ReadWritePaths": PRESENT,
}
# Any other system property may just as well name a file that is yet to be written.
_INPUT_OPTION = re.compile(
    r"(-D(?:log4j2?\.configuration(?:File)?|java\.security\.(?:auth\.login\.config|krb5\.conf|properties)"
    r"|javax\.net\.ssl\.(?:key|trust)Store|com\.sun\.management\.[\w.]+\.file))==?(?:file:(?://)?)?(/[^,]+)"
)
_AGENT = re.compile(r"(-javaagent|-agentpath):([^=]+)(?:=(?:.*:)?\d+:(/.+))?")
_LOG_FILE = re.compile(r"(-Xlog)(?:gc:|:[^:]*:(?:file=)?)(/[^:]+)")
_JAAS_FILE = re.compile(r"""\b(?:keyTab|ssl\.(?:key|trust)store\.location)\s*=\s*["'](/[^"']+)""")
_REFERENCE = re.compile(r"\$\{([^}:]+):(/[^}:]*):([^}]*)\}")


class Need(NamedTuple):
    """A path, what it must be, and the setting that names it."""

    path: str
    kind: str
    named_by: str


def list_needs(unit: str, options: Sequence[str], properties: Mapping[str, str]) -> list[Need]:
    """Return each need once. `unit` is the text of the unit, followed by that of its drop-ins."""
    found: dict[tuple[str, str], Need] = {}
    for need in (*_read_unit(unit), *_read_options(options), *_read_properties(properties)):
        # Only systemd or Kafka can resolve a path with a variable.
        if need.path.startswith("/") and not re.search("[$%]", need.path):
            found.setdefault((need.path, need.kind), need)
    return list(found.values())


def _read_unit(text: str) -> Iterator[Need]:
    """Yield the paths as they are written; an optional one begins with a hyphen."""
    settings: dict[str, list[str]] = {}
    for line in text.replace("\\\n", " ").splitlines():
        key, _equals, value = (part.strip() for part in line.partition("="))
        if key in _UNIT_SETTINGS:
            settings[key] = [*settings.get(key, ()), value] if value else []
    for key, values in settings.items():
        for value in values:
            for path in _split_paths(key, value):
                yield Need(path, _UNIT_SETTINGS[key], f"{key} of the unit")


def _split_paths(key: str, value: str) -> list[str]:
    if key in ("EnvironmentFile", "WorkingDirectory"):
        return [] if "*" in value else [value]
    try:
        words = shlex.split(value)
    except ValueError:  # systemd's quoting is not quite that of a shell
        words = value.split()
    return words[:1] if key.startswith("Exec") else words


def _read_options(options: Sequence[str]) -> Iterator[Need]:
    for previous, option in zip(["", *options], options):
        if previous == "-cp":
            yield from _read_class_path(option, "the class path")
        elif match := _AGENT.match(option) or _INPUT_OPTION.match(option):
            name, *paths = match.groups()
            yield from (Need(path, READABLE, name) for path in paths if path)
        elif match := _LOG_FILE.match(option):
            yield Need(posixpath.dirname(match[2]), WRITABLE, match[1])


def _read_class_path(text: str, named_by: str) -> Iterator[Need]:
    for entry in text.split(":"):
        yield Need(entry.removesuffix("/*"), JARS if entry.endswith("/*") else READABLE, named_by)


def _read_properties(properties: Mapping[str, str]) -> Iterator[Need]:
    for key, value in properties.items():
        yield from _read_references(key, properties)
        if not _is_used(key, properties):
            continue
        if key.endswith((*STORES, "credentials.path", "credentials.file")):
            yield Need(value.strip(), READABLE, key)
        elif key in (tiered.STORAGE_PATH, tiered.METADATA_PATH):
            yield from _read_class_path(value, key)
        elif key.endswith("chunk.cache.path"):
            yield Need(value, CACHE, key)
        elif key.endswith(KEYS_URL):
            yield Need(unquote(re.sub("^file:(//)?", "", value)), READABLE, key)
        elif key.endswith("sasl.jaas.config"):
            yield from (Need(path, READABLE, key) for path in _JAAS_FILE.findall(value))


def _read_references(key: str, properties: Mapping[str, str]) -> Iterator[Need]:
    """Yield the files of config providers. Kafka resolves every property, even one that it does not use."""
    for provider, path, name in _REFERENCE.findall(properties[key]):
        if provider in split_list(properties.get("config.providers", "")):
            class_name = properties.get(f"config.providers.{provider}.class", "").strip()
            if class_name.endswith(".FileConfigProvider"):
                yield Need(path, READABLE, key)
            elif class_name.endswith(".DirectoryConfigProvider"):
                yield Need(posixpath.join(path, name), READABLE, key)


def _is_used(key: str, properties: Mapping[str, str]) -> bool:
    """Return whether the node acts on a property. All nodes may share a file that has settings for other roles and listeners."""
    if key.startswith(("remote.log.", *(tiered.find_prefix(properties, prefix) for prefix in tiered.PREFIXES))):
        return tiered.has_switch(properties) and "broker" in properties.get("process.roles", "")
    if not key.startswith("listener.name.") and key not in STORES:
        return True
    names = [*(listener.name for listener in read_listeners(properties)), *name_controller_listeners(properties)]
    for name in names:
        prefix = f"listener.name.{name.lower()}."
        applies = key.startswith(prefix) or (key in STORES and prefix + key not in properties)
        if applies and (not key.endswith(STORES) or find_protocol(properties, name).endswith("SSL")):
            return True
    return False
