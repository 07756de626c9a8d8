"""The plays in the READMEs of kafka_topics and kafka_users, on a cluster with TLS, logins and ACLs."""

from __future__ import annotations

import json

import pytest

from tests.lab.change import locks
from tests.lab.live import playbook
from tests.lab.pages import ROOT, read_blocks

CASES = {
    "kafka_topics": (
        [{"name": "own-play", "partitions": 2}],
        [{"name": "own-play", "state": "absent"}],
        "kafka-topics {} --list",
    ),
    "kafka_users": (
        {"own-play": {"password": "only-for-this-test", "produce": ["own-play"]}},
        {"own-play": {"state": "absent"}},
        "kafka-configs {} --describe --entity-type users",
    ),
}


@pytest.mark.parametrize("role", CASES)
def test_the_play_of_the_readme(live, tmp_path, role):
    present, absent, listing = CASES[role]
    [block] = read_blocks((ROOT / "roles" / role / "README.md").read_text(encoding="utf-8"))
    (tmp_path / block.path).write_text(block.text, encoding="utf-8")

    def count_changes(variables, *options):
        play = playbook(str(tmp_path / block.path), "-e", json.dumps(variables), *options)
        assert play.code == 0, play.output
        return play.total("changed")

    def exists():
        listed = live.run(live.brokers[0].name, listing.format(live.as_administrator))
        # Kafka goes on listing a removed user, with these iterations (docs/users.md).
        return any("own-play" in line and "iterations=4099" not in line for line in listed.splitlines())

    assert count_changes({role: present}, "--check") == 1
    assert not exists()
    assert count_changes({role: present}) == 1
    assert exists()
    assert count_changes({role: present}) == 0
    assert count_changes({role: absent, "kafka_topics_allow_delete": "own-play"}) == 1
    assert not exists()
    assert not any(locks(live).values())
