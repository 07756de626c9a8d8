"""The built-in lag exporter in states that a real cluster does not hold for long. The scenario `full` has the others."""

from __future__ import annotations

import re
import socket
import threading
from contextlib import AbstractContextManager
from http.client import HTTPConnection
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.client_node import ClientNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.found_login import Login
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import EARLIEST, SHARE, Listed, Share
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Metadata, Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._base import canary
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._lag import service
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.page import render_page
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.reading import Group, Reader, Reading
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.lag_filters import Filters
from tests.unit.plugins.clock import HANG, Clock

RECORDED = Path(__file__).resolve().parents[4] / "fixtures/metrics/kafka_exporter-1.9.0.txt"
ENDPOINTS = {number: Endpoint(f"broker-{number}", 9092) for number in (0, 1)}
PARTITIONS = tuple(Partition(topic, n, n, (n,), (n,)) for topic in ("t", canary.TOPIC) for n in ENDPOINTS)


class Broker(AbstractContextManager):
    """Leads the partitions with its own number, and coordinates the group with that number."""

    def __init__(self, number):
        self.number, self.endpoint, self.partitions = number, ENDPOINTS[number], PARTITIONS
        self.metadata_offset, self.attempts, self.open, self.is_silent, self.is_loading = 100, 0, 0, False, False

    def connect(self):
        self.attempts += 1
        if self.is_silent:
            raise AdminError(f"{self.endpoint} did not answer")
        self.open += 1
        return self

    def close(self, *_exception):
        self.open -= 1

    __exit__ = close

    def known_metadata(self):
        return Metadata(
            "id", {key: Registration(key, value, None) for key, value in ENDPOINTS.items()}, self.partitions
        )

    def list_groups(self):
        if self.is_loading:
            raise AdminError("CoordinatorLoadInProgressError")
        return dict.fromkeys([f"g{self.number}", canary.GROUP], Listed("Empty", "classic"))

    def find_members(self, _groups):
        return {}

    read_shares = find_members

    def read_commits(self, groups):
        return {name: {("t", 0): 3, ("t", 1): 4} for name in groups}

    def find_offsets(self, times):
        return {name: 0 if end == EARLIEST else 10 for name, end in times.items() if name[1] == self.number}


@pytest.fixture
def brokers():
    return [Broker(number) for number in ENDPOINTS]


@pytest.fixture
def reader(brokers):
    return Reader([ENDPOINTS[0]], Filters(), lambda endpoint: brokers[int(endpoint.host[-1])].connect())


def test_names_and_labels_are_those_of_kafka_exporter(reader):
    def list_shapes(text):
        series = re.findall(r"^(kafka_(?!exporter|lag_exporter)\w+)(\S*)", text, re.MULTILINE)
        return {name: sorted(re.findall(r"(\w+)=", labels)) for name, labels in series}

    page = render_page(reader.read(), 1)
    assert list_shapes(page) == list_shapes(RECORDED.read_text())
    assert canary.TOPIC not in page


def test_a_silent_bootstrap_server_is_waited_for_once(reader, brokers):
    reader.read()
    brokers[0].is_silent, brokers[0].attempts = True, 0
    reading = reader.read()
    assert (list(reading.groups), reading.heads, brokers[0].attempts) == (["g1"], {("t", 1): 10}, 1)
    assert [broker.open for broker in brokers] == [0, 0]


def test_a_reading_connects_to_each_broker_once(reader, brokers):
    reader.read()
    assert [broker.attempts for broker in brokers] == [1, 1]


def test_brokers_that_connect_but_give_no_offsets_are_a_failure(reader, brokers):
    def fail(_times):
        raise AdminError("timed out")

    brokers[0].find_offsets = brokers[1].find_offsets = fail
    with pytest.raises(AdminError, match="timed out"):
        reader.read()


def test_a_coordinator_that_is_loading_still_has_its_partitions(reader, brokers):
    brokers[1].is_loading = True
    reading = reader.read()
    assert (list(reading.groups), len(reading.heads), list(reading.failures)) == (["g0"], 2, [1])


def test_a_late_answer_about_share_groups_costs_only_those(reader, brokers):
    def lose_connection(*_arguments):
        brokers[0].read_commits = brokers[0].find_offsets = lose_connection
        raise AdminError("did not answer")

    brokers[0].list_groups = lambda: {"g0": Listed("Empty", "classic"), "s0": Listed("Empty", SHARE)}
    brokers[1].list_groups = lambda: {"s1": Listed("Empty", SHARE)}
    brokers[0].read_shares = lose_connection
    brokers[1].read_shares = lambda groups: {name: {("t", 1): Share(12, 0)} for name in groups}
    reading = reader.read()
    assert (list(reading.groups), reading.groups["s1"].members, len(reading.heads)) == (["g0", "s1"], 0, 2)
    assert (reading.failures, reading.share_failures) == ({}, {0: "did not answer"})
    # The share group has passed the head that was read before it.
    assert 'current_offset{consumergroup="s1",topic="t",partition="1"} 10\n' in render_page(reading, 1)


def test_a_broker_with_old_metadata_misleads_only_one_reading(reader, brokers):
    brokers[0].metadata_offset, brokers[0].partitions = 50, [item._replace(leader=0) for item in PARTITIONS]
    assert [len(reader.read().heads) for _reading in range(3)] == [1, 2, 2]


@pytest.mark.parametrize(
    ("group", "heads", "expected"),
    [
        (Group(0, {("t", 0): 3, ("t", 1): 4}, {}), {0: 9, 1: 4}, {"0": "6", "1": "0", "sum": "6"}),
        (Group(0, {("t", 0): 3, ("t", 1): 4}, {}), {0: 9}, {"0": "6"}),
        (Group(0, {("t", 0): 3, ("t", 1): 4}, {}), {0: 9, 1: 3}, {"0": "6"}),
        (Group(0, {("t", 0): 3, ("gone", 0): 4}, {}), {0: 9, 1: 4}, {"0": "6", "1": "-1", "sum": "6"}),
        (Group(None, {}, {("t", 0): Share(3, 2)}), {0: 9}, {"0": "2", "sum": "2"}),
        (Group(None, {}, {("t", 0): Share(3, None)}), {0: 9}, {}),
    ],
    ids=["known", "no head", "beyond the head", "no commit", "share group", "share group before 4.2"],
)
def test_an_unknown_lag_is_left_out(group, heads, expected):
    reading = Reading(0, ENDPOINTS, PARTITIONS, {"g": group}, {("t", number): head for number, head in heads.items()})
    found = re.findall(
        r'^kafka_consumergroup_lag.*?(?:partition="(\d)")?} (\S+)', render_page(reading, 1), re.MULTILINE
    )
    assert {number or "sum": value for number, value in found} == expected


def test_a_scrape_fails_while_there_are_no_current_offsets(reader, brokers, monkeypatch, capsys, request):
    clock, exporter = Clock(monkeypatch, service), service.Exporter(Endpoint("127.0.0.1", 0), reader, 15)
    threading.Thread(target=exporter.serve_forever, daemon=True).start()
    request.addfinalizer(exporter.server_close)
    request.addfinalizer(exporter.shutdown)

    def scrape(path="/metrics"):
        connection = HTTPConnection(*exporter.server_address, timeout=HANG)
        connection.request("GET", path)
        answer = connection.getresponse()
        return answer.status, b"kafka_consumergroup_lag" in answer.read()

    assert (scrape(), scrape("/healthz"), scrape("/")) == ((503, False), (503, False), (200, False))
    for is_silent in (False, True, True, False):
        brokers[0].is_silent = brokers[1].is_silent = is_silent
        exporter.refresh()
        assert scrape() == ((503, False) if is_silent else (200, True))
    assert capsys.readouterr().out.count("keeps trying: broker-0:9092 did not answer") == 1
    clock.sleep(44)
    assert scrape() == (200, True)
    clock.sleep(2)
    assert scrape() == (503, False)


def test_a_port_that_accepts_and_stays_silent_is_given_up():
    with socket.create_server(("127.0.0.1", 0)) as server, pytest.raises(AdminError, match="did not answer: timed out"):
        ClientNode(Endpoint(*server.getsockname()), Login(), 0.05)
