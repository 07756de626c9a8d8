"""The key is made once, for a database that has none yet, and is never anywhere but in its file."""

from __future__ import annotations

import grp
import os
import pwd
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils import basic

from ansible_collections.kraftops.kafka.plugins.module_utils._steps import grafana_secret_key as step
from ansible_collections.kraftops.kafka.plugins.modules.internal import grafana_secret_key

Run = Callable[..., dict[str, Any]]


@pytest.fixture
def key(tmp_path: Path) -> Path:
    return tmp_path / "etc" / "secret_key"


@pytest.fixture
def make(run_module: Any, key: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Run:
    monkeypatch.setattr(step, "OWNER", pwd.getpwuid(os.getuid()).pw_name)
    monkeypatch.setattr(step, "GROUP", grp.getgrgid(os.getgid()).gr_name)

    def call(check: bool = False, **arguments: Any) -> dict[str, Any]:
        given = {"path": str(key), "database": str(tmp_path / "grafana.db"), **arguments}
        result: dict[str, Any] = run_module(grafana_secret_key.main, given, check=check)
        return result

    return call


def test_made_once(make: Run, key: Path, tmp_path: Path) -> None:
    first = make()
    text = key.read_text()
    assert (first["changed"], first["available"], len(text)) == (True, True, 64)
    assert oct(key.stat().st_mode & 0o777) == "0o640"
    assert text not in str(first)
    (tmp_path / "grafana.db").touch()
    second = make()
    assert (second["changed"], second["available"], key.read_text()) == (False, True, text)


def test_two_hosts_have_two_keys(make: Run, key: Path) -> None:
    make()
    other = key.with_name("other")
    make(path=str(other))
    assert key.read_text() != other.read_text()


def test_permissions_are_corrected(make: Run, key: Path) -> None:
    make()
    key.chmod(0o644)
    assert make(check=True)["changed"] is True
    assert make()["changed"] is True
    assert oct(key.stat().st_mode & 0o777) == "0o640"


def test_check_mode_makes_nothing(make: Run, key: Path) -> None:
    result = make(check=True)
    assert (result["changed"], result["available"], key.parent.exists()) == (True, True, False)


def test_passwords_written_without_a_key_stay_readable(
    make: Run, key: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With a new key Grafana could not read them any more."""
    warnings: list[str] = []
    monkeypatch.setattr(basic.AnsibleModule, "warn", lambda _module, text: warnings.append(text))
    database = tmp_path / "grafana.db"
    database.touch()
    result = make()
    assert (result["changed"], result["available"], key.exists()) == (False, False, False)
    (warning,) = warnings
    assert warning.startswith(f"{database}: passwords in it") and str(key) in warning


def test_no_such_group(make: Run, key: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(step, "GROUP", "no-such-group")
    result = make()
    message = f"{key}: cannot set the group: no group no-such-group. Fix this and run again."
    assert (result["msg"], key.exists()) == (message, False)
