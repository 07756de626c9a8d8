"""docs/monitor_existing_cluster.md, word for word, on a Kafka with TLS, logins and ACLs."""

from __future__ import annotations

import json
import re
import shlex
import time
from contextlib import contextmanager
from urllib.parse import quote

import pytest
import yaml

from tests.lab.live import wait_for
from tests.lab.pages import ROOT

HOME = "/srv/message-bus"
JAVA = f"java -XX:TieredStopAtLevel=1 -cp '{HOME}/kafka_2.13-3.9.2/libs/*'"
TOOLS = f"{JAVA} org.apache.kafka.tools"
LOCAL = "--bootstrap-server 127.0.0.1:19091"
AWKWARD = "pa$$ ${HOME} \"w\\o'rd` #%h"
UNCHANGED = "Finished: changed nothing.\n"
# Its process, every file's owner and mode, and the content of those that Kafka does not write itself.
THEIRS = f"""
systemctl show message-bus --property=MainPID,ExecMainStartTimestampMonotonic,NRestarts; systemctl cat message-bus; id bus
find {HOME} /etc/kafka -printf '%p %U %G %m\\n' | sort; stat -c '%n %U %G %a' /srv/messages
find {HOME} /etc/kafka -type f -not -path '*/logs/*' -exec sha256sum {{}} + | sort
find /srv/messages -not -user bus; getent passwd kafka || true; getent group kafka || true; ls /etc/sysctl.d /etc/needrestart/conf.d
"""


@pytest.fixture(scope="module")
def commands(folder, page, on):
    """Write the page's files, and what it takes for granted; return its commands."""
    login = (
        f"--add-config {shlex.quote(f'SCRAM-SHA-512=[password={AWKWARD}]')} --entity-type users --entity-name monitor"
    )
    on(
        "bus-1",
        f"""test -e /root/prepared && exit
        {JAVA} kafka.admin.ConfigCommand {LOCAL} --alter {login}
        {JAVA} kafka.admin.AclCommand {LOCAL} --add --allow-principal User:monitor --operation Describe --cluster --topic '*' --group '*'
        {TOOLS}.TopicCommand {LOCAL} --create --topic orders --partitions 1
        seq 100 | {JAVA} kafka.tools.ConsoleProducer {LOCAL} --topic orders
        {TOOLS}.consumer.group.ConsumerGroupCommand {LOCAL} --group billing --topic orders --reset-offsets --to-offset 58 --execute
        touch /root/prepared""",
    )
    (folder.path / "ca.crt").write_text(on("bus-1", f"cat {HOME}/ca.crt"))
    quick = yaml.safe_load((ROOT / "tests/lab/quick.yml").read_text())
    quick = {name: value for name, value in quick.items() if not name.startswith("alertmanager_")}
    secret = f"vault_monitor_password: !unsafe {json.dumps(AWKWARD)}\n"
    (folder.path / "inventory/group_vars/all.yml").write_text(yaml.safe_dump(quick) + secret)
    for block in page:
        if block.path:
            folder.write(block)
    prepare, *others = [block.text.strip() for block in page if not block.path]
    folder.run(prepare)
    return others


@contextmanager
def leave_untouched(on):
    """Check that the steps in the context change nothing of the owner's Kafka."""
    before = on("bus-1", THEIRS)
    yield
    assert on("bus-1", THEIRS) == before


def ask(on, query):
    url = f"http://127.0.0.1:9090/api/v1/query?query={quote(query)}"
    return json.loads(on("monitor-1", f"curl --silent --fail {shlex.quote(url)}"))["data"]["result"]


def find_value(on, query):
    return [float(sample["value"][1]) for sample in ask(on, query)]


def check_that_a_wrong_inventory_and_check_mode_install_nothing(folder, commands, on):
    said = " ".join(folder.run(f"{commands[1]} -e kafka_node_id=2 -e jmx_exporter_port=19092", code=2).split())
    assert "bus-1: kafka_node_id = 2: the running Kafka has 1" in said
    assert "bus-1: jmx_exporter_port = 19092: is in use by Kafka" in said
    assert "only monitored: run kraftops.kafka.monitoring" in folder.run(
        "ansible-playbook -i inventory kraftops.kafka.site", code=2
    )
    said = folder.run(f"{commands[1]} --check --diff")
    assert "w\\o" not in said.replace("\\\\", "\\")
    assert [on(host, "ls /opt") for host in ("bus-1", "monitor-1")] == ["", ""]


def install_the_exporters(folder, commands, on):
    """Return the line that the run prints for the owner."""
    [line] = re.findall(r"^-javaagent:\S+$", folder.run(commands[0]), re.MULTILINE)
    assert re.sub(r"-[\d.]+/", "-1.6.0/", line) in (ROOT / "docs/monitor_existing_cluster.md").read_text(
        encoding="utf-8"
    )
    assert on("monitor-1", "ls /opt") == ""
    return line


def add_the_line_as_the_owner(on, line):
    drop_in = "/etc/systemd/system/message-bus.service.d"
    text = f"[Service]\nEnvironment=KAFKA_OPTS={line}\n"
    on(
        "bus-1",
        f"mkdir {drop_in}; cat >{drop_in}/agent.conf; systemctl daemon-reload; systemctl restart message-bus",
        text,
    )
    state = "curl --silent 127.0.0.1:9404/metrics | grep '^kafka_server_kafkaserver_brokerstate 3' || true"
    wait_for("Kafka runs with the agent", 90, lambda: on("bus-1", state))


def check_that_prometheus_gets_metrics_lag_and_log_events(folder, commands, on):
    said = folder.run(commands[1])
    assert "-javaagent" not in said
    assert "Prometheus: http://monitor-1:9090" in " ".join(said.split())
    wanted = {
        "count(up == 1)": [7],
        'kafka_controller_kafkacontroller_activecontrollercount{cluster="bus", instance="bus-1", node_id="1"}': [1],
        'kafka:group_topic:lag{cluster="bus", consumergroup="billing", topic="orders"}': [42],
        'count(kafka_log_dir_info{cluster="bus", log_dir="/srv/messages"})': [1],
    }
    for query, values in wanted.items():
        wait_for(query, 60, lambda query=query, values=values: find_value(on, query) == values)
    on("bus-1", f"{TOOLS}.TopicCommand {LOCAL} --create --if-not-exists --topic payments")
    wait_for(
        "log events", 60, lambda: ask(on, 'kafka_log_events_total{cluster="bus", file="kafka.log", level="INFO"} > 0')
    )
    assert "w\\o" not in on("monitor-1", "ps -eo args; cat /etc/systemd/system/kafka_exporter*").replace("\\\\", "\\")


def check_that_later_runs_and_the_plays_of_the_roles_change_nothing(folder, commands):
    assert folder.run(commands[1]).endswith(UNCHANGED)
    for role in ("jmx_exporter", "node_exporter", "mtail", "kafka_exporter"):
        assert folder.play(role).endswith(UNCHANGED)


def check_that_no_alert_fires_falsely(on):
    """All alerts, twenty times as fast. Those that wait for something missing hold for 15 minutes at most."""
    # Not the first seconds: at this pace, an alert can fire before the first scrape.
    [started] = find_value(on, 'process_start_time_seconds{job="prometheus"}')
    time.sleep(max(0, started + 90 - time.time()))
    firing = {sample["metric"]["alertname"] for sample in ask(on, 'last_over_time(ALERTS{alertstate="firing"}[1m])')}
    # The machine of the tests is busy, and one copy of each partition is the minimum. The group has stopped for good.
    true = (
        "KafkaHost",
        "KafkaAtMinIsr",
        "KafkaConsumer",
        "KafkaScrapeSlow",
        "KafkaScrapeNearLimit",
        "KafkaLogDirSpace",
        "KafkaLogDirFills",
    )
    assert {name for name in firing if not name.startswith(true)} == {"Watchdog"}


def test_the_steps_of_the_page_monitor_a_kafka_and_leave_it_untouched(folder, commands, on):
    with leave_untouched(on):
        check_that_a_wrong_inventory_and_check_mode_install_nothing(folder, commands, on)
    with leave_untouched(on):
        line = install_the_exporters(folder, commands, on)
    add_the_line_as_the_owner(on, line)
    with leave_untouched(on):
        check_that_prometheus_gets_metrics_lag_and_log_events(folder, commands, on)
    with leave_untouched(on):
        check_that_later_runs_and_the_plays_of_the_roles_change_nothing(folder, commands)
        check_that_no_alert_fires_falsely(on)
