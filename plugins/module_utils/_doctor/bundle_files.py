# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Collect a host's part of the bundle: only what is listed here, without secrets, within a size. Runs on hosts; changes nothing."""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Callable, Iterator
from functools import partial

from .._base.heartbeat import SILENT_SECONDS
from .._base.local_http import get_slow_answer
from .._base.problems import HIDDEN
from .._base.programs import run_program
from .._config.secret_values import is_secret
from .._host import process_state
from .._host.journal import read_journal
from .._host.systemd import DOCTOR_TIMEOUT
from .._logs import recent
from .._logs.range import Range, read_range
from .._results.doctor import (
    ReadOptions,
)
from .bundle_redaction import redact_text
from .read_connection import LONGEST_SECONDS
from .read_host import read_secrets

# Never collected: keys, client.properties, the heap dump, the request log, segments, and the metadata log (it has users' credentials).
KAFKA_FILES = ("log4j2.yaml", "log4j.properties", "loggers.json", "manifest.json", "node.json", "dynamic-keys")
# The journals of these units may quote the addresses of receivers and data sources, with tokens in them.
# Connectors may print records, and secrets that have since been replaced and are no longer known.
PRIVATE_UNITS = ("alertmanager", "grafana", "kafka_connect")
COMMANDS = {
    "df": ("df", "-hT"),
    "inodes": ("df", "-i"),
    "memory": ("free", "-m"),
    "uptime": ("uptime",),
    "sockets": ("ss", "-ltn"),
    "addresses": ("ip", "address"),
    "routes": ("ip", "route"),
    "failed_units": ("systemctl", "list-units", "--failed", "--no-pager"),
}
ENVIRONMENT = re.compile(r"(?m)^([ \t]*#?[ \t]*(?:Environment|SetCredential\w*)[ \t]*=)(?:.*\\\n)*.*")
Source = tuple[str, Callable[[], str]]


def collect_files(options: ReadOptions, most_bytes: int) -> tuple[dict[str, str], list[str]]:
    """Return texts by their name in the archive, and what is missing or cut. The logs get the remaining space, at least half."""
    since, secrets = time.time() - options["seconds"], read_secrets(options["secrets"])
    files, gaps, left = {}, [], most_bytes // 2 if options["node"] else most_bytes
    for name, read in list_sources(options, since):
        try:
            text = redact_text(read(), secrets)
        except FileNotFoundError:
            continue
        except OSError as problem:
            gaps.append(f"{name}: {problem}")
            continue
        files[name] = keep_end(text, left // 2)
        left -= len(files[name].encode())
        gaps += [f"{name}: too large, so only its end is included"] if files[name] != text else []
    if options["node"]:
        left = most_bytes - sum(len(text.encode()) for text in files.values())
        logs, cut = _read_logs(options["node"]["log_dir"], since, left)
        for name, text in logs:
            files[f"logs/{name}"] = keep_end(redact_text(text, secrets), left)
            left -= len(files[f"logs/{name}"].encode())
        gaps += cut
    return {name: text for name, text in files.items() if text}, gaps


def _read_logs(directory: str, since: float, most_bytes: int) -> tuple[list[tuple[str, str]], list[str]]:
    try:
        excerpt = read_range(directory, recent.LOGS, Range(since, float("inf")), most_bytes)
    except OSError as problem:
        return [], [f"logs: {problem}"]
    # Others may write in this directory, and a link there could lead to any file.
    texts = [(name, text) for name, text in excerpt.texts if not os.path.islink(os.path.join(directory, name))]
    return texts, ["logs: too large, so only the newest events are included"] if excerpt.cut is not None else []


def keep_end(text: str, most_bytes: int) -> str:
    """Return the last whole lines that fit."""
    data = text.encode()
    return text if len(data) <= most_bytes else data[len(data) - most_bytes :].partition(b"\n")[2].decode()


def list_sources(options: ReadOptions, since: float) -> Iterator[Source]:
    """Yield every source except Kafka's logs, starting with the small and important ones."""
    if options["node"]:
        yield "config/server.properties", partial(_describe_config, process_state.CONFIG_FOLDER, options["secrets"])
        yield "config/server_as_started.properties", partial(_describe_config, process_state.FOLDER, options["secrets"])
        yield from (
            (f"config/{name}", partial(_read_end, f"{process_state.CONFIG_FOLDER}/{name}")) for name in KAFKA_FILES
        )
    yield from ((f"system/{name}", partial(_read_end, f"/etc/{name}")) for name in ("hosts", "os-release"))
    yield from ((f"system/{name}.txt", partial(_read_output, *words)) for name, words in COMMANDS.items())
    yield from ((f"units/{unit}.service", partial(_show_unit, unit)) for unit in options["units"])
    journal = partial(
        read_journal, "--output=short-iso", "--lines=2000", f"--since=@{since:.0f}", timeout=DOCTOR_TIMEOUT
    )
    for unit in (unit for unit in options["units"] if unit not in PRIVATE_UNITS):
        yield f"journal/{unit}.log", partial(journal, f"--unit={unit}.service")
    yield "journal/kernel.log", partial(journal, "--dmesg", "--priority=warning")
    if options["node"]:
        yield "logs/gc.log", partial(_read_end, os.path.join(options["node"]["log_dir"], "gc.log"))
    yield from ((f"metrics/{name}.txt", partial(_scrape, port)) for name, port in options["metrics"].items())


def _describe_config(folder: str, secrets: list[str]) -> str:
    """Return the properties and JVM options as parsed, because a secret may span lines of the files, or appear in a comment."""
    config = process_state.read_files(folder, reveal=True)
    properties = {
        key: HIDDEN if key in secrets or is_secret(key, (value,), None) else value
        for key, value in config["properties"].items()
    }
    lines = [f"{key}={json.dumps(value)[1:-1]}" for key, value in sorted(properties.items())]
    return "\n".join([*lines, "", "# jvm.options", *config["jvm_options"], ""]) if properties else ""


def _read_end(path: str, most_bytes: int = 256 << 10) -> str:
    # /etc/os-release is a link; in a directory of another user, a link could lead to any file.
    flags = os.O_RDONLY | os.O_NONBLOCK | (0 if path.startswith("/etc/") else os.O_NOFOLLOW)
    with open(os.open(path, flags), "rb") as stream:
        start = stream.seek(max(stream.seek(0, os.SEEK_END) - most_bytes, 0))
        data = stream.read(most_bytes)
    return (data.partition(b"\n")[2] if start else data).decode("utf-8", "replace")


def _read_output(*words: str) -> str:
    return run_program(*words, timeout=DOCTOR_TIMEOUT).out


def _show_unit(unit: str) -> str:
    return ENVIRONMENT.sub(rf"\1{HIDDEN}", _read_output("systemctl", "cat", "--no-pager", "--", f"{unit}.service"))


def _scrape(port: int) -> str:
    status = ""
    for scheme in ("http", "https"):
        answer = get_slow_answer(f"{scheme}://127.0.0.1:{port}/metrics", SILENT_SECONDS, LONGEST_SECONDS)
        if answer and answer.status == 200:
            return "".join(line for line in answer.text.splitlines(keepends=True) if not line.startswith("#"))
        status = f" (status {answer.status})" if answer else status
    raise OSError(f"port {port} serves no metrics{status}")
