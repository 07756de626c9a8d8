"""Real nodes run with the values that were chosen for their hosts."""

from __future__ import annotations

import json
import re

import pytest

from tests.lab.change import Processes, effective, partitions, set_live, wait_until_whole, words
from tests.lab.live import playbook, wait_for
from tests.lab.metrics import series
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire

testinfra_hosts = ["ansible://node-1"]
FETCHERS, BUFFER = "num.replica.fetchers", "replica.socket.receive.buffer.bytes"
HEAP = re.compile(r'jvm_memory_max_bytes\{area="heap"\} (\S+)')
# The file is mounted, so it must be rewritten in place.
RESIZE = """text=$(sed 's/^MemTotal:.*/MemTotal: {} kB/' /run/meminfo); echo "$text" >/run/meminfo"""
# An earlier release wrote the same manifest without this key.
FORGET = 'sed -i -z \'s/,\\n *"tuning": "none"//\' /etc/kafka/manifest.json; ! grep tuning /etc/kafka/manifest.json'


def read_heaps(live):
    """In GiB, as each JVM reports its own."""
    heaps = []
    for broker in live.brokers:
        heaps += [float(match[1]) / 2**30 for match in map(HEAP.fullmatch, series(broker.ip)) if match]
    return heaps


def read_values(live):
    return {key: set(effective(live, key).values()) for key in (FETCHERS, BUFFER)}


def run_site(live, *arguments):
    """Return what the run has said, and the nodes that it has restarted."""
    before = Processes(live)
    done = playbook("site.yml", *arguments)
    assert done.code == 0
    return words(done.output), before.restarted(Processes(live))


@pytest.fixture
def traffic(live):
    with Traffic(live, "node-1") as running:
        yield running
    running.check("changes of chosen values")
    running.remove()


def test_the_nodes_use_what_the_plan_explains(live):
    assert read_heaps(live) == [2, 2, 2]
    assert read_values(live) == {FETCHERS: {"4"}, BUFFER: {"-1"}}
    assert set(effective(live, "num.io.threads").values()) == {"16"}
    said = words(playbook("playbooks/plan.yml").output)
    assert "node-1, node-2, node-3: kafka_heap = 2g [chosen] a quarter of the 8 GiB of memory" in said
    assert "no differences" in said


def test_a_consumer_reads_from_its_own_rack(live):
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic("nearby", 1)
    [partition] = wait_for("the topic", 60, lambda: [part for part in partitions(live) if part.topic == "nearby"])
    live.run("node-1", f"seq 100 | {live.kcat} -P -t nearby -X acks=all")

    def read_sources(rack):
        output = live.run(
            "node-1", f"timeout 120 {live.kcat} -C -q -J -c 100 -t nearby -o beginning -X client.rack={rack}"
        )
        return {json.loads(line)["broker"] for line in output.splitlines()}

    for broker in live.brokers:
        assert read_sources(broker.rack) == {broker.node_id}
    assert read_sources("elsewhere") == {partition.leader}
    with Wire(live.brokers[0].endpoint) as wire:
        wire.delete_topic("nearby")


@pytest.mark.usefixtures("traffic")
def test_only_the_node_whose_memory_has_changed_restarts(live):
    for kibibytes, heap in ((16_000_000, 4), (8_100_000, 2)):
        live.run("node-3", RESIZE.format(kibibytes))
        said, restarted = run_site(live)
        assert f"node-3: kafka_heap = {heap}g [chosen] a quarter of" in said
        assert (restarted, read_heaps(live)) == ({"node-3": 1}, [2, 2, heap])


def test_a_value_that_was_set_by_hand_stays(live):
    """After a switch, the runs own the live value; without their record, the nodes are as in a new cluster."""
    live.everywhere("rm -f /etc/kafka/dynamic-keys")
    set_live(live, {FETCHERS: "3"})
    said, restarted = run_site(live)
    assert (restarted, read_values(live)[FETCHERS]) == ({}, {"3"})
    assert f"{FETCHERS}: 3 [none] unmanaged dynamic override" in said
    run_site(live, "-e", "kafka_foreign_overrides=remove")
    assert read_values(live)[FETCHERS] == {"4"}


@pytest.mark.usefixtures("traffic")
def test_a_cluster_with_the_old_defaults_keeps_them_until_it_follows_the_advice(live):
    each_once = dict.fromkeys(live.nodes, 1)
    assert run_site(live, "-e", "kafka_tuning=none")[1] == each_once
    live.everywhere(FORGET)

    said, restarted = run_site(live)
    assert "a heap of 2 GiB instead of 1" in said
    assert (restarted, read_heaps(live)) == ({}, [1, 1, 1])
    assert read_values(live) == {FETCHERS: {"1"}, BUFFER: {"65536"}}

    advice = re.search(r"kafka_tuning = auto: .*? Set it to (\w+),", said)[1]
    assert run_site(live, "-e", f"kafka_tuning={advice}")[1] == each_once
    wait_until_whole(live)
    said, restarted = run_site(live)
    assert "[not_tuned]" not in said
    assert (restarted, read_heaps(live)) == ({}, [2, 2, 2])
    assert read_values(live) == {FETCHERS: {"4"}, BUFFER: {"-1"}}
