"""A stand-in for programs that a test must not run, such as systemctl."""

from __future__ import annotations

import subprocess
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import programs


def answer_programs(monkeypatch: pytest.MonkeyPatch, answer: Callable[..., tuple[int, str, str]]) -> None:
    """Let `answer` return the exit code, output and errors of every program. It gets the command, and the input if there is any."""

    def run(words: tuple[str, ...], **options: Any) -> subprocess.CompletedProcess[bytes]:
        code, out, err = answer(list(words), *([options["input"].decode()] if options["input"] else []))
        return subprocess.CompletedProcess(words, code, out.encode(), err.encode())

    monkeypatch.setattr(programs, "subprocess", SimpleNamespace(run=run, TimeoutExpired=subprocess.TimeoutExpired))
