"""The order of free_space on dedicated nodes, one of whose brokers has a full disk."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands

DATA = "/var/lib/kafka/data"
BOOK = ("playbooks/free_space.yml", "-e", '{"kafka_topics": [{"name": "clicks", "config": {"retention.ms": 1000}}]}')
CONFIRM = ("-e", "kafka_confirm_data_loss=clicks")
CHANGES = ("kafka_hold", "kafka_stop", "disk_reserve", "kafka_free_space", "kafka_restart")
WAIT = "Space | Wait until Kafka has deleted old segments"


def fill(host):
    disk = {"directories": [DATA, "/var/lib/kafka/metadata"], "total_bytes": 1 << 40, "free_bytes": 0}
    full = {"filesystems": [{**disk, "reserve_bytes": 1 << 30}], "topics": {"clicks": 1 << 39}, "answers": False}
    recorded = {"recorded": {"end": [1, 9], "topics": [{"name": "clicks", "config": {}}]}}
    return [Record("kafka_space_info", [host], full), Record("kafka_space_info", ["controller-*"], recorded)]


@pytest.mark.parametrize("host", ["broker-1", "broker-3"])
def test_the_broker_is_held_before_its_reserve_goes_and_starts_behind_the_brake(replay, host):
    run = replay(*BOOK, *CONFIRM, changes=fill(host))
    assert run.code == 0, run.output
    calls = [call for call in run.orders(*CHANGES) if call.host == host or call.module == "kafka_free_space"]
    steps = [
        (call.module, *(call.arguments[key] for key in ("state", "size", "brake") if key in call.arguments))
        for call in calls
    ]
    assert steps == [
        ("kafka_hold", "stopped"),
        ("kafka_stop",),
        ("disk_reserve", "0"),
        ("kafka_free_space", True),
        ("kafka_stop",),
        ("kafka_hold", "released"),
        ("kafka_restart",),
        ("disk_reserve", "auto"),
        ("kafka_free_space", False),
    ]
    assert {call.host for call in run.orders("kafka_stop", "kafka_restart")} == {host}


@pytest.mark.parametrize(
    ("arguments", "code"), [((), 2), ((*CONFIRM, "--check"), 0), ((*CONFIRM, "--limit", "broker-1"), 2)]
)
def test_nothing_changes_without_a_confirmation_or_a_controller_or_in_check_mode(replay, arguments, code):
    run = replay(*BOOK, *arguments, changes=fill("broker-1"))
    assert (run.code, run.orders(*CHANGES), len(read_commands(run.output))) == (code, [], bool(code)), run.output
    assert "largest topics: clicks" in run.output or "--limit" in arguments


def test_a_share_of_zero_does_not_wait_for_room_for_the_reserve(replay):
    short = Record("kafka_space_info", ["broker-1"], {"failed": True, "msg": "no room"}, {"task": WAIT})
    run = replay(*BOOK, *CONFIRM, "-e", "kafka_free_space_share=0", changes=[*fill("broker-1"), short])
    brakes = [call.arguments["brake"] for call in run.orders("kafka_free_space")]
    assert (run.code, brakes) == (0, [True, False]), run.output


def test_the_brake_stays_on_if_too_little_was_freed(replay):
    short = Record(
        "kafka_space_info", ["broker-1"], {"failed": True, "msg": f"{DATA} needs 1 GiB more"}, {"task": WAIT}
    )
    run = replay(*BOOK, *CONFIRM, changes=[*fill("broker-1"), short])
    assert (run.code, [call.arguments["brake"] for call in run.orders("kafka_free_space")]) == (2, [True]), run.output
    assert "kafka_free_space_share=0" in read_commands(run.output)[-1]
