"""What the doctor reads in a node's metrics, its gc.log, its coordinator's log and the kernel's messages."""

from __future__ import annotations

import os
import socket
import sys
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import AclEntry
from ansible_collections.kraftops.kafka.plugins.module_utils._base.local_http import is_alive
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.read_metrics import (
    describe_metrics,
    read_metrics,
    select_group_rights,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._host.journal import is_trouble
from ansible_collections.kraftops.kafka.plugins.module_utils._logs import recent
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.events import format_time, group_events, parse_time
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.gc_pauses import read_pauses
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.rebalances import count_rebalances
from ansible_collections.kraftops.kafka.plugins.module_utils._usage import stalls
from tests.unit.plugins.clock import HANG, Clock
from tests.unit.plugins.module_utils._doctor.faults import examine, put
from tests.unit.plugins.patient import NOW

FIXTURES = Path(__file__).resolve().parents[4] / "fixtures"
QUOTAS = (FIXTURES / "doctor/quotas.txt").read_text(encoding="utf-8")
GC_LOG = (FIXTURES / "doctor/gc.txt").read_text(encoding="utf-8")
GC_END = parse_time(GC_LOG.splitlines()[-1][1:29])


def log(*lines, level="INFO"):
    """Return the events of lines, each given with how many seconds ago it was written."""
    texts = [f"[{format_time(NOW - ago).replace('.', ',')}] {level} {text} (a.Logger)" for ago, text in lines]
    return list(group_events(texts, 0))


@contextmanager
def serve(status, text, address="127.0.0.1", then=None):
    first = iter([status])

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(next(first, then or status) if self.path == "/metrics" else status)
            self.end_headers()
            self.wfile.write(text.encode())

    with HTTPServer((address, 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield {"jmx_port": server.server_port, "address": address, "broker": ""}
        finally:
            server.shutdown()


@pytest.mark.parametrize("address", ["127.0.0.1", "127.0.0.2"], ids=["on loopback", "only on the node's address"])
def test_delayed_clients_have_their_real_names(address):
    with serve(200, QUOTAS, address) as node:
        found = read_metrics(node)
    assert [(item["quota"], item["user"], item["client"], item["ms"]) for item in found["delayed"]] == [
        ("Fetch", "", 'a,b="c" \\ $1*\n><>x: {{ 1 }}', 68125),
        ("Fetch", "", "reader-1", 58359),
        ("Produce", "shop", "", 48594),
        ("Produce", "CN=pay ments,O=x", "export", 38828),
    ]
    assert found["held"] == {"Fetch": 3, "Produce": 2}


def test_a_delay_is_reported_without_the_acls():
    with (
        serve(200, 'kafka_server_quota_throttle_time_ms{quota="Fetch",user="shop"} 9.0\n') as node,
        socket.socket() as closed,
    ):
        closed.bind(("127.0.0.1", 0))
        [found] = read_metrics({**node, "broker": f"127.0.0.1:{closed.getsockname()[1]}"})["delayed"]
    assert (found["user"], found["rights"]) == ("shop", [])


def test_an_exporter_that_cannot_be_read_gives_the_reason():
    with serve(500, "") as node, pytest.raises(OSError, match="answered with status 500"):
        read_metrics(node)
    with pytest.raises(OSError, match="no JMX exporter listens on port"):
        read_metrics(node)


@pytest.mark.parametrize(
    ("watch", "reason"), [(1e-9, "answered with status 500"), (60, "raise kafka_doctor_timeout")], ids=["fails", "late"]
)
def test_without_a_second_scrape_the_first_counts_and_the_gap_is_named(watch, reason):
    with serve(200, QUOTAS, then=500) as node:
        found = read_metrics(node, 60, watch)
    assert found["held"] == {"Fetch": 3, "Produce": 2}
    [gap] = examine([put("controller-1", "metrics", unwatched=found["unwatched"])])["unchecked"]
    assert gap.startswith("request times and rejected writes on controller-1: ")
    assert reason in gap


def test_the_watch_asks_the_exporter_that_was_scraped(monkeypatch):
    clock, checks = Clock(monkeypatch), []

    def answer_late(url, _timeout):
        clock.sleep(0.9)
        checks.append(is_alive(url, HANG))

    monkeypatch.setattr(stalls, "is_alive", answer_late)
    with serve(200, QUOTAS, "127.0.0.2") as node:
        found = read_metrics(node, HANG, 2.5)
    assert checks == [True] * 3
    assert found["stalled"] == pytest.approx(2.7 / 2.9)


@pytest.mark.parametrize(
    ("seconds", "timeout", "keys"),
    [
        (1, 5, {"stalled", "requests"}),
        (19, 60, {"stalled", "requests"}),
        (21, 60, {"stalled", "unwatched"}),
        (51, 60, {"stalled", "unwatched"}),
        (53, 60, {"unwatched"}),
    ],
)
def test_a_slow_scrape_leaves_out_only_what_no_longer_fits(monkeypatch, seconds, timeout, keys):
    module = sys.modules[read_metrics.__module__]
    clock = Clock(monkeypatch, module)
    monkeypatch.setattr(module, "scrape_agent", lambda *_where: clock.sleep(seconds) or QUOTAS)
    monkeypatch.setattr(stalls, "is_alive", lambda _url, _timeout: clock.sleep(0.8))
    with serve(200, QUOTAS) as node:
        found = read_metrics(node, timeout + 5, 5)
    assert found.keys() & {"stalled", "requests", "unwatched"} == keys
    assert clock.now < timeout + 5


@pytest.mark.parametrize("path", sorted(FIXTURES.glob("metrics/jmx-broker-*.txt")), ids=lambda path: path.stem)
def test_the_log_cleaner_of_each_version(path):
    text = path.read_text(encoding="utf-8")
    healthy, ill = describe_metrics(text), describe_metrics(text.replace(" 0.0\n", " 2.0\n"))
    assert (healthy["dead_cleaners"], healthy["uncleanable"]["/var/lib/kafka/data2"]) == (0, 0)
    assert (ill["dead_cleaners"], ill["uncleanable"]["/var/lib/kafka/data2"]) == (2, 2)
    assert describe_metrics(QUOTAS)["dead_cleaners"] is None


def test_the_groups_that_a_user_may_join():
    right = AclEntry("User:shop", "group", "literal", "billing", "read", "allow", "*")
    others = {"principal": "User:hr", "resource": "topic", "operation": "describe", "permission": "deny"}
    acls = [right, right._replace(pattern="prefixed", name="pay-", operation="all")]
    acls += [right._replace(name="other", **{key: value}) for key, value in others.items()]
    assert select_group_rights(acls, "shop") == [("literal", "billing"), ("prefixed", "pay-")]


def test_only_the_pauses_of_the_last_minute_and_of_this_process_count(tmp_path):
    (tmp_path / "gc.log").write_text(GC_LOG)
    found = read_pauses(str(tmp_path), GC_END + 1, 100)
    assert found == {"seconds": 60, "paused": 0.042, "longest": 0.021, "count": 4, "live_bytes": 8 << 20}
    assert read_pauses(str(tmp_path), GC_END + 59.5, 100)["count"] == 1
    assert read_pauses(str(tmp_path), GC_END + 61, 100)["paused"] == 0
    assert read_pauses(str(tmp_path), GC_END + 10, 5)["paused"] == 0


@pytest.mark.parametrize(
    ("line", "paused"),
    [
        ("[gc          ] GC(7) Pause Full (G1 Compaction Pause) 95M->94M(96M) 2500,000ms", 2.5),
        ("[gc,phases   ] GC(7) Y: Pause Mark Start (Major) 2500.000ms", 2.5),
        ("[gc] GC(7) Pause Full (Allocation Failure) 95M->94M(96M) 300000.000ms", 59),
        ("[gc          ] GC(7) Concurrent Mark Cycle 2500.000ms", 0),
        ("[gc,stats    ] GC(7) Pause Init Mark 2500.000ms", 0),
    ],
)
def test_a_pause_counts_in_a_file_that_was_just_rolled(tmp_path, line, paused):
    (tmp_path / "gc.log").touch()
    (tmp_path / "gc.log.03").write_text(f"[{format_time(NOW - 1)[:-1]}+0000][900.000s][info]{line}\n")
    os.utime(tmp_path / "gc.log.03", (NOW, NOW))
    assert read_pauses(str(tmp_path), NOW, 901)["paused"] == paused


def test_a_link_is_no_gc_log(tmp_path):
    (tmp_path / "other").write_text(GC_LOG)
    (tmp_path / "gc.log").symlink_to(tmp_path / "other")
    with pytest.raises(OSError, match="symbolic links"):
        read_pauses(str(tmp_path), GC_END, 100)


OLD, NEW = "[GroupCoordinator 11]: ", "[GroupCoordinator id=11 topic=__consumer_offsets partition=3] "
PREPARING = "Preparing to rebalance group {g} in state Stable with old generation {n} "
BUMPED = "[GroupId {g}] Bumped group epoch to {n} with metadata hash 5."
JOINS = "Dynamic member with unknown member id joins group {g} in Stable state. Created a new member id {m} and request"
FAILED = "Member {m} in group {g} has failed, removing it from the group"
CLASSIC_3 = (
    OLD,
    JOINS + " the member to rejoin with this id.",
    PREPARING + "(__consumer_offsets-3) (reason: Adding new member {m} with group instance id None)",
)
CLASSIC_4 = (NEW, JOINS + "ing the member to rejoin with this id.", PREPARING + "(reason: Adding new member {m}).")
CONSUMER = (NEW, "[GroupId {g}] Member {m} joins the consumer group using the consumer protocol.", BUMPED)
STREAMS = (
    NEW,
    "[GroupId {g}][MemberId {m}] Member joins the streams group.",
    "[GroupId {g}][MemberId {m}] Bumped streams group epoch to {n} with metadata hash 5 and validated topic epoch 0.",
)
SHARE = (NEW, "[GroupId {g}] Member {m} joins the share group using the share protocol.", BUMPED)
LEAVES_3 = (
    "Member MemberMetadata(memberId={m}, groupInstanceId=None, clientId=c, clientHost=/10.0.0.9, sessionTimeoutMs=45000, "
    "rebalanceTimeoutMs=300000, supportedProtocols=List(range)) has left group {g} through explicit `LeaveGroup`; client reason: {r}"
)
LEAVES_4 = "member {m} has left group through explicit `LeaveGroup` request; client reason: {r}"
# The prefix, and how a join, a rebalance and a departure are logged.
PROTOCOLS = {
    "classic 3.9, leaves": (*CLASSIC_3, LEAVES_3),
    "classic 3.9, fails": (*CLASSIC_3, FAILED),
    "classic 3.9, is late": (*CLASSIC_3, "Group {g} removed dynamic members who haven't joined: HashSet({m})"),
    "classic 4, leaves": (*CLASSIC_4, "[Group {g}] M" + LEAVES_4[1:]),
    "classic 4, fails": (*CLASSIC_4, FAILED + "."),
    "classic 4, is late": (*CLASSIC_4, "Group {g} removed dynamic members who haven't joined: [{m}]"),
    "classic in a consumer group": (*CONSUMER, "[GroupId {g}] Dynamic " + LEAVES_4),
    "consumer, leaves": (*CONSUMER, "[GroupId {g}] Member {m} left the consumer group."),
    "consumer, is fenced": (
        *CONSUMER,
        "[GroupId {g}] Member {m} fenced from the group because the member session expired.",
    ),
    "static consumer": (
        NEW,
        "[GroupId {g}] Static member {m} with instance id i joins the consumer group using the consumer protocol.",
        BUMPED,
        "[GroupId {g}] Static member {m} with instance id i left the consumer group.",
    ),
    "streams, leaves": (*STREAMS, "[GroupId {g}][MemberId {m}] Member {m} left the streams group."),
    "streams, is fenced": (
        *STREAMS,
        "[GroupId {g}] Streams member {m} fenced from the group because the member session expired.",
    ),
    "share": (*SHARE, "[GroupId {g}] Member {m} left the share group."),
}
EACH_PROTOCOL = pytest.mark.parametrize("protocol", PROTOCOLS.values(), ids=PROTOCOLS)


def play(protocol, steps, pace=2, reason="the consumer is being closed"):
    """Return the doctor's findings after members have joined (+name), left (-name), or only rebalanced (=)."""
    prefix, joins, rebalances, leaves = protocol
    lines = [
        (pace * (len(steps) - number), prefix + text.format(g="pay roll", m=f"app-{step[1:]}", n=number, r=reason))
        for number, step in enumerate(steps)
        for text in {"+": [joins, rebalances], "-": [leaves, rebalances], "=": [rebalances]}[step[0]]
    ]
    report = examine([put("broker-1", "logs", rebalances=count_rebalances(log(*lines)))])
    return [*report["problems"], *report["risks"]]


def replace_members(old, new):
    return [step for number in range(30) for step in (f"-{old}{number}", f"+{new}{number}", "=")]


@EACH_PROTOCOL
def test_a_member_that_keeps_coming_and_going_is_found(protocol):
    [found] = play(protocol, [f"{sign}{number}" for number in range(10) for sign in "+-"])
    assert found["what"] == "group pay roll keeps rebalancing"
    assert found["evidence"][0] == "20 rebalances in 40 seconds, the last one 2 seconds ago"


@EACH_PROTOCOL
def test_rebalances_without_a_change_of_members_are_found(protocol):
    assert [item["rule"] for item in play(protocol, ["+a", *"=" * 20])] == ["group_rebalancing"]


@EACH_PROTOCOL
def test_a_start_a_deployment_and_its_rollback_are_no_finding(protocol):
    start = [f"+a{number}" for number in range(30)]
    assert play(protocol, [*start, *replace_members("a", "b"), *replace_members("b", "c")]) == []


@pytest.mark.parametrize("name", ["classic 3.9, leaves", "classic 4, leaves"])
def test_a_member_that_polls_too_rarely_is_found_at_its_slow_pace(name):
    steps = ["-a", "+b", "-b", "+c"]
    [found] = play(PROTOCOLS[name], steps, 160, "consumer poll timeout has expired.")
    assert found["evidence"][1].endswith("because: consumer poll timeout has expired")
    assert "max.poll.interval.ms" in found["advice"]
    assert play(PROTOCOLS[name], steps, 160) == []


def test_epochs_that_were_not_logged_count():
    [found] = count_rebalances(log(*((9, NEW + BUMPED.format(g="a", n=epoch)) for epoch in (4, 6, 8))))
    assert found["count"] == 5


def test_a_text_in_a_clients_reason_is_no_rebalance():
    reason = NEW + BUMPED.format(g="victim", n=1)
    assert count_rebalances(log((9, f"{NEW}[GroupId a] Dynamic {LEAVES_4.format(m='m', r=reason)}"))) == []


def test_a_flood_of_denied_writes_hides_no_denied_read():
    line = "Principal = User:shop is Denied operation = {} from host = 10.0.0.9 on resource = Topic:LITERAL:{} for request = X"
    writes = [(9, line.format("WRITE", f"topic-{number % 300}")) for number in range(600)]
    found = recent.count_denials(log(*writes, (5, line.format("READ", "orders"))))
    assert (len(found), found[-1]["name"], found[-1]["last"]) == (51, "orders", NOW - 5)


def test_uncleanable_partitions_are_named():
    line = "Unexpected exception thrown when cleaning log Log(dir=/d/prices-0). Marking its partition (prices-0) as uncleanable"
    assert recent.list_uncleanable(log((9, line), level="WARN")) == ["prices-0"]


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("critical medium error, dev sdb, sector 8 op 0x0:(READ) flags 0x0", True),
        ("blk_update_request: critical target error, dev dm-3, sector 0", True),
        ("device offline error, dev nvme0n1, sector 64", True),
        ("timeout error, dev vdb, sector 64", True),
        ("Buffer I/O error on dev sdb1, logical block 0, async page read", True),
        ("I/O error, dev fd0, sector 0 op 0x0:(READ)", False),
        ("critical target error, dev sr0, sector 0", False),
        ("Buffer I/O error on dev sr1, logical block 0, async page read", False),
        ("Buffer I/O error on device fd0, logical block 0", False),
        ("sd 0:0:0:0: [sda] Attached SCSI disk", False),
    ],
)
def test_the_kernels_disk_errors(message, expected):
    assert is_trouble(message) == expected
