"""The doctor on a full cluster: it finds one stalled group, stays short about a hundred, and does not overlook a broker."""

from __future__ import annotations

import json
import re
import time
import uuid
from contextlib import contextmanager

from tests.lab.doctor import ask_doctor
from tests.lab.full import HEADS, STALLED, Broker, commit_offsets
from tests.lab.live import figure

# Without a policy, a group that has no members and has committed only once counts as abandoned.
SCALE, PAUSE = 0.02, 900
POLICY = json.dumps(
    {
        "kafka_consumer_policies": [{"group": "idle-.*", "max_pause": f"{PAUSE}s"}, {"group": STALLED, "ignore": True}],
        "prometheus_time_scale": SCALE,
    }
)


class Coordinator(Broker):
    def delete_groups(self, names):
        """Delete those of the groups that this broker coordinates."""
        from kafka.protocol.admin import DeleteGroupsRequest

        if own := sorted(self.list_groups().keys() & names):
            assert {item.error_code for item in self._ask(DeleteGroupsRequest(groups_names=own)).results} == {0}


@contextmanager
def stall_groups(live, count):
    """Add groups that stand at the start of one partition each, and yield their lag by name."""
    places = {f"idle-{uuid.uuid4().hex[:12]}": (f"topic-{500 + number}", 0) for number in range(count)}
    try:
        commit_offsets(live, {name: {place: 0} for name, place in places.items()})
        time.sleep(SCALE * PAUSE)
        yield {name: HEADS[place] for name, place in places.items()}
    finally:
        for node in live.brokers:
            with Coordinator(node) as broker:
                broker.delete_groups(places)


def test_one_stalled_group_among_600_is_the_first_finding(live):
    with stall_groups(live, 1) as lags:
        visit = ask_doctor("-e", POLICY)
    [name] = lags
    assert [item["what"] for item in visit.find("consumer_stalled")] == [f"consumer group {name} is stalled"]
    # The creation of 4,000 partitions logs more events than the doctor reads.
    unchecked = [text for text in visit.report["unchecked"] if not text.startswith("older events in Kafka's logs")]
    assert (visit.first, unchecked) == (("consumer_stalled", []), [])
    figure(f"the doctor took {visit.play.wall:.0f} s")


def test_a_hundred_stalled_groups_are_one_finding(live):
    with stall_groups(live, 100) as lags:
        visit = ask_doctor("-e", POLICY)
    names = [item["what"].split()[2] for item in visit.find("consumer_stalled")]
    assert [lags[name] for name in names] == sorted(lags.values(), reverse=True)
    assert f"consumer group {names[0]} is stalled (100 findings of this kind)" in visit.play.output
    assert set(re.findall(r"idle-\w{12}", visit.play.output)) == set(names[:5])


def test_a_broker_that_does_not_answer_is_a_problem(live):
    """Only root's connections are cut, so the broker stays in every ISR. With the limit, no other rule can see the cause."""
    reader, silent = live.brokers[0], live.brokers[-1]
    rule = f"to {live.ips[silent.name]} uidrange 0-0 ipproto tcp dport {silent.endpoint.port} blackhole"
    live.run(reader.name, f"ip rule add {rule}")
    try:
        visit = ask_doctor("--limit", reader.name)
    finally:
        live.run(reader.name, f"ip rule del {rule}")
    assert (visit.first, visit.report["status"], visit.play.code) == (("node_unread", [silent.name]), "problems", 2)
    assert "no problem" not in visit.play.output
