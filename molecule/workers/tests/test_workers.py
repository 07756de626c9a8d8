"""The playbooks that operate a cluster keep its workers running, and those that mirror it."""

from __future__ import annotations

import json
import os
import shlex
import shutil
from functools import partial
from pathlib import Path

import pytest

from tests.lab.change import words
from tests.lab.connect import TLS, ask_worker, confirm, read_passwords, read_pids, read_sink, run_book
from tests.lab.firewalls import KNOCK
from tests.lab.live import Live, wait_for
from tests.lab.mirrors import connect, read_advice, wait_for_copy

testinfra_hosts = ["ansible://worker-1"]
LOGGER = "org.apache.kafka.connect.mirror.MirrorSourceTask"
SOURCE = "mirror-orders-source"
LEFT = "ls -d /etc/kafka_connect/* /opt/kafka_connect /etc/systemd/system/kafka_connect*; pgrep -u kafka_connect; true"


@pytest.fixture(scope="module")
def live():
    return Live("west")


@pytest.fixture
def run(live):
    """Run playbooks with the version that is installed, because one test changes it."""
    return partial(run_book, kafka_version=ask_worker(live, "worker-2", "/")["version"])


def send_more(live):
    east = connect(live, "east", "orders")
    last = max(east.read(), default=0)
    assert east.send(last + 1, last + 100)
    return last + 100


def check_mirror(live):
    """Check that new messages arrive, and that no earlier one is missing. Return how many there are twice."""
    west, last = connect(live, "west", "orders"), send_more(live)
    wait_for_copy(west, last)
    return len(west.read()) - last


def knock(live, source, host, *ports):
    command = ["python3", "-c", KNOCK, json.dumps([(host, port) for port in ports])]
    return [port for _host, port in json.loads(live.run(source, shlex.join(command)))]


def test_the_firewalls_let_in_only_those_who_need_a_port(live, run):
    check_mirror(live)
    reached = {source: knock(live, source, "worker-1", 8083, 9406) for source in ("worker-2", "monitor-1", "east-1")}
    assert reached == {"worker-2": [8083], "monitor-1": [9406], "east-1": []}
    assert [knock(live, source, "east-1", 9094, 9096) for source in ("worker-2", "west-1")] == [[9094], []]
    assert run("site", short=False).total("changed") == 0


def test_a_level_is_set_and_taken_out(live, run):
    for levels, expected in (({LOGGER: "DEBUG"}, "DEBUG"), ({}, "INFO")):
        run("log_levels", kafka_connect_log_levels=levels)
        assert ask_worker(live, "worker-1", f"/admin/loggers/{LOGGER}")["level"] == expected


def test_either_worker_resets_a_sink_and_restores_its_offsets(live, run):
    def count_first():
        """Return how often the sink has written the first message, once it has written a new one."""
        last = send_more(live)
        wait_for("the sink", 30, lambda: last in read_sink(live, "orders"))
        return read_sink(live, "orders").count(1)

    config = {
        "connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector",
        "topics": "orders",
        "file": "/srv/sink/orders",
        "key.converter": "org.apache.kafka.connect.storage.StringConverter",
        "value.converter": "org.apache.kafka.connect.storage.StringConverter",
    }
    check_mirror(live)
    try:
        run("connect", kafka_connectors={"archive": {"user": "shop", "config": config}})
        once = count_first()
        # One of the two is not the group's leader, and forwards the requests.
        for resets, host in enumerate(live.workers, start=1):
            assert "archive: running" in live.run(host, "kafka-connectors list")
            said = confirm(live, host, "kafka-connectors reset-offsets archive")
            wait_for("the first message again", 30, lambda resets=resets: count_first() == once * (resets + 1))
        live.run(host, said.partition("run: ")[2].splitlines()[0])
        assert count_first() == once * 3
    finally:
        run("connect", kafka_connectors={"archive": {"state": "absent"}})
        live.everywhere("rm -f /srv/sink/orders", live.workers)
        live.run("west-1", "kafka-consumer-groups --delete --group connect-archive")


def test_a_mirror_copies_again_by_the_playbook_and_not_by_a_reset(live, run):
    check_mirror(live)
    live.run("west-1", "kafka-topics --delete --topic orders")
    refused = live.hosts["worker-1"].run(f"kafka-connectors reset-offsets {SOURCE} --confirm {SOURCE}")
    assert (refused.rc, "Run the playbook connect" in refused.stderr) == (1, True)
    run_book(*read_advice(run("connect", code=2)))
    assert check_mirror(live) == 0


@pytest.mark.long
def test_clusters_that_mirror_all_topics_to_each_other_copy_each_message_once(live, run, tmp_path):
    def declare(state):
        hosts = {}
        for host, target, source in (
            ("east-1", "east", "west"),
            ("worker-1", "west", "east"),
            ("worker-2", "west", "east"),
        ):
            mirror = {"from": source, "prefix": source, "topics": ["*"], "state": state}
            mirror |= {"password": read_passwords()["connect"], "config": {"refresh.topics.interval.seconds": 5}}
            hosts[host] = {"kafka_cluster_name": target, "kafka_mirrors": {source: mirror}}
        (tmp_path / "both.json").write_text(json.dumps({"kafka_connect": {"hosts": hosts}}), "utf-8")
        return [f"--inventory={path}" for path in (*os.environ["ANSIBLE_INVENTORY"].split(","), tmp_path / "both.json")]

    def pass_topic(name):
        """Write other numbers to a new topic on each side, and wait for both copies."""
        for cluster, first in (("east", 1), ("west", 101)):
            live.run(f"{cluster}-1", f"kafka-topics --create --topic {name}")
            assert connect(live, cluster, name).send(first, first + 99)
        for cluster, copy, first in (("west", f"east.{name}", 1), ("east", f"west.{name}", 101)):
            client, numbers = connect(live, cluster, copy), list(range(first, first + 100))
            wait_for(copy, 60, lambda client=client, numbers=numbers: client.read() == numbers)

    try:
        run("site", *declare("running"))
        # The mirrors find the second topic only after they could have found the copies of the first.
        pass_topic("news")
        pass_topic("news-later")
        for cluster, source in (("east", "west"), ("west", "east")):
            names = set(live.run(f"{cluster}-1", "kafka-topics --list").split())
            assert {name for name in names if name.endswith("news")} == {"news", f"{source}.news"}
        assert run("connect", *declare("running"), short=False).total("changed") == 0
    finally:
        run("connect", *declare("absent"))
        run("uninstall", *declare("absent"), "--tags", "connect", "--limit", "east-1", kafka_uninstall="east")
        live.everywhere("kafka-topics --delete --if-exists --topic 'news.*|(east|west)[.].*'", ["east-1", "west-1"])
        run("site")


def test_a_certificate_is_issued_again_as_the_playbook_advises(live, run):
    before = read_pids(live)
    live.run("worker-2", f"rm {TLS}/worker.pem")
    assert "Run kraftops.kafka.connect" in words(run("certificates").output)
    run("connect")
    assert [host for host, pid in read_pids(live).items() if pid != before[host]] == ["worker-2"]
    served = live.run("worker-2", "openssl s_client -connect worker-2:8083 </dev/null | openssl x509 -noout -serial")
    assert served == live.run("worker-2", f"openssl x509 -in {TLS}/worker.pem -noout -serial")
    check_mirror(live)


def test_the_workers_get_a_new_authority_as_the_doctor_advises(live, run, tmp_path):
    folder = Path(__file__).parents[1] / "inventory/.kafka_tls/_connect-west"
    repeated, before = check_mirror(live), live.run("worker-1", f"cat {TLS}/trust.pem")
    live.everywhere(f"systemctl stop kafka_connect.service && rm -r {TLS}", live.workers)
    shutil.move(folder, tmp_path)
    send_more(live)
    run("connect")
    [trusted] = set(live.everywhere(f"cat {TLS}/trust.pem", live.workers).values())
    assert before != trusted == (folder / "ca.crt").read_text(encoding="utf-8")
    assert check_mirror(live) == repeated


def test_workers_follow_an_upgrade(live):
    assert ask_worker(live, "worker-1", "/")["version"] == "3.9.2"
    send_more(live)
    run_book("upgrade", kafka_version="4.3.2")
    assert [ask_worker(live, host, "/")["version"] for host in live.workers] == ["4.3.2"] * 2
    check_mirror(live)


@pytest.mark.long
def test_both_authorities_are_replaced_but_not_without_the_workers(live, run):
    run("replace_authority", "--limit", "kafka,monitoring")
    refusal = words(run("replace_authority", code=2).output)
    assert "not yet trusted" in refusal
    assert "kraftops.kafka.connect" in refusal
    run("connect")
    for step in (2, 3):
        assert f"east: step {step} of 3" in words(run("replace_authority").output)
        check_mirror(live)


def test_an_uninstall_keeps_the_offsets(live, run):
    repeated = check_mirror(live)
    run("uninstall", "--tags", "connect", "--limit", "worker-1", kafka_uninstall="west")
    assert live.run("worker-1", LEFT) == ""
    assert "kraftops" not in live.run("worker-1", "ufw status")
    check_mirror(live)
    run("uninstall", kafka_uninstall="west")
    assert live.run("worker-2", LEFT) == ""
    send_more(live)
    run("site")
    assert check_mirror(live) == repeated
