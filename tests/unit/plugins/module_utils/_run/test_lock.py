"""The lock of a cluster: one run has it, others hear whose it is."""

from __future__ import annotations

import json
import multiprocessing
import os
import time
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._run import lock as _cluster_lock
from tests.unit.plugins.clock import stop_clocks

MINE: dict[str, Any] = {"run": "a", "who": "anna", "host": "ops-1", "what": "site.yml", "pid": 4711}
THEIRS: dict[str, Any] = {"run": "b", "who": "ben", "host": "ops-2", "what": "rolling_restart.yml", "pid": 12}


@pytest.fixture
def path(tmp_path: Path) -> str:
    """A place for the lock; its folder does not exist yet."""
    return str(tmp_path / "kraftops" / "lock.json")


def store(path: str, ago: float = 0, boot: str = "", since: float = 0) -> None:
    """Change what a lock says of its times."""
    lock = json.loads(Path(path).read_text())
    lock["renewed"]["seconds"] -= ago
    lock["renewed"]["boot"] = boot or lock["renewed"]["boot"]
    lock["since"] = since or lock["since"]
    Path(path).write_text(json.dumps(lock))


def test_there_is_none_at_first(path: str) -> None:
    assert _cluster_lock.read_lock(path) is None
    assert _cluster_lock.give_back("a", path) is False


def test_it_is_taken_once_and_by_the_same_run_again(path: str) -> None:
    free: dict[str, Any] = {"refused": None, "replaced": None}
    assert _cluster_lock.take_lock(MINE, "", path) == free
    assert _cluster_lock.take_lock(MINE, "", path) == free
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert {key: found[key] for key in MINE} == MINE
    assert os.stat(path).st_mode & 0o777 == 0o644
    assert os.listdir(os.path.dirname(path)) == ["lock.json"]


def test_another_run_is_refused_and_hears_whose_it_is(path: str, monkeypatch: pytest.MonkeyPatch) -> None:
    stop_clocks(monkeypatch)
    _cluster_lock.take_lock(MINE, "", path)
    began = time.time() - 754
    store(path, since=began)
    result = _cluster_lock.take_lock(THEIRS, "", path)
    assert result["replaced"] is None
    assert result["refused"] is not None
    assert result["refused"]["run"] == "a"
    since = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(began))
    until = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(result["refused"]["until"]))
    assert result["refused"]["until"] == time.time() + _cluster_lock.LEASE_SECONDS
    assert _cluster_lock.describe_lock(result["refused"]) == (
        f"anna@ops-1 (site.yml, process 4711) since {since}, 12 minutes 34 seconds old, until {until} unless it is renewed"
    )


def test_it_lasts_half_an_hour_at_most() -> None:
    assert 0 < _cluster_lock.LEASE_SECONDS <= 30 * 60


def test_one_that_nobody_renews_expires_and_is_taken_by_whoever_comes(
    path: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    stop_clocks(monkeypatch)
    _cluster_lock.take_lock(MINE, "", path)
    store(path, ago=_cluster_lock.LEASE_SECONDS - 20)
    assert _cluster_lock.take_lock(THEIRS, "", path)["refused"] is not None
    store(path, ago=_cluster_lock.LEASE_SECONDS + 1)
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert found["left_seconds"] == 0
    assert _cluster_lock.describe_lock(found).endswith("0 seconds old, expired because it was not renewed")
    result = _cluster_lock.take_lock(THEIRS, "", path)
    assert (result["refused"], result["replaced"] and result["replaced"]["run"]) == (None, "a")
    assert _cluster_lock.renew_lock("a", path) is False


def test_its_owner_renews_it_and_it_keeps_its_beginning(path: str, monkeypatch: pytest.MonkeyPatch) -> None:
    stop_clocks(monkeypatch)
    _cluster_lock.take_lock(MINE, "", path)
    store(path, ago=_cluster_lock.LEASE_SECONDS - 5, since=1000.0)
    assert _cluster_lock.renew_lock("b", path) is False
    assert _cluster_lock.renew_lock("a", path) is True
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert (found["since"], found["left_seconds"]) == (1000.0, _cluster_lock.LEASE_SECONDS)
    store(path, ago=_cluster_lock.LEASE_SECONDS - 5)
    assert _cluster_lock.take_lock(MINE, "", path) == {"refused": None, "replaced": None}
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert (found["since"], found["left_seconds"]) == (1000.0, _cluster_lock.LEASE_SECONDS)


@pytest.mark.parametrize(("ago", "stands"), [(10, True), (100000, False), (-100000, False)])
def test_after_a_reboot_the_time_of_the_file_counts(path: str, ago: int, stands: bool) -> None:
    """One from the future says that the clock was set back: nobody knows how old it is, and who has it renews it."""
    _cluster_lock.take_lock(MINE, "", path)
    store(path, boot="another")
    os.utime(path, (time.time() - ago, time.time() - ago))
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert bool(found["left_seconds"]) is stands


def test_a_clock_that_is_set_changes_nothing(path: str, monkeypatch: pytest.MonkeyPatch) -> None:
    _cluster_lock.take_lock(MINE, "", path)
    now = time.time()
    monkeypatch.setattr(time, "time", lambda: now + 86400)
    assert _cluster_lock.take_lock(THEIRS, "", path)["refused"] is not None


def test_a_full_disk_leaves_no_file_behind(path: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(*_arguments: Any) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(os, "fsync", full)
    with pytest.raises(OSError, match="No space left"):
        _cluster_lock.take_lock(MINE, "", path)
    assert os.listdir(os.path.dirname(path)) == []


@pytest.mark.parametrize(("replace", "taken"), [("a", True), ("*", True), ("c", False), ("", False)])
def test_it_is_replaced_on_request_only(path: str, replace: str, taken: bool) -> None:
    _cluster_lock.take_lock(MINE, "", path)
    result = _cluster_lock.take_lock(THEIRS, replace, path)
    assert (result["replaced"] is not None, result["refused"] is None) == (taken, taken)
    found = _cluster_lock.read_lock(path)
    assert found is not None
    assert found["run"] == ("b" if taken else "a")


def test_only_its_owner_gives_it_back(path: str) -> None:
    _cluster_lock.take_lock(MINE, "", path)
    assert _cluster_lock.give_back("b", path) is False
    assert _cluster_lock.read_lock(path) is not None
    assert _cluster_lock.give_back("a", path) is True
    assert _cluster_lock.read_lock(path) is None


@pytest.mark.parametrize("text", ['{"run": "a', "", "null", "[1]"])
def test_a_torn_file_is_a_lock_of_nobody_known(path: str, text: str) -> None:
    os.makedirs(os.path.dirname(path))
    Path(path).write_text(text)
    refused = _cluster_lock.take_lock(MINE, "", path)["refused"]
    assert refused is not None
    assert _cluster_lock.describe_lock(refused).startswith("unknown@unknown (unknown) since ")
    assert _cluster_lock.take_lock(MINE, "*", path)["refused"] is None


def _take(path: str, number: int) -> bool:
    return _cluster_lock.take_lock({"run": str(number)}, "", path)["refused"] is None


def test_of_many_at_once_one_gets_it(path: str) -> None:
    with multiprocessing.get_context("spawn").Pool(4) as pool:
        got = pool.starmap(_take, [(path, number) for number in range(16)])
    assert sum(got) == 1
