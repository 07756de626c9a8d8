"""Members, share groups and past commits, from recorded answers of a broker."""

from __future__ import annotations

import json
import math
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import commit_log
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.commit_log import CommitLogNode, parse_commit
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import EARLIEST, SHARE, Listed, Member, Share
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.messages import message_classes
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import LATEST
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_groups
from ansible_collections.kraftops.kafka.plugins.module_utils._files.textfile import render_metrics
from ansible_collections.kraftops.kafka.plugins.module_utils._host import group_probe
from ansible_collections.kraftops.kafka.plugins.module_utils._host.group_probe import Offsets, group_metrics
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.lag_filters import Filters

RECORDED = json.loads((Path(__file__).resolve().parents[4] / "fixtures/wire/groups-4.3.2.json").read_bytes())
SHARES = "DescribeShareGroupOffsets"


class Recorded(CommitLogNode):
    """A broker that gives one answer, and has one partition of __consumer_offsets."""

    def __init__(self, name="", version=0, body="", keys=(90,), end=10):
        self.endpoint, self.keys, self.end = "broker", keys, end
        self.answer = name and message_classes(name)[1].decode(bytes.fromhex(body or RECORDED[name]), version=version)

    def _ask(self, _request):
        return self.answer

    def _versions(self, _highest):
        return SimpleNamespace(api_keys=[SimpleNamespace(api_key=key) for key in self.keys])

    def find_offsets(self, times):
        return {name: {EARLIEST: 0, LATEST: self.end}.get(moment, 0) for name, moment in times.items()}

    def _fetch(self, _number, _offset, _size):
        return bytes.fromhex(RECORDED["commits"])


def test_the_members_of_the_consumer_protocol():
    groups = {"modern": Listed("Stable", "consumer"), "counts": Listed("Stable", "streams")}
    assert Recorded("ConsumerGroupDescribe").find_members(groups) == {"modern": [Member("10.213.0.11", "modern")]}


def test_a_share_group_has_its_lag():
    assert Recorded(SHARES, 1).read_shares(["queue"]) == {
        "queue": {("queue", number): Share(2030, 425) for number in (0, 1)}
    }


def test_before_kafka_4_2_it_has_none():
    """The first version of the response lacks only that field."""
    body = RECORDED[SHARES].replace(f"{425:016x}", "")
    assert Recorded(SHARES, 0, body).read_shares(["queue"])["queue"]["queue", 0] == Share(2030, None)
    assert Recorded(SHARES, 1, keys=()).read_shares(["queue"]) == {}


def test_the_commits_of_one_group():
    log = Recorded().read_commit_log(3, {"glance"}, 7, math.inf)
    assert [commit[:3] for commit in log.commits] == [("glance", ("glance", 1), 5), ("glance", ("glance", 0), 0)]
    assert log[1:] == (7, False, False)


def test_missing_records_are_noticed():
    assert Recorded(end=500).read_commit_log(3, {"glance"}, 7, math.inf).has_gaps


def test_a_long_log_is_read_from_its_end(monkeypatch):
    monkeypatch.setattr(commit_log, "MOST_RECORDS", 4)
    log = Recorded().read_commit_log(3, {"glance", "payments"}, 7, math.inf)
    assert ([commit.offset for commit in log.commits], log.is_cut, log.since) == (
        [0, 27],
        True,
        log.commits[0].moment,
    )


def test_the_reading_has_a_deadline():
    with pytest.raises(AdminError, match="took too long"):
        Recorded().read_commit_log(3, {"glance"}, 7, 0)


@pytest.mark.parametrize(
    ("key", "value"), [(None, b"x"), (b"\x00\x01\x00\x01a", None), (b"\x00\x01\xff\xff", b"x" * 10)]
)
def test_other_records_are_no_commits(key, value):
    assert parse_commit(key, value, 0) is None


def test_the_probe_exports_each_series_once_and_follows_the_filters():
    shares = {"queue": {("jobs", 0): Share(7, 3), ("old", 0): Share(9, None)}, "console": {("jobs", 0): Share(1, 1)}}
    answer = Offsets(shares, {("orders", 2): 40})
    text = render_metrics(group_metrics([answer, answer], Filters(group_exclude="^console")))
    assert [line for line in text.splitlines() if not line.startswith("#")] == [
        'kafka_sharegroup_start_offset{consumergroup="queue",topic="jobs",partition="0"} 7',
        'kafka_sharegroup_start_offset{consumergroup="queue",topic="old",partition="0"} 9',
        'kafka_sharegroup_lag{consumergroup="queue",topic="jobs",partition="0"} 3',
        'kafka_partition_last_stable_offset{topic="orders",partition="2"} 40',
    ]


def test_a_late_answer_about_share_groups_costs_the_doctor_and_the_probe_only_those(monkeypatch):
    def fail(_groups):
        raise AdminError("did not answer")

    groups, held = {"billing": Listed("Stable", "classic"), "queue": Listed("Stable", SHARE)}, {("orders", 0): 5}
    node = SimpleNamespace(
        list_groups=lambda: groups, read_shares=fail, find_offsets=dict, find_held=lambda _heads: held
    )
    node.read_commits = lambda names: dict.fromkeys(names, held)
    assert list(read_groups.read_offsets(node, groups)) == ["billing"]
    monkeypatch.setattr(group_probe, "ProbedNode", lambda *_arguments, **_options: nullcontext(node))
    assert group_probe.read_offsets(SimpleNamespace(partitions=(), endpoints={1: None})) == [Offsets({}, held)]
