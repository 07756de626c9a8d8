"""The module kafka_installation_info: a real process that looks like Kafka's, and the files that it names."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import DIGEST
from ansible_collections.kraftops.kafka.plugins.module_utils._host import installation
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_installation_info

Run = Callable[..., dict[str, Any]]
SECRET = "s3same"
PROPERTIES = f"""
process.roles=broker,controller
node.id=7
log.dirs=data-1, data-2
num.io.threads=4
listener.name.client.plain.sasl.jaas.config=PlainLoginModule required password="{SECRET}";
ssl.key.password={SECRET}
acme.reporter.target={SECRET}
"""
OPTIONS = [
    "-Xms256m",
    "-Dkafka.logs.dir=/var/log/old",
    f"-Djavax.net.ssl.keyStorePassword={SECRET}",
    f"-javaagent:/opt/watcher.jar=license={SECRET}",
    "-javaagent:/opt/jmx_prometheus_javaagent-1.0.1.jar=7071:/opt/kafka.yml",
    "-Djava.security.auth.login.config=/opt/jaas.conf",
]


@pytest.fixture
def process(tmp_path: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Start a process in a folder of its own, with the command line of Kafka."""
    (tmp_path / "libs").mkdir()
    (tmp_path / "libs/kafka-clients-3.9.2.jar").touch()
    (tmp_path / "server.properties").write_text(PROPERTIES)
    (tmp_path / "more.options").write_text("# ours\n-XX:+UseG1GC\n")
    arguments = ["server.properties", "--override", "num.io.threads=9"]
    wait = "import sys; print(flush=True); sys.stdin.read()"
    command = ["java", "-Xmx512m", "-c", wait, *OPTIONS, "@more.options", "-cp", f"{tmp_path}/libs/*", "kafka.Kafka"]
    environment = {**os.environ, "JAVA_TOOL_OPTIONS": "-Dfrom=environment"}
    with subprocess.Popen(
        [*command, *arguments],
        executable=sys.executable,
        cwd=tmp_path,
        env=environment,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as running:
        assert running.stdout
        running.stdout.readline()
        yield running
        running.communicate()


@pytest.fixture
def found(process: subprocess.Popen[bytes], run_module: Run, tmp_path: Path) -> dict[str, Any]:
    """Return what the module reports about that process."""
    (tmp_path / "data-1").mkdir()
    (tmp_path / "data-1/meta.properties").write_text("cluster.id=abc\nnode.id=7\ndirectory.id=def\n")
    result = run_module(kafka_installation_info.main, {})
    assert result["changed"] is False
    assert SECRET not in json.dumps(result)
    return next(item for item in result["processes"] if item["pid"] == process.pid)


def test_how_it_was_started(found: dict[str, Any], tmp_path: Path) -> None:
    assert (found["version"], found["path"], found["own"]) == ("3.9.2", f"{tmp_path}/server.properties", False)
    assert found["user"] == installation.find_user(os.getpid())
    assert {"-Xmx512m", "-Dfrom=environment", "-XX:+UseG1GC", *OPTIONS[:2], *OPTIONS[4:]} <= {*found["jvm_options"]}


def test_its_properties_without_secrets(found: dict[str, Any]) -> None:
    properties = found["properties"]
    hidden = {key for key, value in properties.items() if DIGEST.fullmatch(value)}
    assert hidden == {
        "listener.name.client.plain.sasl.jaas.config",
        "ssl.key.password",
        "acme.reporter.target",
    }
    assert properties["num.io.threads"] == "9"


def test_its_directories(found: dict[str, Any], tmp_path: Path) -> None:
    meta = {"cluster_id": "abc", "node_id": 7, "directory_id": "def"}
    assert (found["metadata_log_dir"], found["static_quorum"], found["voters"]) == (f"{tmp_path}/data-1", False, [])
    assert found["directories"] == {f"{tmp_path}/data-1": meta, f"{tmp_path}/data-2": None}


def test_a_process_of_another_kind_is_no_kafka() -> None:
    """Whoever looks for Kafka has its name on the command line too."""
    with subprocess.Popen(["grep", "kafka.Kafka"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as search:
        assert search.pid not in installation.find_processes()
        search.communicate()


@pytest.mark.parametrize(
    ("properties", "expected"),
    [
        ({}, ("/tmp/kafka-logs", ["/tmp/kafka-logs"])),
        ({"log.dir": "/a"}, ("/a", ["/a"])),
        ({"log.dir": "/a", "log.dirs": "/b,c"}, ("/b", ["/b", "/opt/c"])),
        ({"log.dirs": "/b", "metadata.log.dir": "m"}, ("/opt/m", ["/b"])),
    ],
)
def test_where_the_data_lies(properties: dict[str, str], expected: tuple[str, list[str]]) -> None:
    assert installation.find_directories(properties, "/opt") == expected
