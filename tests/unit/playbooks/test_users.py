"""The users playbook on a secured cluster: what it prints about logins that stay open."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands

NETWORK = {"listeners": "CLIENT_TLS://:9094,INTERNAL://:9096", "controller.listener.names": "CONTROLLER_TLS"}
NOTE = "left unchanged, because it is not declared: User:shop may write topic orders"
ANSWER = {"changed": False, "lines": [NOTE], "has_notes": True, "removable": ["User:shop may write topic orders"]}


@pytest.fixture
def run_users(replay, environment):
    environment["ANSIBLE_STDOUT_CALLBACK"] = "kraftops.kafka.short"

    def run(*arguments, loaded=None, **options):
        changes = [
            Record("host_info", ["*"], {"report": {"network": NETWORK}}),
            Record("kafka_process_info", ["*"], {"state": {"properties": NETWORK}}),
            Record("kafka_process_info", ["broker-3"], {"state": {"properties": loaded or {}}}),
        ]
        added = [Record("kafka_users", ["*"], ANSWER)]
        return replay(
            "playbooks/users.yml", "-e", "kafka_security=tls+scram", *arguments, changes=changes, added=added, **options
        )

    return run


def test_plain_that_has_left_the_inventory_fails_the_run(run_users):
    run = run_users(loaded={"listener.name.client_tls.plain.sasl.jaas.config": "digest 0123456789abcdef"})
    assert run.code == 2, run.output
    assert "broker-3: the mechanism PLAIN still accepts" in run.said
    assert "kraftops.kafka.site" in read_commands(run.output)[0]
    assert run.locked == []


def test_leftovers_and_unchecked_brokers_are_in_the_short_output(run_users):
    run = run_users("--limit", "broker-1,broker-2", dies={"broker-1": "Reach | Read this host"})
    assert run.code == 0, run.output
    for text in (
        f"Users of cluster orders: {NOTE}",
        "add -e kafka_acls_remove=orders",
        "broker-1: not checked (no answer)",
        "broker-3: not checked (not part of this run)",
        "nothing was changed. Note the exceptions above.",
    ):
        assert text in run.said, run.output
