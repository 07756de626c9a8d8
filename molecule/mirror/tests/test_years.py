"""What a mirror meets over the years. Each situation has a topic, and the operator types only what the runs print."""

from __future__ import annotations

import json
import os
import shlex
from dataclasses import replace

import pytest

from tests.lab.advice import follow_advice
from tests.lab.change import Background, words
from tests.lab.connect import ask_worker, read_passwords, run_book, wait_for_alert
from tests.lab.doctor import ask_doctor
from tests.lab.live import wait_for
from tests.lab.mirrors import CLIENTS, WORKER, check_group, delete_records, read_advice, wait_for_copy

testinfra_hosts = ["ansible://west-1"]
CODECS = ("gzip", "snappy", "lz4", "zstd")
SITUATIONS = ("lost", "trimmed", "replaced", "foreign", "overtaken", "rewound", *CODECS)


def open_topics(east, west, kinds, **options):
    """Return the clients of both sides for a new topic of each kind."""
    topics = [{"name": f"{east.name}-{kind}", "partitions": 1, **options} for kind in kinds]
    # The source keeps the batches of librdkafka, and the target compresses the copies anew with Java's libraries.
    for topic, kind in zip(topics, kinds):
        if kind in CODECS:
            topic["config"] = {"compression.type": kind}
    run_book("topics", "--limit", "east-1", kafka_topics=topics)
    return ({kind: replace(side, name=f"{side.name}-{kind}") for kind in kinds} for side in (east, west))


def test_damaged_copies_are_named_and_mended_and_no_group_skips_a_message(live, name, east, west, declare):
    source, target = open_topics(east, west, SITUATIONS)
    for kind, client in source.items():
        assert client.send(1, 1000, f"-z {kind} -H trace=1" if kind in CODECS else "")
    seen = {kind: client.consume("billing", "-c 300") for kind, client in source.items()}
    seen["foreign"] += source["foreign"].consume("billing")
    source["rewound"].consume("billing")
    run_book("connect", *declare())
    for client in target.values():
        wait_for_copy(client, 1000)
    run_book("connect", *declare(state="stopped"))

    live.run(WORKER, f"kafka-topics --delete --topic {name}-lost")
    delete_records(live, WORKER, f"{name}-trimmed", 500)
    live.run("east-1", f"kafka-topics --delete --topic {name}-replaced")
    live.run("east-1", f"kafka-topics --create --topic {name}-replaced --partitions 1")
    assert source["replaced"].send(2001, 3500)
    seen["replaced"] = source["replaced"].consume("billing", "-c 100")
    assert target["foreign"].send(5001, 5010)
    assert source["overtaken"].send(1001, 2000)
    delete_records(live, "east-1", f"{name}-overtaken", 1500)
    rewind = f"--group {name}-rewound-billing --topic {name}-rewound --reset-offsets --to-offset 300 --execute"
    live.run("east-1", f"kafka-consumer-groups {rewind}")

    expected = [
        f"{name}-lost-0: the target lacks messages that the source has at offsets 0 to 999",
        f"{name}-trimmed-0: the target lacks messages that the source has at offsets 0 to 499",
        f"{name}-replaced-0: it was created again",
        f"{name}-foreign-0: the target has messages at offsets 1000 to 1009",
        f"{name}-overtaken-0: the source deleted offsets 1000 to 1499",
    ]
    wait_for_alert(live, "KafkaMirrorCopyDiffers")
    drill = run_book("switch_over", "--check", *declare(), code=2)
    way = follow_advice("connect", *declare())
    for output in (drill.output, way.plays[0].output):
        assert [text for text in expected if text not in words(output)] == []
    assert way.playbooks == ["connect"] * 3
    assert expected[3] in str(ask_doctor(*declare()).find("mirror_copy_differs"))

    assert source["foreign"].send(1001, 1100)
    way = follow_advice("switch_over", *declare(), "-e", "kafka_switch_over_compare_all=true")
    assert way.commands[-1][-1] == f"kafka_confirm_repeats=west:{name}-overtaken-billing"
    due = dict.fromkeys(SITUATIONS, 1000) | {
        "replaced": set(range(2001, 3501)),
        "foreign": {*range(1, 1101), *range(5001, 5011)},
        "overtaken": {*range(1, 1001), *range(1501, 2001)},
    }
    repeated = {kind: check_group(kind, target[kind], "billing", seen[kind], due[kind]) for kind in SITUATIONS}
    assert {kind for kind, count in repeated.items() if count} <= {"overtaken"}


def send_block(live, client, codec, block):
    """Write one message of 300 kB, which repeats a block."""
    script = f"import sys, random; sys.stdout.buffer.write(random.Random(0).randbytes({block}) * {300_000 // block})"
    live.run(CLIENTS, shlex.join(["sh", "-c", f"python3 -c '{script}' > /root/large"]))
    live.run(CLIENTS, f"{client.kcat} -P -z {codec} -t {client.name} /root/large")


def test_large_messages_pass_or_are_named_and_a_share_group_is_named(live, name, east, west, declare):
    source, _target = open_topics(east, west, ["large"], config={"max.message.bytes": 100_000})
    client = source["large"]

    def read_sizes():
        return live.run(CLIENTS, f"{west.kcat} -C -q -e -f '%S ' -t {client.name} || true").split()

    send_block(live, client, "lz4", 100)
    run_book("connect", *declare())
    wait_for("the message that fits while compressed", 30, lambda: read_sizes() == ["300000"])

    # gzip looks only 32 KiB back, so it cannot shrink this one.
    assert client.send(1, 5)
    send_block(live, client, "zstd", 50_000)
    assert client.send(6, 10)
    status = f"/connectors/mirror-{name}-source/status"
    wait_for("the failure", 30, lambda: "FAILED" in str(ask_worker(live, WORKER, status)))
    refused = run_book("switch_over", "--check", *declare(), code=2)
    assert "the target rejects the messages at offsets 6 to 6 of the source" in words(refused.output)
    run_book(*read_advice(refused, 1))
    wait_for("the next messages", 30, lambda: "2" in read_sizes())
    assert read_sizes().count("300000") == 1

    run_book(*read_advice(refused), kafka_topics=[{"name": client.name, "config": {"max.message.bytes": 400_000}}])
    run_book("connect", *declare(), kafka_copy_again=f"west:{client.name}")
    wait_for("the skipped message", 30, lambda: read_sizes().count("300000") == 3)

    live.run(
        "east-1",
        f"kafka-share-groups --group {name}-queue --topic {client.name} --reset-offsets --to-earliest --execute",
    )
    way = follow_advice("switch_over", *declare())
    assert (way.playbooks, "cannot move a share group" in way.said) == (["switch_over"] * 2, True)


@pytest.mark.long
def test_a_half_finished_switch_over_without_a_ledger_carries_on(live, name, east, west, declare):
    assert east.send(1, 3000)
    seen = east.consume("billing", "-c 700")
    run_book("connect", *declare())
    killed = Background(*declare(), book="kraftops.kafka.switch_over", tags="all")
    killed.until("Switch-over | Commit the offsets on the target")
    killed.kill()
    # What is left is what version 0.3.0 stores.
    live.run(WORKER, f"kafka-topics --delete --topic mirror-{name}.ledger.internal")
    way = follow_advice("switch_over", *declare())
    assert (way.playbooks, way.said.count("older than its ledger")) == (["switch_over"], 1)
    assert check_group("without a ledger", west, "billing", seen, 3000) == 0
    assert "older than its ledger" not in words(run_book("connect", *declare()).output)


@pytest.fixture
def assign(live, name, tmp_path):
    """Give east a worker too, and return a function that declares which mirror runs."""

    def write_inventory(running):
        hosts = {}
        for source, target in (("east", "west"), ("west", "east")):
            mirror = {
                "from": source,
                "password": read_passwords()["connect"],
                "topics": [name],
                "groups": [f"{name}-*"],
            }
            hosts[f"{target}-1"] = {
                "kafka_mirrors": {name: mirror if target == running else {"from": source, "state": "absent"}}
            }
        (tmp_path / "hosts.json").write_text(json.dumps({"kafka_connect": {"hosts": hosts}}), "utf-8")
        return [
            word
            for path in (*os.environ["ANSIBLE_INVENTORY"].split(","), tmp_path / "hosts.json")
            for word in ("-i", str(path))
        ]

    yield write_inventory
    live.run("east-1", "systemctl disable --now kafka_connect kafka_connect_probe.timer || true")
    live.run("east-1", "rm -rf /etc/kafka_connect")


@pytest.mark.long
def test_applications_go_back_and_the_first_mirror_runs_again(live, name, east, west, assign):
    """The procedure `Go back` of docs/switch_over.md, there and back again."""
    assert east.send(1, 1000)
    seen = east.consume("billing", "-c 700")
    run_book("connect", *assign("west"))
    follow_advice("switch_over", *assign("west"))
    last = 1000
    for now, then, clients in (("west", "east", (west, east)), ("east", "west", (east, west))):
        assert clients[0].send(last + 1, last + 500)
        last += 500
        seen += clients[0].consume("billing", "-c 400")
        run_book("connect", *assign(""))
        live.run(f"{then}-1", f"kafka-topics --delete --topic {name}")
        run_book("switch_over", *assign(""), kafka_switch_over_mirror=f"{now}:{name}", kafka_switch_over_cancel=now)
        way = follow_advice("connect", *assign(then))
        assert ("it was created again" in way.said) == (then == "west")
        wait_for_copy(clients[1], last)
        follow_advice("switch_over", *assign(then))
        assert not clients[0].send(0, 0)
    assert check_group("there and back twice", west, "billing", seen, last) == 0
