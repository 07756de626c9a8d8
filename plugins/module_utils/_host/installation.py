# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how the Kafka processes of a host were started, whoever has set them up. Changes nothing."""

from __future__ import annotations

import glob
import os
import re
import socket
import time
from collections.abc import Container, Mapping, Sequence
from typing import NamedTuple, Optional

from .._base.identity import FOUND_FOLDER
from .._base.programs import run_program
from .._base.secrets import SECRET_NAME, digest_secret
from .._config.property_types import split_list
from .._files.java_properties import parse_properties
from .._results.host_report import HostReport
from .._results.installations import OtherProcess, ProcessQuorum, Security, StartedProcess
from .found_settings import Settings, describe_settings, read_settings
from .info import read_link, read_text, unit_of, user_name
from .metadata_log import read_metadata_log
from .process import JAR, kafka_version, uptime_seconds
from .process_state import NETWORK, option_without_secret, parse_options, without_secrets
from .storage import meta_properties

MAIN_CLASS = "kafka.Kafka"
# How the unit of this collection starts Kafka.
OWN_OPTIONS = "@/etc/kafka/jvm.options"
# Java reads more options from these variables.
OPTION_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
# The folder of the units that people and this collection write, not packages.
OWN_UNITS = "/etc/systemd/system"
CLASS_PATH = ("-cp", "-classpath", "--class-path")
# Kafka's default if neither log.dirs nor log.dir is set.
DEFAULT_LOG_DIR = "/tmp/kafka-logs"  # noqa: S108 - read, not used
# The arguments of an agent may contain a key. Those of the JMX exporter are a port and a file.
AGENT = re.compile(r"(-javaagent:[^=]+)=(.+)", re.DOTALL)
JMX_AGENT = re.compile(r"-javaagent:[^=]*(?:prometheus|jmx[_-]?exporter)[^=]*=(?:.*:)?(\d+):[^:]+")
# A file that Java reads, although its name contains "jaas" or looks like a secret.
LOGIN_FILE = "-Djava.security.auth.login.config"
# What a takeover must not change.
KEPT = (*NETWORK, "advertised.listeners", "authorizer.class.name")


def find_processes() -> dict[int, list[str]]:
    """Return the command line of every Kafka process by its id."""
    return {pid: words for pid, words in list_commands(["java"]).items() if MAIN_CLASS in words}


def list_commands(programs: Container[str]) -> dict[int, list[str]]:
    """Return the command line of every process of these programs by its id."""
    commands = {}
    for path in glob.glob("/proc/[0-9]*/cmdline"):
        words = read_text(path).split("\0")[:-1]
        pid = int(path.split("/")[2])
        if words and os.path.basename(words[0]) in programs and not is_contained(pid):
            commands[pid] = words
    return dict(sorted(commands.items()))


def is_contained(pid: int) -> bool:
    """Return whether a process runs in a container on this host, and so on another one."""
    own, other = (read_link(f"/proc/{process}/ns/pid") for process in ("self", pid))
    return bool(other) and own != other


def find_user(pid: int) -> str:
    """Return the user of a process, or an empty string if it has ended."""
    try:
        return user_name(os.stat(f"/proc/{pid}").st_uid)
    except OSError:
        return ""


def read_as_owner(pid: int, program: str, entry: str) -> str:
    """Return what a program prints about an entry in /proc, run as the process's user; empty if that is not possible.

    In a container, root may lack the capability to look into the processes of other users.
    """
    try:
        owner = os.stat(f"/proc/{pid}")
        return run_program(program, f"/proc/{pid}/{entry}", user=owner.st_uid, group=owner.st_gid).out
    except OSError:
        return ""


def read_environment(pid: int) -> dict[str, str]:
    """Return the environment of a process; nothing without the permission to read it."""
    text = read_text(f"/proc/{pid}/environ") or read_as_owner(pid, "cat", "environ")
    entries = (entry.partition("=") for entry in text.split("\0"))
    return {name: value for name, equals, value in entries if equals}


def _expand_class_path(class_path: str, folder: str = "") -> list[str]:
    """Return the files that a class path names; relative entries begin in `folder`."""
    paths = []
    for entry in class_path.split(":"):
        paths += glob.glob(os.path.join(folder, entry))
    return paths


def find_library(class_path: str) -> str:
    """Return the version of Kafka's library in a class path, or an empty string."""
    return next((found.group(1) for found in map(JAR.search, _expand_class_path(class_path)) if found), "")


def find_homes(class_path: str, folder: str) -> list[str]:
    """Return the folder that Kafka was unpacked to, and then its name through a link, if it was started with one."""
    jars = [path for path in _expand_class_path(class_path, folder) if JAR.search(path)]
    home, name = os.path.split(os.path.dirname(os.path.normpath(jars[0]))) if jars else ("", "")
    return list(dict.fromkeys([os.path.realpath(home), home])) if name == "libs" else []


def find_class_path(options: Sequence[str], environment: Mapping[str, str]) -> str:
    """Return the class path of a process."""
    given = [value for name, value in zip(options, options[1:]) if name in CLASS_PATH]
    return given[-1] if given else environment.get("CLASSPATH", "")


def expand_options(words: Sequence[str], environment: Mapping[str, str], folder: str) -> list[str]:
    """Return all JVM options, including those in variables and in argument files; `folder` is that of the process."""
    options = []
    for name in OPTION_VARIABLES:
        options += parse_options(environment.get(name, ""))
    for word in words:
        options += parse_options(read_text(os.path.join(folder, word[1:]))) if word.startswith("@") else [word]
    return options


def hide_secret(option: str) -> str:
    """Return a JVM option with a digest in place of what may be a secret."""
    agent = AGENT.fullmatch(option)
    if agent and not JMX_AGENT.fullmatch(option):
        return f"{agent.group(1)}={digest_secret(agent.group(1), agent.group(2))}"
    name, equals, value = option.partition("=")
    if equals and name != LOGIN_FILE and SECRET_NAME.search(name):
        return f"{name}={digest_secret(name, value)}"
    return option if name == LOGIN_FILE else option_without_secret(option)


def read_properties(arguments: Sequence[str], folder: str) -> tuple[str, dict[str, str]]:
    """Return the file with which Kafka was started, and its properties with those of `--override name=value`."""
    path = os.path.join(folder, arguments[0]) if arguments else ""
    given = [value for option, value in zip(arguments[1:], arguments[2:]) if option == "--override"]
    return path, {**parse_properties(read_text(path)), **dict(pair.split("=", 1) for pair in given if "=" in pair)}


def find_directories(properties: Mapping[str, str], folder: str) -> tuple[str, list[str]]:
    """Return the directory of a node's metadata log, and those of its data; by default, the first of these has the log."""
    data = split_list(properties.get("log.dirs") or properties.get("log.dir") or DEFAULT_LOG_DIR)
    metadata = properties.get("metadata.log.dir") or data[0]
    metadata, *data = (os.path.normpath(os.path.join(folder, path)) for path in (metadata, *data))
    return metadata, data


def is_newer(path: str, pid: int) -> bool:
    """Return whether a file was changed after the start of a process."""
    running = uptime_seconds(pid)
    return running is not None and os.path.exists(path) and time.time() - os.stat(path).st_mtime < running


def find_java_home(pid: int, program: str) -> str:
    """Return the Java installation of a process, or an empty string if it is unknown."""
    path = read_link(f"/proc/{pid}/exe") or (os.path.realpath(program) if program.startswith("/") else "")
    return os.path.dirname(os.path.dirname(path))


def describe_quorum(process: StartedProcess) -> ProcessQuorum:
    """Return the ids of the voters in the metadata log of a process, and whether they are a static list in its file instead."""
    log = read_metadata_log(process["metadata_log_dir"])
    voters = [voter["node_id"] for voter in log["voters"]] if log else []
    return {
        "voters": voters,
        "static_quorum": not voters and bool(process["properties"].get("controller.quorum.voters")),
    }


class Start(NamedTuple):
    """What a process was started with, including its secrets."""

    environment: dict[str, str]
    folder: str
    options: list[str]
    path: str
    properties: dict[str, str]


def read_start(pid: int, words: Sequence[str]) -> Start:
    """Return what a Kafka process was started with."""
    at, environment = words.index(MAIN_CLASS), read_environment(pid)
    folder = read_link(f"/proc/{pid}/cwd") or read_as_owner(pid, "readlink", "cwd").removesuffix("\n") or "/"
    options = expand_options(words[1:at], environment, folder)
    return Start(environment, folder, options, *read_properties(words[at + 1 :], folder))


def _read_settings(pid: int, words: Sequence[str]) -> Settings:
    start = read_start(pid, words)
    return read_settings(
        start.properties, start.options, find_java_home(pid, words[0]), start.environment, start.folder
    )


def describe_security(pid: int, words: Sequence[str]) -> Security:
    """Describe the listeners, logins and stores of a Kafka process, without any secret."""
    settings = _read_settings(pid, words)
    used = [store.path for _kind, store in settings.list_stores()]
    # A run that was killed may have written the copies already, and the file that names them.
    files = (
        path for path in (*used, settings.jaas_file, *settings.provider_files) if not path.startswith(FOUND_FOLDER)
    )
    return {
        **describe_settings(settings),
        "has_jaas_file": os.path.isfile(settings.jaas_file),
        "newer": [path for path in dict.fromkeys(files) if is_newer(path, pid)],
    }


def read_predecessor_settings(metadata_log_dir: str) -> Optional[Settings]:
    """Return the settings of the process of another installation that runs the node with this directory, or None."""
    for pid, words in find_processes().items():
        start = read_start(pid, words)
        if OWN_OPTIONS not in words and find_directories(start.properties, start.folder)[0] == metadata_log_dir:
            return _read_settings(pid, words)
    return None


def describe_process(pid: int, words: Sequence[str]) -> StartedProcess:
    """Describe a Kafka process and its storage, with digests in place of secrets."""
    environment, folder, options, path, properties = read_start(pid, words)
    metadata, data = find_directories(properties, folder)
    return {
        "pid": pid,
        "user": find_user(pid),
        "unit": unit_of(pid),
        "is_packaged": not os.path.exists(os.path.join(OWN_UNITS, unit_of(pid))),
        # What a listener without an address advertises.
        "host_name": socket.getfqdn(),
        "own": OWN_OPTIONS in words,
        "version": kafka_version(pid) or find_library(find_class_path(options, environment)),
        "homes": find_homes(find_class_path(options, environment), folder),
        "open_files": len(glob.glob(f"/proc/{pid}/fd/*")),
        "java_home": find_java_home(pid, words[0]),
        "jvm_options": [hide_secret(option) for option in options],
        "path": path,
        "changed": is_newer(path, pid),
        "properties": without_secrets(properties),
        "metadata_log_dir": metadata,
        "log_dirs": data,
        "directories": {item: meta_properties(item) for item in dict.fromkeys([metadata, *data])},
    }


def find_others() -> list[OtherProcess]:
    """Return what a run must know about the Kafka processes that the unit of this collection has not started."""
    others: list[OtherProcess] = []
    for pid, words in find_processes().items():
        if OWN_OPTIONS in words:
            continue
        process, properties = describe_process(pid, words), read_start(pid, words).properties
        others.append(
            {
                "pid": process["pid"],
                "user": process["user"],
                "unit": process["unit"],
                "is_packaged": process["is_packaged"],
                "host_name": process["host_name"],
                "version": process["version"],
                "metadata_log_dir": process["metadata_log_dir"],
                "log_dirs": process["log_dirs"],
                "network": {key: properties[key] for key in KEPT if key in properties},
                "security": describe_security(pid, words),
            }
        )
    return others


def find_predecessor(report: HostReport) -> Optional[OtherProcess]:
    """Return which of the `others` in a host's report uses the directories of the node, or None."""
    paths = {item["path"] for item in report["directories"]}
    return next(
        (other for other in report.get("others", []) if os.path.normpath(other["metadata_log_dir"]) in paths), None
    )
