"""What hosts answer whose Kafka somebody else has set up."""

from __future__ import annotations

import copy
import os
import shutil
import time
from pathlib import Path
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._host.found_settings import (
    describe_settings,
    read_settings,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import (
    FOLDER,
    HEADER,
    HEADER_BYTES,
    UNCOUNTED_BYTES,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._host.process_state import without_secrets

KEYTOOL = shutil.which("keytool")
JAVA_HOME = os.path.dirname(os.path.dirname(os.path.realpath(KEYTOOL or "/")))
CLUSTER_ID = "q1Sh-9_ISia_zwGINzRvyQ"
HIDDEN = "digest 0123456789abcdef"
OPTIONS = [
    *("-Xmx1G", "-Xms1G", "-server", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-Djava.awt.headless=true"),
    *("-Xlog:gc*:file=/opt/bus/logs/gc.log:time,tags:filecount=10,filesize=100M", "-Dkafka.logs.dir=/opt/bus/logs"),
    *("-Dlog4j.configuration=file:/opt/bus/config/log4j.properties", "-cp", "/opt/bus/libs/*", "-Dsite=north"),
    "-javaagent:/opt/jmx_prometheus_javaagent-1.0.1.jar=7071:/opt/rules.yml",
]
COMMON = {
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "num.partitions": "6",
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "transaction.state.log.min.isr": "2",
}

Process = dict[str, Any]


def make_process(node_id: int, roles: str, directory: str, **properties: str) -> Process:
    """Return a process of the module kafka_installation_info with everything in one directory."""
    given = {**COMMON, "process.roles": roles, "node.id": str(node_id), "log.dirs": directory, **properties}
    return {
        "pid": 400 + node_id,
        "user": "bus",
        "unit": "message-bus.service",
        "unit_path": "/etc/systemd/system/message-bus.service",
        "own": False,
        "version": "3.9.2",
        "java_home": "/usr/lib/jvm/java-17-openjdk-amd64",
        "jvm_options": list(OPTIONS),
        "path": "/opt/bus/config/server.properties",
        "changed": False,
        "properties": given,
        "metadata_log_dir": directory,
        "log_dirs": [directory],
        "directories": {directory: {"cluster_id": CLUSTER_ID, "node_id": node_id, "directory_id": f"d{node_id}"}},
        "static_quorum": True,
        "voters": [],
    }


def make_combined() -> dict[str, Process]:
    """Return three nodes with both roles, as most small sites have them."""
    voters = ",".join(f"{number}@bus-{number}:9093" for number in (1, 2, 3))
    return {
        f"bus-{number}": make_process(
            number,
            "broker,controller",
            "/srv/messages",
            **{
                "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
                "advertised.listeners": f"PLAINTEXT://bus-{number}:9092",
                "controller.quorum.voters": voters,
                "log.retention.hours": "72",
                "broker.rack": "abc"[number - 1],
            },
        )
        for number in (1, 2, 3)
    }


def make_dedicated() -> dict[str, Process]:
    """Return three controllers and three brokers with a dynamic quorum; Kafka knows the racks of brokers only."""
    servers = {"controller.quorum.bootstrap.servers": "c-1:9093,c-2:9093,c-3:9093"}
    found = {}
    for number in (1, 2, 3):
        found[f"c-{number}"] = make_process(
            number, "controller", "/srv/metadata", listeners="CONTROLLER://:9093", **servers
        )
        listeners = {"listeners": "PLAINTEXT://:19092", "advertised.listeners": f"PLAINTEXT://b-{number}:19092"}
        own = {"broker.rack": "abc"[number - 1], "num.io.threads": str(8 * number), "log.retention.ms": "86400000"}
        found[f"b-{number}"] = make_process(10 + number, "broker", "/srv/data", **servers, **listeners, **own)
    for process in found.values():
        process.update(version="4.3.2", static_quorum=False, voters=[1, 2, 3])
    return found


def change(found: dict[str, Process], host: str, **values: Any) -> dict[str, Process]:
    """Return the answers with some values of one process changed."""
    changed = copy.deepcopy(found)
    changed[host].update(values)
    return changed


def read_security(process: Process, environment: dict[str, str] | None = None) -> Process:
    """Return a process with what the host's own code reports about its security. Its files must exist."""
    settings = read_settings(process["properties"], process["jvm_options"], JAVA_HOME, environment or {}, "/")
    security = {**describe_settings(settings), "has_jaas_file": os.path.isfile(settings.jaas_file), "newer": []}
    return {"security": security, "time": time.time(), **process}


def hide_secrets(process: Process) -> Process:
    """Return a process with digests in place of its secrets, as a host reports it."""
    return {**process, "properties": without_secrets(process["properties"])}


def write_metadata_log(directory: Path) -> str:
    """Write a log with the recorded topics, users, ACLs and quotas, one record in each batch; return its metadata directory."""

    def with_length(data: bytes) -> bytes:
        return bytes([len(data) * 2 & 0x7F | 0x80, len(data) >> 6]) + data

    lines = (Path(__file__).parents[4] / "fixtures/metadata_log/resources-4.3.2.txt").read_text().splitlines()
    log = b""
    for offset, line in enumerate(line for line in lines if not line.startswith("#")):
        record = with_length(b"\0\0\0\1" + with_length(bytes.fromhex(line)) + b"\0")
        header = HEADER.pack(offset, HEADER_BYTES - UNCOUNTED_BYTES + len(record), 1, 2, 0, 0, 0)
        log += header.ljust(HEADER_BYTES, b"\0") + record
    (directory / FOLDER).mkdir()
    (directory / FOLDER / f"{0:020}.log").write_bytes(log)
    return str(directory)
