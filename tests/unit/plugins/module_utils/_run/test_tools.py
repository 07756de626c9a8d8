"""The command line tools: their classes by version, and the scripts as a shell runs them."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Cluster, Node
from ansible_collections.kraftops.kafka.plugins.module_utils._run import tools
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import (
    LOG4J2,
    RELOAD4J,
    SERVER_CACHE,
    TOOLS,
    tool_files,
)
from tests.unit.plugins.conftest import Fleet

ROOT = Path(__file__).parents[5]

NEW, OLD = "org.apache.kafka.tools.", "kafka.tools."
CLASSES = [
    ("kafka-topics", (3, 9), f"{NEW}TopicCommand"),
    ("kafka-topics", (4, 4), f"{NEW}TopicCommand"),
    ("kafka-consumer-groups", (3, 9), f"{NEW}consumer.group.ConsumerGroupCommand"),
    ("kafka-console-producer", (3, 9), f"{OLD}ConsoleProducer"),
    ("kafka-console-producer", (4, 0), f"{NEW}ConsoleProducer"),
    ("kafka-configs", (3, 9), "kafka.admin.ConfigCommand"),
    ("kafka-configs", (4, 3), "kafka.admin.ConfigCommand"),
    ("kafka-configs", (4, 4), f"{NEW}ConfigCommand"),
    ("kafka-acls", (3, 9), "kafka.admin.AclCommand"),
    ("kafka-acls", (4, 3), f"{NEW}AclCommand"),
    ("kafka-broker-api-versions", (3, 9), "kafka.admin.BrokerApiVersionsCommand"),
    ("kafka-broker-api-versions", (4, 0), f"{NEW}BrokerApiVersionsCommand"),
    ("kafka-dump-log", (4, 2), f"{OLD}DumpLogSegments"),
    ("kafka-dump-log", (4, 3), f"{NEW}DumpLogSegments"),
    ("kafka-storage", (4, 4), f"{OLD}StorageTool"),
]


@pytest.mark.parametrize(("name", "version", "expected"), CLASSES)
def test_class_by_version(name: str, version: tuple[int, int], expected: str) -> None:
    assert next(item for item in TOOLS if item.name == name).java_class(version) == expected


@pytest.fixture
def cluster() -> dict[str, Any]:
    return {
        "name": "orders",
        "version": "4.3.1",
        "secured": False,
        "controller_bootstrap": ["c-1:9093", "c-2:9093"],
        "bootstrap": ["b-1:9092"],
    }


@pytest.fixture
def java(tmp_path: Path) -> str:
    """Return a java that prints its arguments, one a line."""
    path = tmp_path / "java"
    path.write_text("#!/bin/sh\nprintf '<%s>\\n' \"$@\"\n")
    path.chmod(0o755)
    return str(path)


def files_of(role: str, settings: dict[str, Any], java: str) -> list[dict[str, str]]:
    """Return the files of a node with this role, in a cluster with these settings."""
    model = Fleet().model
    node = Node(**{**model["nodes"]["broker-1"], "role": role})
    return tool_files(node, Cluster(**{**model["clusters"]["orders"], **settings}), java)


def run(script: str, *arguments: str) -> list[str]:
    """Run a script with arguments; return what comes after the class path."""
    done = subprocess.run(
        ["/bin/sh", "-c", script, "tool", *arguments], capture_output=True, text=True, check=True, env={}
    )
    words = [line[1:-1] for line in done.stdout.splitlines()]
    return words[words.index("-cp") + 2 :]


def script_of(files: list[dict[str, str]], name: str) -> str:
    return next(item["content"] for item in files if item["path"] == f"/usr/local/bin/{name}")


BROKERS, CONTROLLERS = ["--bootstrap-server", "b-1:9092"], ["--bootstrap-controller", "c-1:9093,c-2:9093"]
CALLS: list[tuple[str, str, list[str], list[str]]] = [
    ("broker", "kafka-topics", ["--list"], ["--list", *BROKERS]),
    ("broker", "kafka-topics", [], BROKERS),
    ("broker", "kafka-topics", ["--topic", "a b*", "$HOME"], ["--topic", "a b*", "$HOME", *BROKERS]),
    ("broker", "kafka-topics", ["--bootstrap-server", "x:1", "--list"], ["--list", "--bootstrap-server", "x:1"]),
    ("broker", "kafka-topics", ["--bootstrap-server=x:1"], ["--bootstrap-server", "x:1"]),
    ("broker", "kafka-configs", ["--bootstrap-controller", "x:1"], ["--bootstrap-controller", "x:1"]),
    ("broker", "kafka-configs", ["--bootstrap-controller=x:1"], ["--bootstrap-controller", "x:1"]),
    ("broker", "kafka-topics", ["--help"], ["--help"]),
    ("broker", "kafka-topics", ["--version"], ["--version"]),
    ("broker", "kafka-metadata-quorum", ["describe", "--status"], [*BROKERS, "describe", "--status"]),
    ("broker", "kafka-storage", ["info"], ["info"]),
    ("controller", "kafka-topics", ["--list"], ["--list", *BROKERS]),
    ("controller", "kafka-metadata-quorum", ["describe"], [*CONTROLLERS, "describe"]),
    ("controller", "kafka-features", ["describe"], [*CONTROLLERS, "describe"]),
    ("controller", "kafka-configs", ["--describe"], ["--describe", *CONTROLLERS]),
    ("controller", "kafka-acls", ["--list"], ["--list", *CONTROLLERS]),
    ("controller", "kafka-cluster", ["cluster-id"], ["cluster-id", *CONTROLLERS]),
    ("controller", "kafka-transactions", ["list"], [*BROKERS, "list"]),
    ("controller", "kafka-dump-log", ["--files", "x"], ["--files", "x"]),
    ("combined", "kafka-configs", ["--describe"], ["--describe", *BROKERS]),
]


@pytest.mark.parametrize(("role", "name", "arguments", "expected"), CALLS)
def test_arguments(
    cluster: dict[str, Any], java: str, role: str, name: str, arguments: list[str], expected: list[str]
) -> None:
    words = run(script_of(files_of(role, cluster, java), name), *arguments)
    assert words[0] == next(item for item in TOOLS if item.name == name).java_class((4, 3))
    assert words[1:] == expected


CONFIG = [
    ("4.3.1", "kafka-topics", ["--list"], ["--list", *BROKERS, "--command-config", "{file}"]),
    ("4.3.1", "kafka-features", ["describe"], [*BROKERS, "--command-config", "{file}", "describe"]),
    (
        "4.3.1",
        "kafka-topics",
        ["--bootstrap-server", "x:1"],
        ["--bootstrap-server", "x:1", "--command-config", "{file}"],
    ),
    ("4.3.1", "kafka-topics", ["--command-config=/dev/null"], [*BROKERS, "--command-config", "/dev/null"]),
    ("4.3.1", "kafka-topics", ["--help"], ["--help"]),
    ("4.3.1", "kafka-storage", ["info"], ["info"]),
    ("3.9.2", "kafka-topics", ["--list"], ["--list", *BROKERS, "--command-config", "{file}"]),
    ("3.9.2", "kafka-cluster", ["cluster-id"], ["cluster-id", *BROKERS, "--config", "{file}"]),
    ("3.9.2", "kafka-leader-election", [], [*BROKERS, "--admin.config", "{file}"]),
    ("3.9.2", "kafka-console-consumer", [], [*BROKERS, "--consumer.config", "{file}"]),
    ("3.9.2", "kafka-console-producer", [], [*BROKERS, "--producer.config", "{file}"]),
]


@pytest.fixture
def secured(cluster: dict[str, Any], tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """Return a secured cluster whose client file is in the test's folder."""
    monkeypatch.setattr(tools, "CLIENT_FILE", str(tmp_path / "client.properties"))
    return {**cluster, "secured": True, "bootstrap": ["SSL://b-1:9092"]}


@pytest.mark.parametrize(("version", "name", "arguments", "expected"), CONFIG)
def test_a_secured_cluster_wants_a_certificate(
    secured: dict[str, Any],
    java: str,
    tmp_path: Path,
    version: str,
    name: str,
    arguments: list[str],
    expected: list[str],
) -> None:
    file = tmp_path / "client.properties"
    file.touch()
    script = script_of(files_of("broker", {**secured, "version": version}, java), name)
    assert run(script, *arguments)[1:] == [word.format(file=file) for word in expected]


def test_who_may_not_read_the_certificate_is_told_so(secured: dict[str, Any], java: str) -> None:
    """Offline tools and help are for everybody."""
    files = files_of("broker", secured, java)
    done = subprocess.run(
        ["/bin/sh", "-c", script_of(files, "kafka-topics")], capture_output=True, text=True, check=False
    )
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr == (
        "kafka-topics: only administrators of this cluster may use this. Run it with sudo, or as a member of the group kafka-admins.\n"
    )
    assert run(script_of(files, "kafka-topics"), "--help")[1:] == ["--help"]
    assert run(script_of(files, "kafka-storage"), "info")[1:] == ["info"]


def test_java_gets_the_class_path_unexpanded(cluster: dict[str, Any], java: str) -> None:
    script = script_of(files_of("broker", cluster, java), "kafka-topics")
    done = subprocess.run(["/bin/sh", "-c", script], capture_output=True, text=True, check=True, env={})
    options = [line for line in done.stdout.splitlines() if "java.io.tmpdir" not in line]
    assert options[:7] == [
        "<-Xmx256m>",
        "<-XX:TieredStopAtLevel=1>",
        "<-XX:+UseSerialGC>",
        "<-XX:+ExitOnOutOfMemoryError>",
        "<-Dlog4j2.configurationFile=/etc/kafka/tools-log4j2.yaml>",
        "<-cp>",
        "</opt/kafka/kafka-4.3.1/libs/*>",
    ]


def unpacked(script: str, environment: dict[str, Path]) -> list[str]:
    """Run a tool; return where its native libraries go, nothing where Java's own folder is left."""
    env = {name: str(path) for name, path in environment.items()}
    done = subprocess.run(["/bin/sh", "-c", script], capture_output=True, text=True, check=True, env=env)
    assert done.stderr == ""
    prefix = "<-Djava.io.tmpdir="
    return [line[len(prefix) : -1] for line in done.stdout.splitlines() if line.startswith(prefix)]


@pytest.fixture
def script(cluster: dict[str, Any], java: str, tmp_path: Path) -> str:
    """Return a tool that knows no folder but those of its environment."""
    text = script_of(files_of("broker", cluster, java), "kafka-dump-log")
    return text.replace(" /var/cache/kafka /root/.cache;", f" {tmp_path}/server;")


def test_native_libraries_are_not_unpacked_in_tmp(script: str, tmp_path: Path) -> None:
    home = tmp_path / "a home"
    home.mkdir()
    folder = home / ".cache" / "kafka-tools"
    assert unpacked(script, {"HOME": home}) == [str(folder)] == unpacked(script, {"HOME": home})
    assert folder.stat().st_mode & 0o777 == 0o700
    (tmp_path / "xdg").mkdir()
    assert unpacked(script, {"HOME": home, "XDG_CACHE_HOME": tmp_path / "xdg"}) == [
        str(tmp_path / "xdg" / "kafka-tools")
    ]


def test_a_user_without_a_home_has_the_server_s_cache_when_it_is_his(script: str, tmp_path: Path) -> None:
    nowhere = {"HOME": tmp_path / "nonexistent"}
    assert unpacked(script, nowhere) == []
    (tmp_path / "server").mkdir()
    assert unpacked(script, nowhere) == [str(tmp_path / "server" / "kafka-tools")]
    assert not (tmp_path / "nonexistent").exists()


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give a folder away")
def test_nothing_is_unpacked_where_somebody_else_writes(script: str, tmp_path: Path) -> None:
    """sudo that keeps HOME: neither is a folder of root left there, nor does root load what lies there."""
    home = tmp_path / "home"
    (home / ".cache").mkdir(parents=True)
    os.chown(home, 12345, 12345)
    assert unpacked(script, {"HOME": home}) == []
    assert list((home / ".cache").iterdir()) == []
    os.chown(home, 0, 0)
    (home / ".cache" / "kafka-tools").mkdir()
    os.chown(home / ".cache" / "kafka-tools", 12345, 12345)
    assert unpacked(script, {"HOME": home}) == []


def test_what_the_server_s_unit_says_holds_for_the_tools(cluster: dict[str, Any], tmp_path: Path) -> None:
    java = tmp_path / "my java" / "java"
    java.parent.mkdir()
    java.write_text("#!/bin/sh\numask; echo $LC_ALL\n")
    java.chmod(0o755)
    script = script_of(files_of("broker", cluster, str(java)), "kafka-topics")
    done = subprocess.run(
        ["/bin/sh", "-c", script], capture_output=True, text=True, check=True, env={"LC_ALL": "tr_TR.ISO-8859-9"}
    )
    unit = (ROOT / "roles/kafka/templates/kafka.service.j2").read_text(encoding="utf-8")
    assert f"\nUMask={done.stdout.split()[0]}\n" in unit
    assert done.stdout.split()[1] == "C.UTF-8"
    assert f"-Djava.io.tmpdir={SERVER_CACHE}\n" in (ROOT / "roles/kafka/templates/jvm.options.j2").read_text("utf-8")
    assert f"\nCacheDirectory={Path(SERVER_CACHE).name}\n" in unit


@pytest.mark.parametrize("version", ["3.9.2", "4.0.2", "4.3.1", "4.4.0"])
def test_every_script_is_correct_shell(cluster: dict[str, Any], version: str) -> None:
    files = files_of("controller", {**cluster, "version": version}, "/usr/bin/java")
    scripts = [item for item in files if item["path"].startswith("/usr/local/bin/")]
    missing = {item.name for item in TOOLS} - {item["path"].rpartition("/")[2] for item in scripts}
    assert missing == ({"kafka-share-groups", "kafka-streams-groups"} if version < "4.1" else set())
    assert {item["mode"] for item in scripts} == {"0755"}
    for item in scripts:
        assert item["content"].startswith("#!/bin/sh\n# Ansible managed\n")
        assert f"of Kafka {version}, for cluster orders." in item["content"]
        subprocess.run(["/bin/sh", "-n", "-c", item["content"]], check=True)


@pytest.mark.parametrize(
    ("version", "path", "content", "option"),
    [
        ("3.9.2", "/etc/kafka/tools-log4j.properties", RELOAD4J, "-Dlog4j.configuration=file:"),
        ("4.0.0", "/etc/kafka/tools-log4j2.yaml", LOG4J2, "-Dlog4j2.configurationFile="),
    ],
)
def test_log_configuration(cluster: dict[str, Any], version: str, path: str, content: str, option: str) -> None:
    files = files_of("broker", {**cluster, "version": version}, "/usr/bin/java")
    assert files[0] == {"path": path, "content": content, "mode": "0644"}
    assert f" {option}{path} " in script_of(files, "kafka-topics")


def test_tools_that_carry_messages_keep_the_second_compiler(cluster, java):
    scripts = [file for file in files_of("broker", cluster, java) if file["mode"] == "0755"]
    assert {Path(file["path"]).name for file in scripts if "TieredStopAtLevel" not in file["content"]} == {
        "kafka-console-consumer",
        "kafka-console-producer",
        "kafka-consumer-perf-test",
        "kafka-producer-perf-test",
    }
