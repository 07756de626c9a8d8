"""The password is set only when the login with it is refused, and is never an argument of a process."""

from __future__ import annotations

import base64
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._steps.compare import KINDS
from ansible_collections.kraftops.kafka.plugins.modules.internal import grafana_password
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.programs import answer_programs

WANTED = "correct horse"


class Grafana:
    """Lets in whoever knows the password."""

    def __init__(self, password: str, error: str = "", user: str = "admin") -> None:
        self.password, self.error, self.user, self.calls = password, error, user, 0

    def __call__(self, request: Any) -> tuple[int, str]:
        token = base64.b64encode(f"{self.user}:{self.password}".encode()).decode()
        assert request.path == "/api/user"
        return (200, "{}") if request.headers["Authorization"] == f"Basic {token}" else (401, "{}")

    def run_command(self, command: list[str], data: str) -> tuple[int, str, str]:
        assert WANTED not in " ".join(command)
        assert command[:5] == ["runuser", "-u", "grafana", "--", "/opt/grafana/bin/grafana"]
        assert command[-1] == "--password-from-stdin"
        self.calls += 1
        if self.error:
            return 1, self.error, ""
        self.password = data
        return 0, "", ""


@pytest.fixture
def arguments(web: Any, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    Clock(monkeypatch)
    monkeypatch.setitem(grafana_password.ARGUMENTS["timeout"], "default", 1)
    return {
        "url": web.url,
        "password": WANTED,
        "home": "/opt/grafana",
        "config": "/etc/grafana/grafana.ini",
    }


@pytest.mark.parametrize(
    ("before", "check", "changed", "calls"),
    [(WANTED, False, False, 0), ("old", False, True, 1), ("old", True, True, 0)],
)
def test_password(
    run_module: Any, monkeypatch: Any, web: Any, arguments: Any, before: str, check: bool, changed: bool, calls: int
) -> None:
    web.answer = grafana = Grafana(before)
    answer_programs(monkeypatch, grafana.run_command)
    result = run_module(grafana_password.main, arguments, check=check)
    assert (result["changed"], grafana.calls) == (changed, calls)
    assert WANTED not in str(result)


# As Grafana prints it: its log, and at the end the reason in colours.
REFUSED = """\
INFO [12-01|15:02:11] Starting Grafana                         logger=settings version=13.2.3 commit=6193dc0
INFO [12-01|15:02:11] Config loaded from                       logger=settings file=/etc/grafana/grafana.ini

\x1b[31mError\x1b[0m: \x1b[31m✗\x1b[0m new password is too short

"""


@pytest.mark.parametrize(
    ("error", "reason"), [(REFUSED, "new password is too short"), (f"cannot set {WANTED}", "cannot set ********")]
)
def test_grafana_refuses(run_module: Any, monkeypatch: Any, web: Any, arguments: Any, error: str, reason: str) -> None:
    web.answer = grafana = Grafana("old", error=error)
    answer_programs(monkeypatch, grafana.run_command)
    result = run_module(grafana_password.main, arguments)
    assert result["msg"] == f"Grafana rejected the administrator's password: {reason}"


def test_another_name_of_the_administrator(run_module: Any, monkeypatch: Any, web: Any, arguments: Any) -> None:
    web.answer = grafana = Grafana(WANTED, user="root")
    answer_programs(monkeypatch, grafana.run_command)
    assert run_module(grafana_password.main, {**arguments, "user": "root"})["changed"] is False
    result = run_module(grafana_password.main, {**arguments, "user": "other"})
    assert result["msg"] == (
        f"Grafana at {web.url} still refuses the new password of the user other (status 401). Grafana sets the administrator's name "
        "when it creates its database, and keeps it."
    )


def test_another_answer_is_no_wrong_password(run_module: Any, web: Any, arguments: Any) -> None:
    web.answer = lambda _request: (503, "starting")
    message = f"Cannot check the password of Grafana at {web.url}: status 503."
    assert run_module(grafana_password.main, arguments)["msg"] == message


def test_nobody_answers_in_check_mode(run_module: Any, arguments: Any) -> None:
    result = run_module(grafana_password.main, {**arguments, "url": "http://127.0.0.1:1"}, check=True)
    assert (result["changed"], result["login"]) == (True, "nothing answers")


def test_without_a_login_each_password_is_set_once(
    run_module: Any, monkeypatch: Any, web: Any, arguments: Any, tmp_path: Path
) -> None:
    asked: list[Any] = []
    web.answer = lambda request: asked.append(request) or (401, "{}")
    grafana, record = Grafana("old"), tmp_path / "applied"
    answer_programs(monkeypatch, grafana.run_command)

    def run(password: str, check: bool = False) -> tuple[bool, int]:
        result = run_module(
            grafana_password.main, {**arguments, "password": password, "record": str(record)}, check=check
        )
        assert not KINDS["grafana_password"].halts(result)
        return result["changed"], grafana.calls

    assert [run(WANTED, check=True), run(WANTED), run(WANTED), run("next")] == [
        (True, 0),
        (True, 1),
        (False, 1),
        (True, 2),
    ]
    assert (grafana.password, asked, record.stat().st_mode & 0o777) == ("next", [], 0o600)


def test_a_rejected_password_is_not_recorded(run_module: Any, monkeypatch: Any, arguments: Any, tmp_path: Path) -> None:
    answer_programs(monkeypatch, Grafana("old", error=REFUSED).run_command)
    assert run_module(grafana_password.main, {**arguments, "record": str(tmp_path / "applied")})["failed"]
    assert not (tmp_path / "applied").exists()
