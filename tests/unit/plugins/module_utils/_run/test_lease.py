"""A lock is kept while the run lives, and given back however it ends: real processes."""

from __future__ import annotations

import fcntl
import multiprocessing
import os
import signal
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._run import lease as _lease
from ansible_collections.kraftops.kafka.plugins.module_utils._run.owner import is_gone, read_start
from tests.unit.plugins.clock import wait_until


def wait_for_end(folder: Path) -> None:
    """Wait until the process that keeps the lock has ended: it holds this file as long as it lives."""

    def is_free() -> bool:
        with (folder / "lease").open() as stream, suppress(BlockingIOError):
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return True
        return False

    wait_until(is_free)


def _note(path: Path, word: str) -> bool:
    with path.open("a") as stream:
        stream.write(f"{word}\n")
    return word != "lost"


def _run(folder: Path, word: str) -> None:
    """What stands for ansible-playbook: a worker of it takes the lock and ends, and the run goes on."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # a shell's background job ignores it
    owner = {"pid": os.getpid(), "start": read_start(os.getpid())}
    note = partial(_note, folder / "told")

    def renew() -> bool:
        # A process that has lost the lock ends, and a slow worker's second attempt would start another.
        wait_until(lambda: "begun False" in told(folder))
        return note(word)

    def work() -> None:
        for _time in range(2):  # as at each turn: one process is enough
            begun = _lease.keep_lock(str(folder / "lease"), partial(is_gone, owner), renew, partial(note, "back"))
            note(f"begun {begun}")

    worker = multiprocessing.get_context("fork").Process(target=work)
    worker.start()
    worker.join()
    signal.pause()


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that starts a run which keeps a lock."""
    monkeypatch.setattr(_lease, "RENEW_SECONDS", 0.1)
    monkeypatch.setattr(_lease, "LOOK_SECONDS", 0.02)
    processes = []

    def start(word: str = "renewed") -> Any:
        process = multiprocessing.get_context("fork").Process(target=_run, args=(tmp_path, word))
        process.start()
        processes.append(process)
        wait_until(lambda: "begun False" in told(tmp_path))
        return process

    yield start
    for process in processes:
        process.kill()
        process.join()


def told(folder: Path) -> list[str]:
    path = folder / "told"
    return path.read_text().splitlines() if path.exists() else []


@pytest.mark.parametrize("end", [signal.SIGKILL, signal.SIGTERM, signal.SIGINT])
def test_it_is_renewed_while_the_run_lives_and_given_back_once_when_it_ends(run: Any, tmp_path: Path, end: int) -> None:
    process = run()
    wait_until(lambda: told(tmp_path).count("renewed") >= 3)
    assert "back" not in told(tmp_path)
    os.kill(process.pid, end)
    wait_until(lambda: "back" in told(tmp_path))
    assert [word for word in told(tmp_path) if word.startswith("begun")] == ["begun True", "begun False"]
    wait_for_end(tmp_path)
    assert told(tmp_path)[-1] == "back"
    assert told(tmp_path).count("back") == 1


def test_a_run_that_gives_it_back_itself_lets_go(run: Any, tmp_path: Path) -> None:
    process = run()
    _lease.let_go(str(tmp_path / "lease"))
    wait_for_end(tmp_path)
    before = told(tmp_path)
    process.kill()
    process.join()
    assert told(tmp_path) == before
    assert "back" not in before


def test_after_it_was_let_go_it_can_be_kept_again(run: Any, tmp_path: Path) -> None:
    run()
    _lease.let_go(str(tmp_path / "lease"))
    (tmp_path / "told").unlink()
    run("renewed again")
    wait_until(lambda: "renewed again" in told(tmp_path))
    assert [word for word in told(tmp_path) if word.startswith("begun")] == ["begun True", "begun False"]


def test_a_lock_that_is_lost_is_not_renewed_any_more(run: Any, tmp_path: Path) -> None:
    run("lost")
    wait_until(lambda: "lost" in told(tmp_path))
    wait_for_end(tmp_path)
    assert told(tmp_path).count("lost") == 1


def test_to_let_go_of_nothing_does_nothing(tmp_path: Path) -> None:
    _lease.let_go(str(tmp_path / "lease"))
    assert list(tmp_path.iterdir()) == []


def test_where_the_system_has_no_proc_a_process_is_found_by_its_number(monkeypatch: pytest.MonkeyPatch) -> None:
    process = multiprocessing.get_context("fork").Process(target=signal.pause)
    process.start()
    owner = {"pid": process.pid, "start": ""}
    assert is_gone(owner) is False
    process.kill()
    process.join()
    assert is_gone(owner) is True
