"""The reload of a real Prometheus that asks for a login, or is served under a path prefix."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._steps import prometheus_reload as _steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import prometheus_reload
from tests.unit.plugins.staged import serve

PASSWORD, BCRYPT = "Zq8vN2xLr7Tk", "$2b$04$xzXN5OXbnviaLbOlKflCR.BgBtBBxtj1WY6CfcQ95fngNIwkYuzx6"
LOGIN = "prometheus_existing_user and prometheus_existing_password."


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("prometheus")
    (folder / "prometheus.yml").write_text("global: {}\n")
    (folder / "web.yml").write_text(json.dumps({"basic_auth_users": {"ops": BCRYPT}}))
    options = (f"--web.config.file={folder}/web.yml", "--web.enable-lifecycle", "--web.route-prefix=/metrics-of-ops")
    with serve("prometheus", folder / "prometheus.yml", *options) as address:
        yield address


@pytest.fixture
def reload(run_module: Any, url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.setattr(_steps, "RECORDS", str(tmp_path / "reloaded"))
    return lambda check=False, **more: run_module(prometheus_reload.main, {"url": url, "paths": [], **more}, check)


@pytest.mark.parametrize("check", [False, True])
def test_a_missing_or_wrong_login_is_named(reload: Any, url: str, check: bool) -> None:
    said = f"{url}/metrics returns status 401: Prometheus"
    assert reload(check)["msg"] == f"{said} asks for a login. Set {LOGIN}"
    wrong = reload(check, user="ops", password=PASSWORD[::-1])
    assert wrong["msg"] == f"{said} rejects the login of ops. Correct {LOGIN}"
    assert PASSWORD[::-1] not in json.dumps(wrong)


def test_the_login_and_the_path_lead_out(reload: Any) -> None:
    login = {"user": "ops", "password": PASSWORD}
    assert (
        "status 404. If Prometheus is served under a path prefix, set prometheus_external_url" in reload(**login)["msg"]
    )
    assert [reload(**login, path_prefix="/metrics-of-ops/")["changed"] for _run in range(2)] == [True, False]
