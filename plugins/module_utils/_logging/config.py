# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build Kafka's log configuration: log4j2.yaml for 4.x, log4j.properties for 3.9. Files are bounded by size and number."""

from __future__ import annotations

import hashlib
import json
from typing import Any, TypedDict, Union

from .._base.problems import Findings
from .._base.units import format_size
from .._base.versions import minor_of
from .._files.java_properties import write_properties
from .._model.model import Model, Node
from .._model.settings import UNTUNED
from .levels import LOADED_PREFIX, ROOT
from .volume import JSON_LOG, compute_roll_size

WATCH_SECONDS = 5
# reload4j's keyword for a logger without its own level.
INHERITED = "INHERITED"
PATTERN = "[%d{yyyy-MM-dd'T'HH:mm:ss,SSSXXX}] %p %m (%c)%n"
# Kafka's release lacks the jar of JsonTemplateLayout, and JsonLayout is deprecated. The names are those of the Elastic Common Schema.
JSON_PATTERN = (
    """{"@timestamp":"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}","log.level":"%p","log.logger":"%enc{%c}{JSON}","""
    '"process.thread.name":"%enc{%t}{JSON}","message":"%enc{%m}{JSON}"'
    '%notEmpty{,"error.stack_trace":"%enc{%ex}{JSON}"}}%n'
)
JSON_APPENDER = "JsonAppender"
FILES = {
    "KafkaAppender": "server.log",
    "ControllerAppender": "controller.log",
    "StateChangeAppender": "state-change.log",
    "RequestAppender": "kafka-request.log",
    "CleanerAppender": "log-cleaner.log",
    "AuthorizerAppender": "kafka-authorizer.log",
}
# The JVM's files beside them (jvm.options); its filecount excludes the active file.
GC_LOG, GC_FILE_COUNT, GC_FILE_SIZE = "gc.log", 10, 20 << 20
HEAP_DUMP = "heap-dump.hprof"
# Loggers with a separate file: appender and default level.
OWN_FILE = {
    "kafka.authorizer.logger": ("AuthorizerAppender", "INFO"),
    "kafka.network.RequestChannel$": ("RequestAppender", "WARN"),
    "kafka.request.logger": ("RequestAppender", "WARN"),
    "org.apache.kafka.controller": ("ControllerAppender", "INFO"),
    "state.change.logger": ("StateChangeAppender", "INFO"),
}
OLD_CLEANER = ("kafka.log.LogCleaner", "kafka.log.LogCleaner$CleanerThread")
NEW_CLEANER = tuple(
    f"org.apache.kafka.storage.internals.log.{name}" for name in ("Cleaner", "LogCleaner", "LogCleaner$CleanerThread")
)
DEFAULT_LEVELS = {"root": "INFO", "kafka": "INFO", "org.apache.kafka": "INFO"}
# A level can be set at run time only on an existing logger, so commonly used loggers are declared.
PREDECLARED = (
    "kafka.cluster",
    "kafka.coordinator",
    "kafka.network",
    "kafka.server",
    "org.apache.kafka.clients",
    "org.apache.kafka.common.network",
    "org.apache.kafka.common.security",
    "org.apache.kafka.coordinator",
    "org.apache.kafka.image",
    "org.apache.kafka.metadata",
    "org.apache.kafka.raft",
    "org.apache.kafka.server",
    "org.apache.kafka.storage",
)


class LimitedFiles(TypedDict, total=False):
    """The files in the log `directory` that log4j does not roll, each with its maximum size."""

    directory: str
    files: dict[str, int]


class LogConfig(TypedDict, total=False):
    """The log configuration of a node. A process that lists the logger `marker` has loaded it."""

    file: str
    content: str
    declared: dict[str, str]
    marker: str
    logs: list[str]
    bytes: int
    host: LimitedFiles


class Log4jLogger(TypedDict, total=False):
    """A logger in log4j2.yaml."""

    name: str
    level: str
    additivity: bool
    AppenderRef: Union[dict[str, str], list[dict[str, str]]]


def build_log_config(model: Model, host: str, version: str = "") -> LogConfig:
    """Return file name, content, declared levels, the maximum size of the logs in bytes, and the data for commands on the host.

    `version` is that of a node which does not run the declared one yet.
    """
    node = model.nodes[host]
    minor = minor_of(version or model.clusters[node.cluster].version)
    own_files = _list_own_files(minor)
    declared = {**DEFAULT_LEVELS, **{name: level for name, (_appender, level) in own_files.items()}, **node.log_levels}
    names = [ROOT, *sorted({*declared, *PREDECLARED} - {ROOT})]
    loggers = {name: declared.get(name, "") for name in names}
    appenders = {name: appender for name, (appender, _level) in own_files.items()}
    old = minor < (4, 0)
    render = _render_log4j_properties if old else _render_log4j2_yaml
    # A running process of 3.9 cannot reload its appenders; its levels are set live.
    loaded = {name: DEFAULT_LEVELS.get(name, "") for name in (ROOT, *own_files)} if old else loggers
    marker = LOADED_PREFIX + hashlib.sha256(render(node, loaded, appenders).encode()).hexdigest()[:12]
    limits = compute_log_limits(node)
    return {
        "file": "log4j.properties" if old else "log4j2.yaml",
        "content": render(node, {**loggers, marker: ""}, appenders),
        "declared": declared,
        "marker": marker,
        "logs": list(FILES.values()),
        "bytes": sum(limits.values()),
        "host": {"directory": node.app_log_dir, "files": {name: limits[name] for name in (GC_LOG, HEAP_DUMP)}},
    }


def check_json_logs(model: Model, findings: Findings) -> None:
    """Refuse JSON logs on Kafka 3.9, whose reload4j cannot escape quotes and line breaks."""
    for cluster in model.clusters.values():
        for node in model.nodes_of(cluster.name):
            if node.log_json and minor_of(cluster.version) < (4, 0):
                why = f"Kafka {cluster.version} logs with reload4j, which cannot write JSON"
                fix = (
                    "Remove it until you upgrade to Kafka 4. On any version, log_shipper_enabled sends the events "
                    "as JSON to Elasticsearch or OpenSearch (docs/log_shipping.md)"
                )
                findings.problem((node.name, "kafka_log_json"), True, why, fix)


def list_rolled_files(node: Node) -> dict[str, str]:
    """Return the files that log4j writes on a node, by appender."""
    return {**FILES, JSON_APPENDER: JSON_LOG} if node.log_json else FILES


def compute_log_limits(node: Node) -> dict[str, int]:
    """Return the maximum size of each log in bytes, including rolled parts, and of a heap dump (jvm.options)."""
    files = dict.fromkeys(list_rolled_files(node).values(), (node.log_file_count + 1) * node.log_file_size)
    return {**files, GC_LOG: (GC_FILE_COUNT + 1) * GC_FILE_SIZE, HEAP_DUMP: node.heap_bytes}


def describe_log_limits(model: Model, cluster: str) -> list[str]:
    """Describe how large the logs can grow. The preflight checks whether that fits, because the journal counts too."""
    roles = (("controller", model.controllers_of(cluster)), ("broker", model.brokers_of(cluster)))
    limits = [
        f"{format_size(max(sum(compute_log_limits(node).values()) for node in nodes))} on a {role}"
        for role, nodes in roles
        if nodes
    ]
    text = f"Kafka's own logs and a heap dump need at most {' and '.join(limits)}, plus the journal."
    if not all(node.log_sizes_declared for node in model.nodes_of(cluster)):
        text += " A host with a small disk gets smaller log files."
    if any(not node.heap_declared and node.tuning != UNTUNED for node in model.nodes_of(cluster)):
        text += " A larger heap that is chosen for a host adds to this."
    return [f"{cluster}: {text}"] if limits else []


def _list_own_files(minor: tuple[int, int]) -> dict[str, tuple[str, str]]:
    cleaners = NEW_CLEANER if minor >= (4, 1) else OLD_CLEANER
    return {**OWN_FILE, **dict.fromkeys(cleaners, ("CleanerAppender", "INFO"))}


def _render_log4j2_yaml(node: Node, levels: dict[str, str], appenders: dict[str, str]) -> str:
    """Render log4j2.yaml. A logger without a level inherits from its parent, also after changes of the parent."""
    layout = {"pattern": PATTERN}
    json_layout = {"pattern": JSON_PATTERN, "charset": "UTF-8", "alwaysWriteExceptions": False}
    copies = [{"ref": JSON_APPENDER}] if node.log_json else []
    rolling = [
        {
            "name": name,
            "fileName": f"${{sys:kafka.logs.dir}}/{file}",
            "filePattern": f"${{sys:kafka.logs.dir}}/{file}.%i",
            "PatternLayout": json_layout if name == JSON_APPENDER else layout,
            "SizeBasedTriggeringPolicy": {"size": str(compute_roll_size(node.log_file_size))},
            # With min, server.log.1 is the newest, as on 3.9; files beyond a lowered count are then the oldest.
            "DefaultRolloverStrategy": {"fileIndex": "min", "max": node.log_file_count},
        }
        for name, file in list_rolled_files(node).items()
    ]
    console = {
        "name": "STDOUT",
        "PatternLayout": layout,
        "ThresholdFilter": {"level": "WARN", "onMatch": "ACCEPT", "onMismatch": "DENY"},
    }
    root = {"level": levels["root"], "AppenderRef": [{"ref": "KafkaAppender"}, {"ref": "STDOUT"}, *copies]}
    loggers = [
        _build_logger(name, level, appenders.get(name), copies) for name, level in levels.items() if name != "root"
    ]
    configuration = {
        "monitorInterval": WATCH_SECONDS,
        "Appenders": {"Console": console, "RollingFile": rolling},
        "Loggers": {"Root": root, "Logger": loggers},
    }
    return "---\n" + "\n".join(_render_yaml({"Configuration": configuration})) + "\n"


def _build_logger(name: str, level: str, appender: str | None, copies: list[dict[str, str]]) -> Log4jLogger:
    logger: Log4jLogger = {"name": name}
    if level:
        logger["level"] = level
    if appender:
        own = {"ref": appender}
        logger |= {"additivity": False, "AppenderRef": [own, *copies] if copies else own}
    return logger


def _render_yaml(value: dict[str, Any], indent: int = 0) -> list[str]:
    """Return the lines of dicts, lists of dicts and scalars as YAML; the same input always gives the same text."""
    lines = []
    for key, item in value.items():
        if isinstance(item, dict):
            lines += [f"{key}:", *_render_yaml(item, 2)]
        elif isinstance(item, list):
            lines += [f"{key}:"]
            for entry in item:
                first, *rest = _render_yaml(entry, 4)
                lines += [f"  - {first.lstrip()}", *rest]
        else:
            # Before 2.19, ansible-core would take {% for the start of a template.
            scalar = json.dumps(item).replace("{%", r"{\u0025")
            lines.append(f"{key}: {scalar}")
    return [" " * indent + line for line in lines]


def _render_log4j_properties(node: Node, levels: dict[str, str], appenders: dict[str, str]) -> str:
    """Render log4j.properties. An INHERITED logger exists from the start, so that its level can be set; it inherits until then."""
    properties = {
        "log4j.rootLogger": f"{levels['root']}, KafkaAppender, STDOUT",
        "log4j.appender.STDOUT": "org.apache.log4j.ConsoleAppender",
        "log4j.appender.STDOUT.Threshold": "WARN",
        **_build_log4j_layout("STDOUT"),
    }
    for name, file in FILES.items():
        properties |= {
            f"log4j.appender.{name}": "org.apache.log4j.RollingFileAppender",
            f"log4j.appender.{name}.File": f"${{kafka.logs.dir}}/{file}",
            f"log4j.appender.{name}.MaxFileSize": str(compute_roll_size(node.log_file_size)),
            f"log4j.appender.{name}.MaxBackupIndex": str(node.log_file_count),
            **_build_log4j_layout(name),
        }
    for name, level in levels.items():
        if name in appenders:
            properties[f"log4j.logger.{name}"] = f"{level or INHERITED}, {appenders[name]}"
            properties[f"log4j.additivity.{name}"] = "false"
        elif name != "root":
            properties[f"log4j.logger.{name}"] = level or INHERITED
    return write_properties(properties)


def _build_log4j_layout(appender: str) -> dict[str, str]:
    return {
        f"log4j.appender.{appender}.layout": "org.apache.log4j.PatternLayout",
        f"log4j.appender.{appender}.layout.ConversionPattern": PATTERN,
    }
