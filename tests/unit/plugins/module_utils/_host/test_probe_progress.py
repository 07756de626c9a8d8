"""The probe's time limit, and the nodes that it has seen at work."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._host import probe_limit
from ansible_collections.kraftops.kafka.plugins.module_utils._host.cluster_probe import find_seen
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.module_utils._admin.test_topics import LIBRARY, NEW, OLD, decoded

pytestmark = pytest.mark.filterwarnings("ignore:(read|open)_text is deprecated:DeprecationWarning")
START = f"""
import signal, threading
import {probe_limit.__name__} as limit
limit.GroupsNode._ask = lambda node, request: None
node = object.__new__(limit.ProbedNode)
"""


def run(code):
    env = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    return subprocess.run(
        [sys.executable, "-c", START + code], env=env, capture_output=True, text=True, timeout=HANG, check=False
    )


def test_a_probe_that_hangs_ends_and_says_where():
    done = run("limit.STALL_SECONDS = 1; limit.watch_progress(); threading.Event().wait()")
    assert (done.returncode, "in wait" in done.stderr) == (-signal.SIGALRM, True)


@pytest.mark.parametrize(("watch", "extended"), [("limit.watch_progress()", True), ("", False)])
def test_an_answer_in_any_thread_gives_more_time(watch, extended):
    ask = "thread = threading.Thread(target=node._ask, args=[None]); thread.start(); thread.join()"
    done = run(f"{watch}\nlimit.STALL_SECONDS = 99999; {ask}; print(signal.alarm(0))")
    assert (int(done.stdout) > probe_limit.STALL_SECONDS) == extended


def read_quorum(monkeypatch, version):
    monkeypatch.setattr(probe_limit.ProbedNode, "_ask", lambda _node, _request: decoded(version, "quorum"))
    with probe_limit.ProbedNode(Endpoint("b-11", 9092), LIBRARY) as node:
        return node.quorum()


@pytest.mark.parametrize(("version", "fenced", "seen"), [(NEW, {13}, {1, 11, 12}), (OLD, set(), {1, 2, 3})])
def test_nodes_that_are_not_fenced_are_seen_by_this_host_s_clock(monkeypatch, version, fenced, seen):
    assert find_seen(read_quorum(monkeypatch, version), fenced, 500) == pytest.approx(dict.fromkeys(seen, 499), abs=1)


def test_a_silent_voter_was_seen_long_ago_and_a_leader_without_a_majority_is_no_witness(monkeypatch):
    quorum = read_quorum(monkeypatch, OLD)
    first, second = (voter for voter in quorum.voters.values() if voter.node_id != quorum.leader_id)
    quorum.voters[first.node_id] = replace(first, last_fetch_ms=first.last_fetch_ms - 100_000)
    assert find_seen(quorum, (), 500)[first.node_id] == pytest.approx(399, abs=1)
    quorum.voters[second.node_id] = replace(second, last_fetch_ms=-1)
    assert find_seen(quorum, (), 500) == {}
