"""The controllers come back long after the brokers."""

from __future__ import annotations

import time

from tests.lab.accidents import run, wait_until_whole
from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, wait_for
from tests.lab.power_failure import POWER_OFF, POWER_ON

CRASH = "systemctl kill --signal=KILL kafka.service"


def lose_power(live):
    """Stop the controllers, and let the brokers start again one after another; return the names of both."""
    controllers, brokers = [node.name for node in live.controllers], [node.name for node in live.brokers]
    live.everywhere(POWER_OFF, controllers)
    for name in brokers:
        live.run(name, f"systemctl reset-failed kafka.service; {CRASH}")
    return controllers, brokers


def show_unit(live, names, key):
    return [int(text) for text in live.everywhere(f"systemctl show --value --property={key} kafka", names).values()]


def test_brokers_come_back_by_themselves_however_late_the_quorum_is(live, ledger):
    with ledger.traffic("ledger"):
        controllers, brokers = lose_power(live)
        # Each attempt would wait a minute for the quorum, so all but the last are cut short.
        for _attempt in range(5):
            wait_for("new processes", 60, lambda: all(show_unit(live, brokers, "MainPID")))
            live.everywhere(CRASH, brokers)
        wait_for("brokers that have given up", 120, lambda: min(show_unit(live, brokers, "NRestarts")) > 6)
        assert ask_doctor().find("quorum_awaited")
        started = time.monotonic()
        live.everywhere(POWER_ON, controllers)
        ledger.write("ledger", 100)
        minutes = (time.monotonic() - started) / 60
        wait_until_whole(live, brokers)
    assert ledger.find_lost() == {}
    figure(f"a late quorum: the first write comes {minutes:.1f} minutes after the controllers' start")


def test_site_starts_the_quorum_that_brokers_are_waiting_for(live, ledger):
    with ledger.traffic("ledger"):
        _controllers, brokers = lose_power(live)
        wait_for("new processes", 60, lambda: min(show_unit(live, brokers, "NRestarts")) > 0)
        run("site")
        wait_until_whole(live, brokers)
    assert ledger.find_lost() == {}
    assert run("site").total("changed") == 0
