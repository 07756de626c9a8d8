"""The built-in lag exporter on a cluster with 4,000 partitions and 600 groups."""

from __future__ import annotations

import json
import uuid
from contextlib import contextmanager

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import CLIENT_FILE
from tests.lab.clients import write
from tests.lab.full import HEADS, LAGS, OFFSETS, Broker, commit_offsets, is_complete, read_page, wait_for_page
from tests.lab.live import figure, look_again, wait_for
from tests.lab.metrics import Prometheus

MONITOR, UNIT, SETTINGS = "monitor-1", "kafka_exporter-orders", "/etc/kafka_exporter/orders-builtin.json"
HEAD, COMMIT, LAG = (
    "kafka_topic_partition_current_offset",
    "kafka_consumergroup_current_offset",
    "kafka_consumergroup_lag",
)
TOOLS = 'java -Xmx128m -XX:TieredStopAtLevel=1 -cp "$(ls -d /opt/kafka/kafka-*/libs)/*" org.apache.kafka.tools.consumer'


@contextmanager
def run_unit(live, host, command):
    name = f"test-{uuid.uuid4().hex}"
    live.run(host, f"systemd-run --collect --unit={name} {command}")
    try:
        yield name
    finally:
        live.run(host, f"systemctl stop {name} || journalctl --unit={name} >&2")


def test_every_offset_equals_that_of_kafka_s_own_tool(live):
    printed = live.run("node-1", "kafka-consumer-groups --describe --all-groups --timeout 300000")
    rows = [line.split() for line in printed.splitlines() if line.startswith("group-")]
    theirs = {(row[0], row[1], int(row[2])): tuple(map(int, row[3:6])) for row in rows}
    page = wait_for_page(live, "all brokers", lambda page: sum(page["kafka_lag_exporter_broker_up"].values()) == 3)
    commits, heads, lags = page[COMMIT], page[HEAD], page[LAG]
    assert {key: (commits[key], heads[key[1:]], lags[key]) for key in OFFSETS} == theirs
    assert (heads, page["kafka_topic_partition_oldest_offset"]) == (HEADS, dict.fromkeys(HEADS, 0))
    peak = int(live.run(MONITOR, f"grep VmHWM /proc/$(systemctl show -P MainPID {UNIT})/status").split()[1])
    figure(f"a reading took {page['kafka_lag_exporter_reading_seconds'][()]:.2f} s; peak memory {peak >> 10} MiB")


@look_again
def test_the_rules_have_the_lag_of_every_group(live):
    prometheus, lag = Prometheus(live), 'kafka:group_topic:lag{consumergroup=~"group-.*"}'
    assert (prometheus.number(f"count({lag})"), prometheus.number(f"sum({lag})")) == (3000, sum(LAGS.values()))
    scraped = prometheus.number('scrape_samples_scraped{job="kafka_exporter"}')
    figure(f"the exporter serves {scraped:.0f} series")


def test_the_names_of_groups_stay_text_and_the_filters_apply(live):
    names = {'odd "quoted"', "odd\\n", "odd\nkafka_brokers 7", "odd\r\t{größe}", "odd\\"}
    commit_offsets(live, {name: {("topic-0", 0): 19} for name in ("console-consumer-1", *names)})

    def list_groups():
        found = Prometheus(live).query('kafka:group_topic:uncommitted_partitions{topic="topic-0"} == 3')
        return {item["metric"]["consumergroup"] for item in found}

    wait_for("the groups", 120, lambda: list_groups() >= names)
    page = wait_for_page(live, "the offsets", is_complete)
    assert ("console-consumer-1" in page.text, "__consumer_offsets" in page.text) == (False, False)


def skip_before_kafka_4(live):
    if "kafka-3." in live.run("node-3", "ls /opt/kafka"):
        pytest.skip("Kafka 3.9 has only classic groups")


@pytest.mark.parametrize("protocol", ["classic", "consumer"])
def test_a_running_group_has_its_offsets_and_members(live, protocol):
    if protocol != "classic":
        skip_before_kafka_4(live)
    group = f"{protocol}-{uuid.uuid4().hex}"
    login = f"--bootstrap-server {live.brokers[0].address} --consumer.config {CLIENT_FILE}"
    options = f"--topic topic-7 --group {group} --from-beginning --consumer-property group.protocol={protocol}"
    expected = {(group, *name): head for name, head in HEADS.items() if name[0] == "topic-7"}
    with run_unit(live, "node-3", f"{TOOLS}.ConsoleConsumer {login} {options}"):
        page = wait_for_page(live, "its offsets", lambda page: page[COMMIT].items() >= expected.items())
    assert (page["kafka_consumergroup_members"][group,], page[f"{LAG}_sum"][group, "topic-7"]) == (1, 0)


def test_a_share_group_has_the_start_offsets_and_the_lag_of_kafka_s_own_tool(live):
    """The stored start offset trails what the group has finished, so the lag is not its distance to the head."""
    skip_before_kafka_4(live)
    group = f"share-{uuid.uuid4().hex}"
    options, start = f"{live.as_administrator} --group {group}", "share.auto.offset.reset=earliest"
    live.run("node-3", f"kafka-configs --alter --entity-type groups --entity-name {group} --add-config {start}")
    with run_unit(live, "node-3", f"{TOOLS}.ConsoleShareConsumer {options} --topic topic-7"):
        finished = {(group, "topic-7", number): 0 for number in range(4)}
        page = wait_for_page(live, "the end of its lag", lambda page: page[LAG].items() >= finished.items())
        printed = live.run("node-3", f"{TOOLS}.group.ShareGroupCommand {options} --describe")
    rows = [line.split() for line in printed.splitlines() if line.startswith(group)]
    theirs = {(row[0], row[1], int(row[2])): (int(row[3]), int(row[4])) for row in rows}
    assert {key: (page[COMMIT][key], page[LAG][key]) for key in finished} == theirs
    assert (group,) not in page["kafka_consumergroup_members"]


def test_a_silent_broker_costs_only_its_own_partitions_and_groups(live):
    silent = live.brokers[0]
    with Broker(silent) as broker:
        groups = set(broker.list_groups())
        led = {
            (item.topic, item.number) for item in broker.known_metadata().partitions if item.leader == silent.node_id
        }
    rule = f"to {live.ips[MONITOR]} ipproto tcp sport {silent.endpoint.port} blackhole"
    lags = {key: lag for key, lag in LAGS.items() if key[0] not in groups and key[1:] not in led}
    assert 0 < len(lags) < len(LAGS)
    live.run(silent.name, f"ip rule add {rule}")
    try:
        page = wait_for_page(live, "the lag of the others", lambda page: page[LAG].keys() & LAGS.keys() == lags.keys())
    finally:
        live.run(silent.name, f"ip rule del {rule}")
    assert page[LAG].items() >= lags.items()
    assert page[HEAD] == {name: head for name, head in HEADS.items() if name not in led}
    assert page["kafka_lag_exporter_broker_up"] == {(1,): 0, (2,): 1, (3,): 1}
    assert f"Some offsets are missing: {silent.address} did not answer" in live.run(MONITOR, f"journalctl -u {UNIT}")
    wait_for_page(live, "the broker's return", is_complete)


def test_with_a_wrong_password_it_says_so_and_keeps_trying(live):
    password, settings = uuid.uuid4().hex, json.loads(live.run(MONITOR, f"cat {SETTINGS}"))
    settings |= {"listen": "0.0.0.0:9399", "protocol": "SASL_SSL", "bootstrap": live.settings.client_servers}
    settings["login"] |= {"identity": "", "user": "user-0", "mechanism": "SCRAM-SHA-512"}
    write(live, "/run/other.json", json.dumps(settings), MONITOR)
    command = f"--setenv=SASL_USER_PASSWORD={password} /opt/kafka_lag_exporter/bin/kafka-lag-exporter /run/other.json"
    with run_unit(live, MONITOR, command) as unit:
        refusal = "refused the login of user-0 with SCRAM-SHA-512"
        wait_for("the refusal", 30, lambda: refusal in live.run(MONITOR, f"journalctl -u {unit}"))
        assert read_page(live, 9399).text == ""
        live.run("node-1", f"kafka-configs --alter --user user-0 --add-config SCRAM-SHA-512=[password={password}]")
        wait_for_page(live, "the offsets", is_complete, 9399)
        assert password not in live.run(MONITOR, f"journalctl -u {unit}")
