"""Logs as JSON, written by Java with the jars of the staged Kafka."""

from __future__ import annotations

import json
import subprocess
from datetime import datetime

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.logs import log_config
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.volume import (
    JSON_LOG,
    measure_logs,
    read_rolled_logs,
    remove_leftovers,
)
from tests.lab.java_properties import SOURCE
from tests.unit.plugins.java import find_jars, java_command

# Only jars that the official release has too.
LOG4J = ("log4j-api", "log4j-core", "log4j-slf4j-impl", "slf4j-api")
YAML = ("jackson-annotations", "jackson-core", "jackson-databind", "jackson-dataformat-yaml", "snakeyaml")
TEXT = 'a "quote", a \\ and\ta\r\nsecond line \x00\x1b é \U0001f600 ${sys:user.dir} %m {} "}'
LOGGERS = {
    "kafka.server.BrokerServer": "server.log",
    "org.apache.kafka.controller.QuorumController": "controller.log",
    "state.change.logger": "state-change.log",
    "kafka.network.RequestChannel$": "kafka-request.log",
    "org.apache.kafka.storage.internals.log.LogCleaner": "log-cleaner.log",
    "kafka.authorizer.logger": "kafka-authorizer.log",
}


@pytest.fixture(scope="module")
def jars():
    return find_jars(LOG4J + YAML)


def configure(inventory, folder, **variables):
    config = log_config(inventory.set("all", **variables).model(), "broker-1")
    (folder / config["file"]).write_text(config["content"])
    return config


def write_events(jars, folder, loggers):
    (folder / "text").write_bytes(TEXT.encode())
    options = [f"-Dlog4j2.configurationFile={folder}/log4j2.yaml", f"-Dkafka.logs.dir={folder}/logs"]
    # That is the encoding of Java 17 in a service without a locale.
    options += ["-Dfile.encoding=US-ASCII"]
    command = [*java_command(SOURCE.with_name("LogEvents.java"), jars, *options), folder / "text", *loggers]
    done = subprocess.run(command, capture_output=True, check=False)
    assert (done.returncode, done.stderr) == (0, b"")
    return folder / "logs"


def test_every_event_is_one_line_of_json_and_stays_in_its_text_log(inventory, jars, tmp_path):
    config = configure(inventory, tmp_path, kafka_log_json=True)
    logs = write_events(jars, tmp_path, LOGGERS)
    events = [json.loads(line) for line in (logs / JSON_LOG).read_bytes().splitlines()]
    for logger, plain, failed in zip(LOGGERS, events[::2], events[1::2], strict=True):
        assert datetime.strptime(plain.pop("@timestamp"), "%Y-%m-%dT%H:%M:%S.%f%z").year > 2000
        assert plain == {
            "log.level": "WARN",
            "log.logger": logger,
            "process.thread.name": 'thread "1"',
            "message": TEXT,
        }
        trace = failed["error.stack_trace"].lstrip(" ")  # the log4j of Kafka 4.0.1 begins it with a space
        assert trace.startswith(f"java.lang.IllegalStateException: {TEXT}\n\tat LogEvents.main")
        assert 'Caused by: java.lang.RuntimeException: the "cause"' in trace
        assert (logs / LOGGERS[logger]).read_text().count(f"] ERROR failed ({logger})\n") == 1
    assert config["logs"] == list(LOGGERS.values()), "mtail and the logs playbook read only the text"


def test_the_file_is_bounded_and_goes_when_it_is_switched_off(inventory, jars, tmp_path):
    before = configure(inventory, tmp_path, kafka_log_file_size="10KiB", kafka_log_file_count=2)
    bound = configure(inventory, tmp_path, kafka_log_json=True)["bytes"] - before["bytes"]
    logs = write_events(jars, tmp_path, ["kafka.server"] * 100)
    assert bound / 3 < measure_logs(str(logs), {JSON_LOG: bound})[JSON_LOG] <= bound == 30 << 10
    (logs / f"{JSON_LOG}.saved").touch()
    assert remove_leftovers(str(logs), read_rolled_logs(str(tmp_path))) == []
    assert remove_leftovers(str(logs), read_rolled_logs(str(tmp_path / "no configuration"))) == []
    assert configure(inventory, tmp_path, kafka_log_json=None) == before
    assert remove_leftovers(str(logs), read_rolled_logs(str(tmp_path))) == [JSON_LOG, f"{JSON_LOG}.1", f"{JSON_LOG}.2"]
    assert [path.suffix for path in logs.glob(f"{JSON_LOG}*")] == [".saved"]


def test_the_configuration_does_not_look_like_a_template(inventory, tmp_path):
    content = configure(inventory, tmp_path, kafka_log_json=True)["content"]
    assert [start for start in ("{%", "{{", "{#") if start in content] == []


def test_kafka_3_9_is_refused_until_it_is_upgraded(inventory):
    [problem] = inventory.set("all", kafka_log_json=True, kafka_version="3.9.2").problems()
    assert "kafka_log_json = true: Kafka 3.9.2 logs with reload4j, which cannot write JSON" in problem
    assert inventory.set("all", kafka_version="4.3.1").problems() == []
    still_old = {"broker-1": {"__kafka_levels_read": {"version": "3.9.2"}}}
    assert JSON_LOG not in log_config(inventory.model(), "broker-1", still_old)["content"]


def test_an_invalid_version_is_the_only_problem(inventory):
    [problem] = inventory.set("all", kafka_log_json=True, kafka_version="newest").problems()
    assert "kafka_version" in problem
