"""The note by which an interrupted restart continues."""

from __future__ import annotations

import os
import time

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import restart_requests
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_restart_request


@pytest.fixture
def note(tmp_path, monkeypatch, run_module):
    """Run the module on a host whose Kafka has the invocation id in the environment."""
    for module in (restart_requests, kafka_restart_request):
        monkeypatch.setattr(module, "FILE", str(tmp_path / "state/requests.json"))
    (tmp_path / "systemctl").write_text("#!/bin/sh\necho InvocationID=$INVOCATION\n")
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setenv("INVOCATION", "first")
    return lambda check=False, **options: run_module(kafka_restart_request.main, options, check=check)["changed"]


def served(invocation, days=0, named=False):
    requests = restart_requests.read_requests(time.time() + days * 86400)
    return sorted(restart_requests.find_served(requests, restart_requests.read_marks(invocation), named))


def test_a_restart_serves_the_request_for_one_but_not_for_a_reboot(note, monkeypatch):
    assert note(check=True, kind="restart")
    assert served("second") == []
    assert note(kind="restart")
    assert note(kind="reboot")
    assert (served("first"), served("second"), served("second", days=8)) == ([], ["restart"], [])
    monkeypatch.setenv("INVOCATION", "second")
    assert not note(kind="restart")
    assert served("second") == ["restart"]
    assert note(kind="restart", state="absent")
    assert served("second") == []


@pytest.mark.parametrize("text", ["{", "[]", '{"restart": 1}', '{"restart": {"mark": "x"}}'])
def test_a_damaged_note_skips_no_node(note, tmp_path, text):
    note(kind="restart")
    (tmp_path / "state/requests.json").write_text(text)
    assert served("second") == []


def test_a_run_that_names_the_host_asks_anew_and_can_be_resumed_itself(note, monkeypatch):
    note(kind="restart")
    monkeypatch.setenv("INVOCATION", "second")
    assert (served("second"), served("second", named=True)) == (["restart"], [])
    assert note(kind="restart", named=True)
    assert (served("second", named=True), served("third", named=True), served("third")) == (
        [],
        ["restart"],
        ["restart"],
    )
    monkeypatch.setenv("INVOCATION", "third")
    assert not note(kind="restart", named=True)


def test_a_note_of_format_3_is_continued(note, tmp_path):
    note(kind="restart")
    (tmp_path / "state/requests.json").write_text(f'{{"restart": {{"mark": "first", "since": {time.time()}}}}}')
    assert (served("first"), served("second"), note(kind="restart")) == ([], ["restart"], False)
