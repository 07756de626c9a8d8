"""The canary goes the clients' way, names the broker that they cannot use, and stops a rolling restart there."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AccessNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import MovesNode
from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import PASSWORD_FILE, TOPIC, USER
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.result import RESULT_FILE
from tests.lab.change import Processes, partitions, wait_until_whole, words
from tests.lab.dashboards import Boards
from tests.lab.live import Live, figure, playbook, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.wire import library
from tools.dashboards.canary import CANARY

MONITOR, UNIT = "monitor-1", "kafka_canary-orders.service"
ALL_OK = dict.fromkeys(("node-1", "node-2", "node-3"), "ok")


def read_states(live: Live) -> dict[str, str]:
    """Return the latest round: the stage of each broker that failed, and the state of the others."""
    text = live.run(MONITOR, f"cat {RESULT_FILE.format(live.cluster)} || true")
    return {probe["broker"]: probe["stage"] or probe["state"] for probe in json.loads(text or "{}").get("probes", [])}


def wait_for_states(live: Live, states: dict[str, str]) -> None:
    wait_for(f"a round with {states}", 200, lambda: read_states(live) == states)


def read_acls(live: Live) -> set[tuple[str, str, str]]:
    with closing(AccessNode(live.brokers[0].endpoint, library())) as node:
        return {(acl.operation, acl.resource, acl.name) for acl in node.acls() if acl.principal == f"User:{USER}"}


@contextmanager
def block_clients(live: Live, name: str) -> Iterator[None]:
    """Drop what a broker sends from its port for clients, as a firewall would."""
    rule = "ipproto tcp sport 9094 blackhole"
    live.run(name, f"ip rule add {rule}")
    try:
        yield
    finally:
        live.run(name, f"ip rule del {rule}")


@pytest.fixture(autouse=True)
def _healthy(live: Live) -> None:
    wait_until_whole(live)
    wait_for_states(live, ALL_OK)


def test_it_writes_and_commits_with_rights_to_one_topic(live: Live) -> None:
    assert read_acls(live) == {("write", "topic", TOPIC), ("read", "topic", TOPIC), ("read", "group", TOPIC)}
    described = live.run("node-1", f"kafka-consumer-groups --describe --group {TOPIC}")
    rows = [line.split() for line in described.splitlines() if line.startswith(TOPIC)]
    assert sorted(row[2] for row in rows if int(row[3]) > 0) == ["0", "1", "2"], described


def test_a_second_run_changes_nothing_and_shows_no_password(live: Live) -> None:
    path = PASSWORD_FILE.format(live.cluster)
    password = live.run(MONITOR, f"cut -d = -f 2 {path}").strip()
    play = playbook("playbooks/monitoring.yml", "--diff", "-vvv")
    assert (play.code, play.total("changed")) == (0, 0), play.output
    assert "Canary | Keep its topic" in play.output
    elsewhere = live.everywhere("ps -ef; journalctl --no-pager").values()
    assert len(password) == 64
    assert not any(password in text for text in (play.output, *elsewhere))
    assert live.run(MONITOR, f"stat -c '%U %a' {path}").strip() == "root 600"


def test_a_blocked_port_for_clients_is_named_and_stops_a_rolling_restart(live: Live) -> None:
    prometheus, before = Prometheus(live), Processes(live)
    # Prometheus may still have a round that another test has made fail.
    wait_for("no earlier alert", 120, lambda: not prometheus.query('ALERTS{alertname="KafkaCanaryFailing"}'))
    with block_clients(live, "node-2"):
        started = time.time()
        # The roll does not restart a working broker while another one fails.
        refused = playbook("playbooks/rolling_restart.yml", "--limit", "node-1")
        firing = 'ALERTS{alertname="KafkaCanaryFailing", alertstate="firing"}'
        alerts = wait_for("the alert", 600, lambda: prometheus.query(firing))
        # The subquery sees a new sample only from the next full second on.
        since = f"min_over_time(timestamp({firing})[10m:1s])"
        wait_for("the time of the alert", 10, lambda: prometheus.query(since))
        first = prometheus.number(since)
        figure(f"canary: the alert fired {first - started:.0f} s after the port was blocked")
        assert [(alert["metric"]["instance"], alert["metric"]["stage"]) for alert in alerts] == [("node-2", "connect")]
        assert read_states(live) == {**ALL_OK, "node-2": "connect"}
        assert all(len(partition.isr) == 3 for partition in partitions(live))
        assert refused.code != 0
        assert "node-2: failed at connect (node-2:9094): timed out" in words(refused.output), refused.output
        assert before.restarted(Processes(live)) == {}
        # Its own restart may be the repair; here it is not.
        stopped = playbook("playbooks/rolling_restart.yml", "--limit", "node-2")
        assert stopped.code != 0
        assert "node-2: failed at connect" in words(stopped.output), stopped.output
        assert list(before.restarted(Processes(live))) == ["node-2"]


def test_the_overview_shows_it_in_its_own_row_only(live: Live) -> None:
    boards = Boards(live)
    for panel in (panel for panel in CANARY if panel.title != "Failed probes"):
        wait_for(panel.title, 200, lambda title=panel.title: not boards.panel("kafka-overview", title).empty)

    def read_series() -> str:
        return json.dumps([panel.series for panel in boards.now("kafka-overview")])

    wait_for("the graphs of topics", 200, lambda: '"topic": "orders"' in read_series())
    assert TOPIC not in read_series()


def test_a_broker_that_leads_nothing_is_not_probed_until_a_run_gives_it_a_partition(live: Live) -> None:
    """The run also restores a password that someone has changed."""
    [own] = (item for item in partitions(live) if item.topic == TOPIC and item.replicas[0] == 3)
    with closing(MovesNode(live.brokers[0].endpoint, library())) as node:
        assert node.reassign({(TOPIC, own.number): (1, 2, 3)}) == {}
        wait_for("another leader", 100, lambda: not node.elect_preferred([own]) and read_states(live)["node-3"] != "ok")
    assert read_states(live) == {**ALL_OK, "node-3": "not probed"}
    with closing(AccessNode(live.brokers[0].endpoint, library())) as access:
        access.lock_out([USER])
    wait_for_states(live, dict.fromkeys(ALL_OK, "login"))
    play = playbook("playbooks/monitoring.yml")
    assert play.code == 0, play.output
    wait_for_states(live, ALL_OK)


def test_switched_off_it_is_gone_and_no_node_restarts(live: Live, tmp_path: Path) -> None:
    before, report = Processes(live), tmp_path / "report.json"
    play = playbook("site.yml", "-e", "kafka_canary_enabled=false", "-e", f"kafka_report_file={report}")
    try:
        assert play.code == 0, play.output
        assert json.loads(report.read_text(encoding="utf-8"))["clusters"][live.cluster]["planned"] == []
        assert before.restarted(Processes(live)) == {}
        assert TOPIC not in {partition.topic for partition in partitions(live)}
        assert read_acls(live) == set()
        places = "/etc/kafka_canary /etc/systemd/system /run /var/lib/node_exporter /opt/kafka_canary"
        assert live.run(MONITOR, f"find {places} -path '*kafka_canary*' -not -type d -not -name '*.pyc'") == ""
        assert live.run(MONITOR, f"systemctl is-active {UNIT} || true").strip() == "inactive"
    finally:
        playbook("playbooks/monitoring.yml")
