"""Real programs: what they are given, and how their failures are reported."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.programs import ProgramError, run_program
from tests.unit.plugins.clock import HANG


def test_a_program_gets_its_words_unchanged_its_input_and_an_english_locale(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LC_ALL", "de_DE.UTF-8")
    script = r'echo "$0" $LC_ALL $(umask) $(cat); printf "\377" >&2; exit 3'
    assert run_program("sh", "-c", script, "~/$HOME", data="é", umask=0o27) == (3, "~/$HOME C.UTF-8 0027 é\n", "\ufffd")


def test_a_checked_failure_names_the_command_but_not_the_input() -> None:
    with pytest.raises(ProgramError, match=r"^sh -c 'echo no; exit 1': no$"):
        run_program("sh", "-c", "echo no; exit 1", check=True, data="secret")


def test_a_program_that_hangs_is_ended() -> None:
    with pytest.raises(TimeoutError, match=r"^sleep did not answer within 0.05 s$"):
        run_program("sleep", str(HANG), timeout=0.05)  # meant to expire
