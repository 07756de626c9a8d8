"""The playbooks that operate a cluster keep its workers running, and those that mirror it."""

from __future__ import annotations

import json
import shlex
import shutil
from functools import partial
from pathlib import Path

import pytest

from tests.lab.change import words
from tests.lab.connect import TLS, ask_worker, read_pids, run_book
from tests.lab.firewalls import KNOCK
from tests.lab.live import Live
from tests.lab.mirrors import connect, wait_for_copy

testinfra_hosts = ["ansible://worker-1"]
LOGGER = "org.apache.kafka.connect.mirror.MirrorSourceTask"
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
