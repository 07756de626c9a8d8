"""A secured cluster gets plug-ins and tiered storage, and keeps them through changes, mistakes and an upgrade, until they are taken out."""

from __future__ import annotations

import json
import re
import time
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from tests.lab.change import Processes, wait_until_whole, words
from tests.lab.dashboards import Boards
from tests.lab.live import SHORT, Live, Play, figure, playbook, wait_for
from tests.lab.metrics import Prometheus, series
from tests.lab.next_steps import read_commands
from tests.lab.plugins import build_jar, pack_jar, pack_tar, publish_file
from tests.lab.traffic import Traffic

REMOTE, MARKER = "/mnt/shared/remote", "/srv/reporter/loaded"
NEWEST, PARTITIONS, MESSAGES = "4.3.2", 3, 12_000
TIERED = {"remote.storage.enable": "true", "segment.bytes": 1 << 20, "local.retention.bytes": 1}
STALLED = 'count(ALERTS{alertname="KafkaTieredCopyStalled", alertstate="firing"})'


@dataclass
class Declared:
    """What the tests have added to the inventory."""

    folder: Path
    variables: dict
    is_applied: bool = False
    is_used: bool = False
    """Whether a test has run since the variables were applied."""

    def apply(self) -> None:
        """Run site.yml, which must succeed."""
        done = self.run("site.yml")
        assert done.code == 0, done.output
        self.is_applied, self.is_used = True, False

    def run(self, book: str, *arguments: str, **more: object) -> Play:
        """Run a playbook; `more` are variables for this run only."""
        return playbook(book, "-e", json.dumps({**self.variables, **more}), *arguments)

    def write(self, variables: dict) -> list[str]:
        """Put variables into a file, which printed commands name too; return the arguments for it."""
        (self.folder / "variables.json").write_text(json.dumps(variables))
        return ["-e", f"@{self.folder}/variables.json"]


@pytest.fixture(scope="session")
def plugins(live, tmp_path_factory):
    """Declare a metrics reporter from a jar, and a storage plug-in from an archive."""
    folder = tmp_path_factory.mktemp("plugins")
    archive = pack_tar({"storage-1/lib/storage.jar": build_jar(live, "FolderStorage"), "storage-1/README": b"notes"})
    variables = {
        "kafka_plugins": [
            publish_file(folder, "reporter-1.jar", build_jar(live, "StartMarker")),
            {**publish_file(folder, "storage-1.tar", archive), "tiered_storage": True},
        ],
        "kafka_plugin_dirs": [REMOTE, str(Path(MARKER).parent)],
        "kafka_extra_properties_allowed": ["lab.*"],
        "kafka_broker_properties": {
            "remote.log.storage.system.enable": True,
            "remote.log.storage.manager.class.name": "lab.FolderStorage",
            "remote.log.manager.task.interval.ms": 1000,
            "rsm.config.storage.root": REMOTE,
            "rlmm.config.remote.log.metadata.topic.num.partitions": 3,
            "log.retention.check.interval.ms": 2000,
            "log.initial.task.delay.ms": 2000,
            "metric.reporters": "org.apache.kafka.common.metrics.JmxReporter,lab.StartMarker",
            "lab.marker": MARKER,
        },
    }
    return Declared(folder, variables)


@pytest.fixture
def declared(plugins):
    """Give the running cluster the plug-ins, unless it has them."""
    if not plugins.is_applied:
        plugins.apply()
    yield plugins
    plugins.is_used = True


@pytest.fixture
def topic(live, declared):
    """A new tiered topic."""
    name = f"tiered-{time.time_ns()}"
    wait_until_whole(live)
    done = declared.run(
        "playbooks/topics.yml", kafka_topics=[{"name": name, "partitions": PARTITIONS, "config": TIERED}]
    )
    assert done.code == 0, done.output
    return name


def send(live: Live, topic: str) -> None:
    """Write numbered messages of 1 kB: four segments for each partition."""
    options = "-X acks=all -X enable.idempotence=true -X sticky.partitioning.linger.ms=0 -X batch.size=100000"
    live.run(live.monitors[0], f"seq -f %01000.0f 0 {MESSAGES - 1} | {live.kcat} -P -t {topic} {options}")


def read_back(live: Live, topic: str) -> list[int]:
    command = f"timeout 300 {live.kcat} -C -q -e -t {topic} -o beginning | cut -c 990-"
    return sorted(map(int, live.run(live.monitors[0], command).split()))


def has_left_the_disks(live: Live, topic: str) -> bool:
    """Tell whether no broker has the first segment of any partition any more."""
    first = live.everywhere(f"ls /var/lib/kafka/data/{topic}-*/{0:020}.log 2>/dev/null || true", live.nodes)
    return not any(first.values())


def read_markers(live: Live) -> set[str]:
    return set(live.everywhere(f"cat {MARKER}", live.nodes).values())


def test_a_second_run_changes_nothing(declared):
    if declared.is_used:
        declared.apply()
    done = declared.run("site.yml")
    assert (done.code, done.total("changed")) == (0, 0), done.output


def test_messages_come_back_from_remote_storage_also_after_an_upgrade(live, declared, topic):
    send(live, topic)
    wait_for("the deletion of the local segments", 120, lambda: has_left_the_disks(live, topic))
    assert read_back(live, topic) == list(range(MESSAGES))
    before, loaded = Processes(live), read_markers(live)
    live.everywhere(f"rm {MARKER}", live.nodes)
    declared.variables["kafka_version"] = NEWEST
    done = declared.run("playbooks/upgrade.yml")
    assert done.code == 0, done.output
    assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
    assert read_markers(live) == loaded
    assert read_back(live, topic) == list(range(MESSAGES))
    send(live, topic)
    assert read_back(live, topic) == sorted([*range(MESSAGES)] * 2)
    figure(
        f"{MESSAGES} messages were read back after their first segments had left all disks, before and after an upgrade"
    )


def test_the_alert_fires_while_copies_fail(live, topic):
    prometheus, boards = Prometheus(live), Boards(live)
    live.run("node-1", f"chmod 0500 {REMOTE}")
    try:
        send(live, topic)
        wait_for("the alert", 120, lambda: prometheus.number(STALLED) > 0)
        assert boards.above("kafka-brokers", "Remote storage: errors per minute")
        assert not has_left_the_disks(live, topic)
    finally:
        live.run("node-1", f"chmod 0750 {REMOTE}")
    wait_for("the deletion of the local segments", 120, lambda: has_left_the_disks(live, topic))
    wait_for("copied bytes in the panel", 30, lambda: boards.above("kafka-brokers", "Remote storage: traffic"))
    wait_for("the end of the alert", 60, lambda: prometheus.number(STALLED) < 0)
    assert boards.panel("kafka-brokers", "Copy lag").values() == [0] * len(live.nodes)
    remote = [line for line in series(live.ips["node-1"]) if line.startswith("kafka_server_brokertopicmetrics_remote")]
    assert remote
    assert not [line for line in remote if "topic=" in line]


def test_a_wrong_digest_is_never_installed(live, declared):
    before = Processes(live)
    wrong = {**publish_file(declared.folder, "other.jar", pack_jar({"a": b"a"})), "digest": f"sha256:{'0' * 64}"}
    done = declared.run("site.yml", "--tags", "kafka", kafka_plugins=[*declared.variables["kafka_plugins"], wrong])
    assert (done.code, "wrong digest" in done.output) == (2, True), done.output
    assert set(live.everywhere("find /opt/kafka/plugin -name '*other*'", live.nodes).values()) == {""}
    assert before.restarted(Processes(live)) == {}


def test_a_plug_in_that_kafka_cannot_load_is_rolled_back(live, declared):
    """With a playbook that only restarts: it must install the plug-in too."""
    wait_until_whole(live)
    before, loaded = Processes(live), read_markers(live)
    broken = publish_file(declared.folder, "reporter-2.jar", pack_jar({"lab/StartMarker.class": b"damaged"}))
    done = declared.run("playbooks/rolling_restart.yml", kafka_plugins=[broken, declared.variables["kafka_plugins"][1]])
    assert done.code == 2, done.output
    assert "to its previous files; the node is serving again" in words(done.output), done.output
    [name] = before.restarted(Processes(live))
    assert "ClassFormatError" in live.run(
        name, "journalctl --unit=kafka.service | tail -n 500; cat /var/log/kafka/server.log"
    )
    assert read_markers(live) == loaded


def test_options_that_java_refuses_stop_no_node(live, declared):
    before, options = Processes(live), ["-XX:+PrintGCDateStamps", "-XX:MetaspaceSize=96m", "-XX:+UseGCLogFileRotation"]
    done = declared.run("site.yml", kafka_java_options=options)
    said = words(done.output)
    assert done.code == 2, done.output
    assert [option for option in options if f"kafka_java_options = {option}: Java on this host" in said] == options[::2]
    assert "Unrecognized VM option 'PrintGCDateStamps'" in said
    assert before.restarted(Processes(live)) == {}


def follow(command: list[str]) -> str:
    """Run a printed command, which must succeed."""
    done = playbook(*command[1:], artifacts=False, env=SHORT)
    assert done.code == 0, done.output
    return words(done.output)


def test_no_node_stops_while_a_file_of_its_start_is_missing(live, declared):
    wait_until_whole(live)
    before = Processes(live)
    live.run("node-1", "rm /opt/jmx_exporter/*/jmx_prometheus_javaagent.jar /etc/kafka/jmx_exporter.yml")
    done = playbook(
        "kraftops.kafka.rolling_restart", *declared.write(declared.variables), "--limit", "node-1", env=SHORT
    )
    assert (done.code, before.restarted(Processes(live))) == (2, {}), done.output
    for name in ("jmx_prometheus_javaagent.jar", "/etc/kafka/jmx_exporter.yml"):
        assert f"{name} does not exist (named by -javaagent)" in words(done.output)
    for command in read_commands(done.output):
        follow(command)
    assert list(before.restarted(Processes(live))) == ["node-1"]


def test_a_revert_loses_only_the_messages_whose_loss_is_confirmed(live, declared, topic):
    declared.is_applied = False  # this test takes the plug-ins out
    send(live, topic)
    wait_for("the deletion of the local segments", 120, lambda: has_left_the_disks(live, topic))
    before, everything = Processes(live), list(range(MESSAGES))
    reverted = {key: value for key, value in declared.variables.items() if key == "kafka_version"}
    with Traffic(live) as traffic:
        for run in (["kraftops.kafka.rolling_restart", "--limit", "node-3"], ["kraftops.kafka.site"]):
            refused = playbook(*run, *declared.write(reverted), env=SHORT)
            assert (refused.code, before.restarted(Processes(live))) == (2, {}), refused.output
            assert "would start without tiered storage" in words(refused.output)
        again, give_up = read_commands(refused.output)
        # The manual's first step: from here on, new messages stay on the disks.
        paused = {"remote.log.copy.disable": True, "local.retention.ms": -2, "local.retention.bytes": -2}
        done = declared.run("playbooks/topics.yml", kafka_topics=[{"name": topic, "config": paused}])
        assert done.code == 0, done.output
        send(live, topic)
        assert read_back(live, topic) == sorted(everything * 2)

        names = re.findall(r"orders:([\w-]+)", " ".join(give_up))
        config = yaml.safe_load(re.search(r"`(config: .*?)`", words(refused.output))[1])
        declared.write({**reverted, "kafka_topics": [{"name": name, **config} for name in names]})
        follow(give_up)
        said = follow(again)
    traffic.check("tiered storage is switched off")
    assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
    assert "the topic __remote_log_metadata and any objects in the remote storage stay" in said
    assert f"no longer use them: {REMOTE}, /opt/kafka/plugin/plugin-reporter-1.jar" in said
    assert "lost the oldest segments" not in said
    left = read_back(live, topic)
    assert (sorted(set(left)), len(left) < 2 * MESSAGES) == (everything, True)
    figure(f"of {2 * MESSAGES} tiered messages, {2 * MESSAGES - len(left)} remote ones were given up by a confirmation")
    live.run("node-1", "kafka-topics --delete --topic __remote_log_metadata")
    done = playbook("site.yml", *declared.write(reverted))
    assert (done.code, done.total("changed")) == (0, 0), done.output
