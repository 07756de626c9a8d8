"""A running cluster gets TLS, logins and ACLs, and loses them again: six rolling restarts, and no message is lost."""

from __future__ import annotations

import json
import os
import re
import time
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from tests.lab.applications import create_topics, run_applications
from tests.lab.certificates import probe_metric, read_serials
from tests.lab.change import RESTART, STARTED, Background, Processes, words
from tests.lab.clients import AUTHORITY, CLIENTS, CONTROLLERS, Client, log_in, write
from tests.lab.live import Live, Play, figure, playbook
from tests.lab.wire import Wire

BOOK, PLAINTEXT = "playbooks/security.yml", 9092
VERSION = os.environ.get("KRAFTOPS_KAFKA", "3.9.2")
USER, PASSWORD = "shop", "s3cur1ty-c0mes-later"
NOW = int(time.time())  # topics are new at each run
OLD, NEW, BACK = f"old-{NOW}", f"new-{NOW}", f"back-{NOW}"
OWN = [f"{NEW}-*"]
SHOP = {"password": PASSWORD, "produce": OWN, "transactional": OWN, "consume": {"topics": OWN, "groups": OWN}}
SECURED: dict[str, Any] = {"kafka_version": VERSION, "kafka_security": "tls+scram", "kafka_users": {USER: SHOP}}
OPEN = {**SECURED, "kafka_security": "plaintext", "kafka_users": {}}


def run(variables: dict[str, Any], *more: str, book: str = BOOK) -> Play:
    """Run a playbook with other variables of the cluster."""
    return playbook(book, "-e", json.dumps(variables), *more)


def step(variables: dict[str, Any], number: int, *more: str) -> None:
    """Take one step."""
    done = run(variables, *more)
    assert done.code == 0, done.output
    assert f"step {number} of 3 towards" in words(done.output)
    figure(f"step {number} towards {variables['kafka_security']}: {done.wall:.0f} s")


def kill_at(task: str) -> None:
    """Begin the next step towards TLS, and kill the run in the turn of its first node."""
    killed = Background("-e", json.dumps(SECURED), book=BOOK)
    killed.until(task)
    killed.kill()


def test_there_and_back(live: Live) -> None:
    """The first two steps are killed once each. Some clients send all the time; they move while both listeners are open."""
    with Wire(Endpoint(live.brokers[0].ip, PLAINTEXT)) as wire:
        for name in (OLD, NEW, BACK):
            create_topics(wire, name)
    untouched = run(SECURED, book="site.yml")
    assert "this cluster runs without TLS, and this run does not change that" in words(untouched.output)
    assert (untouched.code, untouched.total("changed")) == (0, 0), untouched.output
    plain, shop = Client(live, PLAINTEXT), log_in(live, USER, PASSWORD)
    with run_applications(plain, OLD):
        for number, task in ((1, RESTART), (2, STARTED)):
            kill_at(task)
            step(SECURED, number)
        refused = run(SECURED)
        assert refused.code != 0
        assert re.search(r"clients still connect to \S.* without TLS, from \d", words(refused.output)), refused.output
        assert count_plaintext(live) > 0
    authority = Path(os.environ["ANSIBLE_INVENTORY"].split(",")[0], ".kafka_tls", live.cluster, "ca.crt")
    for host in (live.monitors[0], live.brokers[0].name):
        write(live, AUTHORITY, authority.read_text(encoding="utf-8"), host)
    assert count_plaintext(live) == 0
    with ExitStack() as later:
        with run_applications(shop, NEW):
            step(SECURED, 3)
            assert plain.produce(f"{OLD}-kcat") != ""
            settled = run(SECURED, book="site.yml")
            assert (settled.code, settled.total("changed")) == (0, 0), settled.output
            certificates_are_renewed_live(live)
            assert "this opens a secured cluster to everyone on the network" in words(run(OPEN).output)
            step(OPEN, 1, "-e", f"kafka_confirm_security={live.cluster}")
            later.enter_context(run_applications(plain, BACK))
            step(OPEN, 2)
        step(OPEN, 3)
    assert shop.produce(f"{NEW}-kcat") != ""


def count_plaintext(live: Live) -> float:
    """Return how many connections without TLS the probes of the brokers report."""
    return sum(sum(probe_metric(live, node.name, "kafka_plaintext_connections")) for node in live.brokers)


def certificates_are_renewed_live(live: Live) -> None:
    """On all brokers, and on the controllers that can. The next step has the restart that stays pending."""
    brokers = [node.name for node in live.brokers]
    able = [name for name in live.settings.controllers if name in brokers or VERSION >= "4.3"]

    def read() -> dict[tuple[str, int], str]:
        return {**read_serials(live, brokers, [CLIENTS]), **read_serials(live, able, [CONTROLLERS])}

    before, processes = read(), Processes(live)
    done = run({**SECURED, "kafka_tls_names": [f"{NEW}.example.com"]}, book="playbooks/certificates.yml")
    assert done.code == 0, done.output
    assert before.items() & read().items() == set()
    assert processes.restarted(Processes(live)) == {}
