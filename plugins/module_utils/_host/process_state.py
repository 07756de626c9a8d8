# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what a Kafka process has loaded, from the copies and digests that its unit saves at each start.

The copies are valid only for the start that saved them, identified by systemd's invocation id.
"""

from __future__ import annotations

import glob
import hashlib
import os
import re
from collections.abc import Iterable
from typing import Optional

from .._base.identity import LISTENER_FILES
from .._base.secrets import SECRET_VALUE, digest_secret
from .._config.found import MARK
from .._config.links import MECHANISM_KEYS
from .._config.listener import ADVERTISED, BETWEEN_BROKERS, BROKERS_PROTOCOL
from .._config.secret_values import is_secret
from .._files.java_properties import parse_properties, replace_escapes
from .._results.process_info import LoadedJava, LoadedKafka, LoadedLogConfig, StartSettings, UnitState
from .info import read_text

FOLDER = "/run/kafka/loaded"
CONFIG_FOLDER = "/etc/kafka"
STATE, PROPERTIES, OPTIONS = "state", "server.properties", "jvm.options"
DYNAMIC_KEYS = "dynamic-keys"
NETWORK = (
    "listeners",
    "controller.listener.names",
    "listener.security.protocol.map",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
)
OF_FOUND_NODES = (MARK, ADVERTISED, BETWEEN_BROKERS, BROKERS_PROTOCOL, *MECHANISM_KEYS.values())
LOG_CONFIGS = ("log4j2.yaml", "log4j.properties")
FILE_DIGEST = "sha256:"
# The unit contains a digest of its own text under this name; PLACEHOLDER replaces it in the digested text.
UNIT_DIGEST = "KAFKA_UNIT_DIGEST"
PLACEHOLDER = "@digest@"
_CARRIED = re.compile(rf"\b{UNIT_DIGEST}=([0-9a-f]{{64}})")

_CLASS_PATH_VERSION = re.compile(r"/kafka-(\d+\.\d+\.\d+)/libs/")
_WORD = re.compile(r"""\#[^\n]*|(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^\s"'#])+""")


class _LoadedStart(StartSettings):
    files: dict[str, str]
    need_daemon_reload: str


class LoadedStart(_LoadedStart, total=False):
    """What one start has loaded. The keys below are unknown for the process of another installation."""

    invocation: str
    log_config: LoadedLogConfig
    java: LoadedJava
    kafka: LoadedKafka
    unit_digest: str


def parse_options(text: str) -> list[str]:
    """Parse an argument file of the `java` launcher: words, quoted if they contain whitespace, and comments."""
    # A hash starts a comment even inside a word, and the launcher drops the part before it.
    words = (match.group(0) for match in _WORD.finditer(text) if text[match.end() : match.end() + 1] != "#")
    return [re.sub(r"\"((?:\\.|[^\"\\])*)\"|'((?:\\.|[^'\\])*)'", _unquoted, word) for word in words if word[0] != "#"]


def _unquoted(match: re.Match[str]) -> str:
    inside = match.group(1) if match.group(1) is not None else match.group(2)
    return replace_escapes(inside)


def appenders_digest(file: str, text: str) -> str:
    """Return a digest of the parts of a log configuration that need a restart, or an empty string if there are none.

    reload4j (3.9) reads log4j.properties once: appenders matter, levels do not, since they are set live. log4j2 reloads its
    file while Kafka runs.
    """
    if file != LOG_CONFIGS[1] or not text:
        return ""
    kept = {}
    for key, value in parse_properties(text).items():
        is_logger = key == "log4j.rootLogger" or key.startswith("log4j.logger.")
        names = [name.strip() for name in value.split(",")][1:] if is_logger else [value]
        if names:
            kept[key] = ",".join(names)
    return hashlib.sha256("\n".join(f"{key}={kept[key]}" for key in sorted(kept)).encode()).hexdigest()


def parse_state(text: str) -> tuple[dict[str, str], dict[str, str]]:
    """Parse what the start has saved: its fields, and {path: SHA-256} of the files that it read."""
    words, files = {}, {}
    for line in text.splitlines():
        if line.startswith(FILE_DIGEST):
            path, _equals, value = line[len(FILE_DIGEST) :].rpartition("=")
            files[path] = value
        elif "=" in line:
            key, _equals, value = line.partition("=")
            words[key] = value
    return words, files


def find_digest(text: str) -> str:
    """Return the digest in a unit's text or an environment, or an empty string."""
    match = _CARRIED.search(text)
    return match.group(1) if match else ""


def text_digest(text: str) -> str:
    """Return the correct digest of a unit's text."""
    return hashlib.sha256(_CARRIED.sub(f"{UNIT_DIGEST}={PLACEHOLDER}", text).encode()).hexdigest()


def kafka_version(running: bool, folder: str = FOLDER, config_folder: str = CONFIG_FOLDER) -> str:
    """Return the running version of Kafka, or the one that its files would start if it is stopped; empty for none."""
    words, _files = parse_state(read_text(os.path.join(folder, STATE))) if running else ({}, {})
    match = _CLASS_PATH_VERSION.search(read_text(os.path.join(config_folder, OPTIONS)))
    return words.get("kafka_version") or (match.group(1) if match else "")


def read_network(running: bool) -> dict[str, str]:
    """Return the properties that name a node's listeners and controllers: as its process has loaded them, or as its next start would."""
    loaded = parse_properties(read_text(os.path.join(FOLDER, PROPERTIES))) if running else {}
    properties = loaded or parse_properties(read_text(os.path.join(CONFIG_FOLDER, PROPERTIES)))
    keys = [*NETWORK, *(OF_FOUND_NODES if MARK in properties else ())]
    keys += [key for key, value in properties.items() if value.startswith(LISTENER_FILES)]
    return {key: properties[key] for key in keys if key in properties}


def read_super_users() -> list[str]:
    """Return the super users of the running process, each with its type."""
    loaded = parse_properties(read_text(os.path.join(FOLDER, PROPERTIES)))
    return [name for name in loaded.get("super.users", "").split(";") if name]


def find_changed(paths: Iterable[str], folder: str = FOLDER) -> list[str]:
    """Return which of these files the running process was not started with."""
    _words, files = parse_state(read_text(os.path.join(folder, STATE)))
    return [path for path in paths if files.get(path) != file_digest(path)]


def file_digest(path: str) -> Optional[str]:
    """Return a file's SHA-256, or None if it cannot be read."""
    try:
        with open(path, "rb") as stream:
            return hashlib.sha256(stream.read()).hexdigest()
    except OSError:
        return None


def without_secrets(properties: dict[str, str], secrets: Iterable[str] = ()) -> dict[str, str]:
    """Return properties with digests in place of secret values; `secrets` are further names of secret properties."""
    return {
        key: digest_secret(key, value) if value and (key in secrets or is_secret(key, (value,), None)) else value
        for key, value in properties.items()
    }


def option_without_secret(option: str) -> str:
    """Return a JVM option, with a digest in place of a secret value."""
    name, equals, value = option.partition("=")
    return f"{name}={digest_secret(name, value)}" if equals and SECRET_VALUE.search(option) else option


def read_files(folder: str, reveal: bool, secrets: Iterable[str] = ()) -> StartSettings:
    """Return the Kafka properties and JVM options in a directory."""
    properties = parse_properties(read_text(os.path.join(folder, PROPERTIES)))
    options = parse_options(read_text(os.path.join(folder, OPTIONS)))
    return {
        "properties": properties if reveal else without_secrets(properties, secrets),
        "jvm_options": options if reveal else [option_without_secret(option) for option in options],
    }


def read_dynamic_keys(folder: str) -> list[str]:
    """Return the properties with dynamic values set by the collection, as recorded by its last change."""
    lines = (line.strip() for line in read_text(os.path.join(folder, DYNAMIC_KEYS)).splitlines())
    return [line for line in lines if line and not line.startswith("#")]


def read_loaded(folder: str, reveal: bool, secrets: Iterable[str] = ()) -> LoadedStart:
    """Return what a start has loaded, from the directory with its copies."""
    words, files = parse_state(read_text(os.path.join(folder, STATE)))
    log_file = next((name for name in LOG_CONFIGS if os.path.exists(os.path.join(folder, name))), "")
    log_text = read_text(os.path.join(folder, log_file)) if log_file else ""
    return {
        "invocation": words.get("invocation", ""),
        **read_files(folder, reveal, secrets),
        "log_config": {"file": log_file, "appenders": appenders_digest(log_file, log_text)},
        "java": {
            "path": words.get("java", ""),
            "version": words.get("java_version", ""),
            "runtime_version": words.get("java_runtime_version", ""),
        },
        "kafka": {"class_path": words.get("class_path", ""), "version": words.get("kafka_version", "")},
        "files": files,
        "unit_digest": words.get("unit_digest", ""),
        "need_daemon_reload": words.get("need_daemon_reload", "unknown"),
    }


def unit_state(loaded: Optional[LoadedStart], displayed: dict[str, str], process: Optional[str]) -> UnitState:
    """Compare the unit that started the process with systemd's version and with the file.

    `displayed` is the current output of systemctl; `process` is the environment of the process, or None if it cannot be read.
    """
    fragment = displayed.get("FragmentPath", "")
    drop_ins = displayed.get("DropInPaths", "").split()
    text = read_text(fragment) if fragment else ""
    saved_digest = loaded.get("unit_digest", "") if loaded else ""
    started_by = find_digest(process) if process is not None else saved_digest
    result: UnitState = {
        "state": displayed.get("UnitFileState", ""),
        "path": fragment,
        "need_daemon_reload": displayed.get("NeedDaemonReload") == "yes",
        "drop_ins": drop_ins,
        "digest": {
            "process": started_by,
            "systemd": find_digest(displayed.get("Environment", "")),
            "file": find_digest(text),
        },
        "file_edited": bool(text) and find_digest(text) != text_digest(text),
        "process_read_older": None,
        "changed_since_start": None,
        "pending": [],
    }
    if loaded is not None and loaded["need_daemon_reload"] != "unknown":
        result["process_read_older"] = loaded["need_daemon_reload"] == "yes"
        then = {path: value for path, value in loaded["files"].items() if _is_unit_file(path, fragment)}
        now = {path: file_digest(path) for path in [fragment, *list_drop_ins(fragment)] if path}
        result["changed_since_start"] = sorted(
            path for path in {*then, *now} if then.get(path) != now.get(path, file_digest(path))
        )
    result["pending"] = find_pending(result) if displayed.get("MainPID", "0") != "0" else []
    return result


def list_drop_ins(fragment: str) -> list[str]:
    """Return the drop-ins that kafka-loaded records at start, including those that systemd has not read."""
    folders = [f"{fragment}.d", f"/run/systemd/system/{os.path.basename(fragment)}.d"] if fragment else []
    paths = []
    for folder in folders:
        paths += glob.glob(os.path.join(glob.escape(folder), "*.conf"))
    return paths


def find_pending(unit: UnitState) -> list[str]:
    """Describe why the process does not match the unit's current files; empty if it does."""
    reasons = []
    if unit["need_daemon_reload"]:
        reasons.append("the unit's files have changed since systemd loaded them")
    if unit["process_read_older"]:
        reasons.append("systemd started the process with an older version of the unit's files")
    if unit["digest"]["process"] != unit["digest"]["file"]:
        reasons.append("the unit's text has changed since the process started")
    if unit["changed_since_start"]:
        reasons.append(f"changed since the start: {', '.join(unit['changed_since_start'])}")
    return reasons


def _is_unit_file(path: str, fragment: str) -> bool:
    return path == fragment or os.path.basename(os.path.dirname(path)) == f"{os.path.basename(fragment)}.d"


def changed_files(loaded: LoadedStart, fragment: str) -> list[str]:
    """Return files other than the unit's (agent, key stores) that have changed since the process read them."""
    others = {path: value for path, value in loaded["files"].items() if not _is_unit_file(path, fragment)}
    return sorted(path for path, value in others.items() if file_digest(path) != value)
