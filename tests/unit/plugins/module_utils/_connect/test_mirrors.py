"""Mirrors: their config, their lag and their checks, against small servers that speak Kafka's protocol."""

from __future__ import annotations

import json
import struct
import threading
import time
from socketserver import StreamRequestHandler, ThreadingTCPServer

import pytest
from kafka.protocol import admin, consumer, metadata
from kafka.protocol.broker_version_data import BrokerVersionData
from kafka.record.memory_records import MemoryRecordsBuilder

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import find_problems
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.batches import CONTROL, TRANSACTIONAL, read_batches
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout, mirror_client, mirror_config
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import SecretFiles, Secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.mirror_lag import measure_lag
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import LiveConnector, Rest, Status
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Mirror
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_mirror_info, kafka_mirror_topics

pytestmark = pytest.mark.filterwarnings("ignore:(read|open)_text is deprecated:DeprecationWarning")
OWN, STATIC, DEFAULT, DENIED, DAY = 1, 4, 5, 29, 86400
NAMES = list(layout.name_mirror_connectors("old"))
TOPIC = {"cleanup.policy": "delete", "retention.ms": "604800000", "retention.bytes": "-1", "max.message.bytes": "1000"}
BROKER = {"log.cleanup.policy": "delete", "log.retention.hours": "168", "log.retention.ms": None}
APIS = {
    1: (consumer, "Fetch"),
    2: (consumer, "ListOffsets"),
    3: (metadata, "Metadata"),
    8: (consumer, "OffsetCommit"),
    9: (consumer, "OffsetFetch"),
    10: (metadata, "FindCoordinator"),
    15: (admin, "DescribeGroups"),
    16: (admin, "ListGroups"),
    18: (metadata, "ApiVersions"),
    19: (admin, "CreateTopics"),
    32: (admin, "DescribeConfigs"),
}


def make_batch(offset, flags=0, key=None, value=b"x", magic=2):
    """Return one message that is a day old."""
    builder = MemoryRecordsBuilder(magic=magic, compression_type=0, batch_size=9999)
    builder.append(int(time.time() - DAY) * 1000, key, value)
    builder.close()
    data = bytearray(builder.buffer())
    data[:8] = offset.to_bytes(8, "big")
    data[22] |= flags
    return bytes(data)


def build(kind, fields, **options):
    for field in kind._struct.fields.values():
        if field.name in fields and field.is_struct_array():
            fields[field.name] = [build(field.data_class, item) for item in fields[field.name]]
    return kind(**fields, **options)


class Handler(StreamRequestHandler):
    def handle(self):
        while (size := self.rfile.read(4)) and not self.server.is_down:
            data = self.rfile.read(int.from_bytes(size, "big"))
            key, version, number = struct.unpack_from(">hhi", data)
            assert version <= self.server.versions[key][1]
            package, name = APIS[key]
            request = getattr(package, f"{name}Request").decode(data, version=version, header=True)
            fields = getattr(self.server, name.lower())(request)
            response = build(getattr(package, f"{name}Response"), fields, version=version)
            response.with_header(correlation_id=number)
            self.wfile.write(response.encode(header=True, framed=True))


class Cluster(ThreadingTCPServer):
    """One broker whose topics have one partition. A fetch returns one batch."""

    daemon_threads, note = True, ""

    def __init__(self, name, release):
        super().__init__(("127.0.0.1", 0), Handler)
        self.name, self.versions, self.is_down = name, BrokerVersionData(release).api_versions, False
        self.logs, self.configs, self.groups, self.aborted, self.hidden, self.denied = {}, {}, {}, [], set(), set()
        self.connection = Connection([f"127.0.0.1:{self.server_address[1]}"])
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def __exit__(self, *_arguments):
        self.shutdown()
        self.server_close()

    def write(self, topic, count=1, **options):
        log = self.logs.setdefault(topic, [])
        log += [make_batch(len(log) + number, **options) for number in range(count)]

    def apiversions(self, _request):
        ranges = self.versions.items()
        return {"api_keys": [{"api_key": key, "min_version": low, "max_version": top} for key, (low, top) in ranges]}

    def metadata(self, request):
        assert not request.allow_auto_topic_creation
        topics = [{"name": name, "partitions": [{"leader_id": 1}]} for name in self.logs if name not in self.hidden]
        if request.topics:
            topics = [{"name": it.name, "error_code": DENIED if it.name in self.hidden else 3} for it in request.topics]
        broker = {"node_id": 1, "host": "127.0.0.1", "port": self.server_address[1]}
        return {"cluster_id": self.name, "brokers": [broker], "topics": topics}

    def describeconfigs(self, request):
        results = []
        for name in (item.resource_name for item in request.resources):
            values = {key: (value, DEFAULT) for key, value in (BROKER if name == "1" else TOPIC).items()}
            values |= self.configs.get(name, {})
            configs = [{"name": key, "value": value, "config_source": kind} for key, (value, kind) in values.items()]
            results.append(
                {"resource_name": name, "configs": configs, "error_code": 31 * (name in self.denied & {"1"})}
            )
        return {"results": results}

    def createtopics(self, request):
        if sum(1 + topic.num_partitions + len(topic.configs) for topic in request.topics) > 10_000 or self.denied:
            return {"topics": [{"name": topic.name, "error_code": 44} for topic in request.topics]}
        for topic in request.topics:
            self.logs[topic.name] = []
            self.configs[topic.name] = {item.name: (item.value, OWN) for item in topic.configs}
        return {"topics": []}

    def listoffsets(self, request):
        topics = []
        for topic in request.topics:
            offset = {-2: 0, -1: len(self.logs[topic.name])}.get(topic.partitions[0].timestamp, -1)
            topics.append({"name": topic.name, "partitions": [{"offset": offset}]})
        return {"topics": topics}

    def fetch(self, request):
        assert (request.isolation_level, request.replica_id) == (1, -1)
        responses = []
        for topic in request.topics:
            log, offset = self.logs[topic.topic], topic.partitions[0].fetch_offset
            partition = {
                "error_code": DENIED * (topic.topic in self.denied),
                "last_stable_offset": len(log),
                "records": b"".join(log[offset : offset + 1]),
                "aborted_transactions": [{"producer_id": -1, "first_offset": offset}] * (offset in self.aborted),
            }
            responses.append({"topic": topic.topic, "partitions": [partition]})
        return {"responses": responses}

    def listgroups(self, _request):
        return {"groups": [{"group_id": name, "group_state": "Empty"} for name in self.groups]}

    def describegroups(self, _request):
        return {"groups": [{"group_state": "Empty"}]}

    def offsetfetch(self, request):
        assert request.topics is None
        partition = {"committed_offset": self.groups[request.group_id], "metadata": self.note}
        return {"topics": [{"name": "orders", "partitions": [partition]}]}

    def findcoordinator(self, _request):
        return {"node_id": 1}

    def offsetcommit(self, request):
        self.groups[request.group_id] = request.topics[0].partitions[0].committed_offset
        self.note = request.topics[0].partitions[0].committed_metadata
        return {}


class Site:
    """Two clusters, and the REST API of the target's worker."""

    def __init__(self, source, target, run_module):
        self.source, self.target, self.run_module, self.live, self.offsets = source, target, run_module, {}, []

    def declare(self, state="running", topics=("orders*",), groups=("*",), **options):
        mirror = Mirror("old", state, self.source.connection, self.target.connection, topics, groups, **options)
        connect = ConnectGroup("west", [], mirror.target, 3)
        return mirror_config.describe_mirror(connect, mirror, Secrets(), SecretFiles(Secrets()))

    def recover(self, **options):
        return mirror_config.RunningMirror.from_config(self.declare(**options)[0]["config"])

    def read_connectors(self):
        return self.live

    def call(self, _method, _path):
        return {"offsets": self.offsets}

    def copy(self, topic, count):
        place = {"cluster": "mirror-old", "partition": 0, "topic": topic}
        self.offsets.append({"partition": place, "offset": {"offset": count - 1}})
        self.target.write(topic, count)
        self.target.write(
            layout.OFFSETS, key=json.dumps([NAMES[0], place], separators=(",", ":")).encode(), value=b'{"offset":4}'
        )

    def measure(self, **options):
        return measure_lag(self, self.recover(**options), DAY)

    def apply(self, confirmed=(), check=False, **options):
        arguments = {"connectors": self.declare(**options), "login": {}, "confirmed": list(confirmed)}
        result = self.run_module(kafka_mirror_info.main, arguments, check=check)
        for connector in () if result["held"] or check else arguments["connectors"]:
            name = connector["name"]
            config = connector["config"] | result["marks"].get(name, {})
            self.live[name] = LiveConnector(config, Status(connector["state"].upper(), ""), {})
            stored = json.dumps({"properties": config}).encode()
            self.target.write(layout.CONFIGS, key=f"connector-{name}".encode(), value=stored)
        return result


@pytest.fixture
def site(monkeypatch, run_module, tmp_path):
    with Cluster("east-id", (2, 1)) as source, Cluster("west-id", (4, 0)) as target:
        made = Site(source, target, run_module)
        monkeypatch.setattr(Rest, "local", lambda: made)
        monkeypatch.setattr(layout, "SECRETS", str(tmp_path))
        monkeypatch.setattr(mirror_client, "SILENT_SECONDS", 600)
        source.write("orders", 5)
        yield made


def test_patterns_are_text_and_internal_names_never_match(site):
    groups = ["a,b (c)", "${x:y}", "shop.*", "back\\x41\\"]
    mirror = site.recover(topics=["*"], groups=groups)
    assert (mirror.topics, mirror.groups, site.recover(groups=[]).groups) == (["*"], groups, [])
    assert all(map(mirror.matches_group, groups))
    assert not any(map(mirror.matches_group, ("a", "shops")))
    assert not any(map(mirror.matches_topic, (*layout.TOPICS, "__kraftops_canary", "a.checkpoints.internal")))
    assert not any(map(site.recover().matches_group, (layout.GROUP, "connect-sink", "__kraftops_canary")))


def test_names_follow_mirrormaker(site):
    mirror = site.recover(topics=["*"], prefix="east")
    assert [mirror.name_target(name) for name in ("a", "west.a", "b.west.a") if mirror.matches_topic(name)] == [
        "east.a"
    ]
    assert site.recover().name_target("app-heartbeats") == "mirror-old.app-heartbeats"


def test_config_may_tune_but_not_change_the_copy(site):
    tuned = {"tasks.max": "1", "refresh.topics.interval.seconds": "5", "producer.override.compression.type": "lz4"}
    refused = {
        "transforms": "a",
        "source.consumer.auto.offset.reset": "latest",
        "refresh.groups.interval.seconds": "-1",
    }
    assert [problem[0] for problem in mirror_config.find_config_problems(tuned | refused)] == list(refused)
    assert site.recover(config=tuned).config.items() >= tuned.items()


def test_the_acls_are_valid_and_change_nothing_on_the_source():
    login = Connection([], user="copier")
    source, target = mirror_config.list_mirror_acls(Mirror("old", "running", login, login, ["a*"], ["g"], prefix="p"))
    assert not find_problems({}, source + target)
    assert {acl["operation"] for acl in source} == {"read", "describe", "describe_configs"}
    assert [acl["topic"] for acl in target if acl["operation"] == "create"] == ["p.*", "mm2-offset-syncs.p.internal"]


def test_batches_of_old_formats_and_after_an_abort_have_data():
    flags = enumerate((TRANSACTIONAL, TRANSACTIONAL | CONTROL, TRANSACTIONAL, 0), 1)
    data = make_batch(0, magic=1) + b"".join(make_batch(*item) for item in flags)
    assert [batch.has_data for batch in read_batches(data[:-1], [(1, -1)])] == [True, False, False, True]


def test_only_committed_messages_are_lag(site):
    site.copy("orders", 5)
    site.source.write("orders", flags=TRANSACTIONAL)
    site.source.write("orders", flags=TRANSACTIONAL | CONTROL)
    site.source.aborted = [5]
    assert site.measure()["topics"] == {"orders": {"messages": 0, "seconds": 0, "retention_seconds": 7 * DAY}}
    site.source.write("orders", 2)
    lag = site.measure()
    assert (lag["error"], lag["topics"]["orders"]["messages"]) == ("", 2)
    assert lag["topics"]["orders"]["seconds"] >= DAY


@pytest.mark.parametrize("fault", ["hidden", "denied", "truncated"])
def test_the_lag_of_an_unreadable_topic_is_unknown(site, fault):
    site.copy("orders", 9 if fault == "truncated" else 5)
    site.source.write("orders-new", 3)
    getattr(site.source, fault, set()).add("orders")
    lag = site.measure()
    assert "orders" in lag["error"]
    assert {name: topic["messages"] for name, topic in lag["topics"].items()} == {"orders-new": 3}


def test_a_compacted_topic_must_be_copied_before_its_tombstones_are_removed(site):
    site.source.configs["orders"] = {"cleanup.policy": ("compact", OWN), "delete.retention.ms": ("60000", OWN)}
    assert site.measure()["topics"]["orders"]["retention_seconds"] == 60


def test_a_deleted_topic_is_missed_only_while_it_is_named(site):
    site.copy("orders-gone", 1)
    assert not site.measure()["error"]
    assert "orders-gone" in site.measure(topics=["orders", "orders-gone"])["error"]


def test_stale_groups(site):
    site.source.write("orders", 195)
    site.copy("orders", 200)
    site.source.groups = {"exact": 200, "missing": 200, "stuck": 200, "lagging": 100, "unstarted": 0}
    site.target.groups = {"exact": 200, "stuck": 1, "lagging": 1}
    assert site.measure()["stale_groups"] == ["missing", "stuck"]


@pytest.mark.parametrize("side", [mirror_config.SOURCE, mirror_config.TARGET])
def test_commits_are_read_back_from_old_and_new_brokers(site, side):
    with mirror_client.ClusterClient(site.recover().config, side) as client:
        client.commit("shop", {("orders", 0): 4}, {("orders", 0): "time"})
        assert client.read_groups(bool) == {"shop": ("Empty", {("orders", 0): 4}, {("orders", 0): "time"})}


@pytest.mark.parametrize("key", TOPIC)
def test_a_loss_needs_one_confirmation_that_covers_no_other_topic(site, key):
    site.target.write("orders", 0)
    site.target.configs["orders"] = {key: ("compact,delete" if key == "cleanup.policy" else "9", OWN)}
    refused = site.apply()
    assert (refused["held"], key in refused["problems"][0]) == (NAMES, True)
    command = next(step for step in refused["next_steps"] if step["playbook"])
    assert command["variables"] == {"kafka_confirm_mirror": "west:old"}
    assert site.apply(["old"])["problems"] == site.apply()["problems"] == []
    site.source.write("orders-2")
    site.target.write("orders-2", 0)
    site.target.configs["orders-2"] = site.target.configs["orders"]
    assert site.apply()["problems"][0].endswith("for orders-2.")


@pytest.mark.parametrize(("origin", "held"), [(OWN, []), (DEFAULT, []), (STATIC, NAMES)])
def test_a_new_topic_does_not_inherit_server_properties(site, origin, held):
    site.source.configs["orders"] = {"retention.ms": ("-1", origin)}
    assert site.apply()["held"] == held


def test_defaults_are_confirmed_for_the_topics_that_appear_later(site):
    site.source.configs["1"] = {"log.retention.ms": ("-1", STATIC)}
    assert not site.apply(topics=["orders"])["problems"]
    assert "appear later" in site.apply()["problems"][0]
    site.apply(["old"])
    site.source.configs["orders-2"] = {"retention.ms": ("-1", STATIC)}
    site.source.write("orders-2")
    site.target.write("orders-2")
    assert not site.apply()["problems"]


def test_unknown_defaults_need_a_confirmation(site):
    site.source.denied.add("1")
    assert (site.apply()["held"], site.apply(["old"])["held"], site.apply()["held"]) == (NAMES, [], [])


def test_foreign_messages_cannot_be_confirmed_but_a_prefix_leads_out(site):
    site.target.write("orders")
    assert "did not copy" in site.apply(["old"])["problems"][0]
    assert not site.apply(prefix="east")["problems"]


def test_a_mirror_resumes_after_absent_with_its_marks(site):
    site.source.configs["orders"] = {"retention.ms": ("-1", STATIC)}
    marks = site.apply(["old"])["marks"]
    site.copy("orders", 5)
    site.live.clear()
    resumed = site.apply()
    assert (resumed["problems"], resumed["marks"]) == ([], marks)


def test_cluster_ids(site):
    site.apply()
    site.source.name = "west-id"
    assert "same cluster id" in site.apply(["old"])["problems"][0]
    site.source.name = "other-id"
    assert "from east-id to other-id" in site.apply()["problems"][0]
    assert site.apply(["old"])["problems"] == site.apply()["problems"] == []


def test_a_dead_source_refuses_only_a_change_of_its_mirror(site):
    site.apply()
    site.source.is_down = True
    assert "did not answer" in site.measure()["error"]
    unchanged = site.apply()
    assert (unchanged["held"], unchanged["problems"]) == (NAMES, [])
    assert "read on topic more" in site.apply(topics=["more"])["problems"][1]
    assert "not checked" in site.apply(topics=["more"], check=True)["notes"][0]
    assert site.apply(state="stopped")["held"] == site.apply(state="absent")["held"] == []


def test_many_topics_are_created_with_their_retention_before_the_mirror_starts(site):
    site.source.logs = {f"orders-{number}": [] for number in range(1700)}
    site.source.configs["orders-7"] = {"retention.ms": ("-1", OWN), "retention.bytes": ("5", STATIC)}
    assert site.apply(check=True, state="stopped")["incomplete"] == []
    assert site.apply(check=True)["incomplete"] == NAMES[:1]
    arguments = {"connectors": site.declare()}
    runs = [site.run_module(kafka_mirror_topics.main, arguments, check=check) for check in (True, False, False)]
    assert [(run["changed"], run["problems"]) for run in runs] == [(True, []), (True, []), (False, [])]
    assert site.target.configs["orders-7"]["retention.ms"] == ("-1", OWN)
    assert "retention.bytes" not in site.target.configs["orders-7"]


def test_a_mirror_whose_topic_is_rejected_is_held(site):
    site.source.write("orders-new")
    site.target.denied.add("orders-new")
    result = site.run_module(kafka_mirror_topics.main, {"connectors": site.declare()})
    assert result["held"] == NAMES
    assert "orders-new: PolicyViolation" in result["problems"][0]


def test_a_pattern_that_matches_no_topic_of_the_source_is_named(site):
    site.source.logs = {"orders-eu": []}
    result = site.apply(topics=["orders-.*", "orders-eu", "later"], check=True)
    assert (result["problems"], len(result["notes"])) == ([], 1)
    assert "the source has no topic to copy for orders-.*, later." in result["notes"][0]
    assert site.apply(topics=["orders-*"], check=True)["notes"] == []
