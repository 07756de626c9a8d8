"""What Grafana says of a data source, in words. The answers are those of Grafana 13.2 (pkg/api/datasources.go, pkg/plugins/errors.go)."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.modules.internal import grafana_data_source_info
from tests.unit.plugins.clock import Clock

UID = "kraftops-prometheus"
SOURCE = {
    "uid": UID,
    "name": "Kafka Prometheus",
    "type": "prometheus",
    "url": "http://127.0.0.1:9090",
    "readOnly": True,
}
WORKS = (200, {"status": "OK", "message": "Successfully queried the Prometheus API."})
REFUSED = 'Post "http://127.0.0.1:9090/api/v1/query": dial tcp 127.0.0.1:9090: connect: connection refused'
NO_ANSWER = (
    400,
    {"status": "ERROR", "message": f"{REFUSED} - There was an error returned querying the Prometheus API."},
)
NO_PLUGIN = (404, {"messageId": "plugin.notRegistered", "message": "Plugin not registered", "statusCode": 404})
DEAD_PLUGIN = (500, {"messageId": "plugin.unavailable", "message": "Plugin unavailable", "statusCode": 500})
NOT_PROVISIONED = (404, {"message": "Data source not found"})
Ask = Callable[..., dict[str, Any]]


class Grafana:
    """Knows one data source. `health` are its answers to health checks in turn; the last one stays."""

    def __init__(self, *health: tuple[int, dict[str, Any]]) -> None:
        self.health, self.password, self.logins = list(health), "secret", 0
        self.source: tuple[int, dict[str, Any]] = (200, SOURCE)

    def __call__(self, request: Any) -> tuple[int, str]:
        token = base64.b64encode(f"root:{self.password}".encode()).decode()
        if request.headers["Authorization"] != f"Basic {token}":
            self.logins += 1
            return 401, '{"message": "Invalid username or password"}'
        if request.path == f"/api/datasources/uid/{UID}":
            status, data = self.source
        else:
            assert request.path == f"/api/datasources/uid/{UID}/health"
            status, data = self.health.pop(0) if len(self.health) > 1 else self.health[0]
        return status, json.dumps(data)


@pytest.fixture
def ask(run_module: Any, web: Any, monkeypatch: pytest.MonkeyPatch) -> Ask:
    Clock(monkeypatch)

    def call(grafana: Grafana, check: bool = False, **arguments: Any) -> dict[str, Any]:
        web.answer = grafana
        given = {"url": web.url, "user": "root", "password": "secret", "uid": UID, "timeout": 0, **arguments}
        result: dict[str, Any] = run_module(grafana_data_source_info.main, given, check=check)
        assert "secret" not in str(result)
        return result

    return call


def test_it_works(ask: Ask) -> None:
    result = ask(Grafana(WORKS))
    assert (result["changed"], result["healthy"], result["msg"]) == (False, True, WORKS[1]["message"])


@pytest.mark.parametrize(
    ("health", "message"),
    [
        (NO_ANSWER, f"Kafka Prometheus at http://127.0.0.1:9090 fails Grafana's test (status 400): {REFUSED}"),
        (
            NO_PLUGIN,
            "Grafana has no working plugin prometheus, which Kafka Prometheus needs (Plugin not registered, status 404). "
            "See `journalctl -u grafana` for the reason.",
        ),
        (
            DEAD_PLUGIN,
            "Grafana has no working plugin prometheus, which Kafka Prometheus needs (Plugin unavailable, status 500). "
            "See `journalctl -u grafana` for the reason.",
        ),
        ((502, {}), "Kafka Prometheus at http://127.0.0.1:9090 fails Grafana's test (status 502): no reason given"),
    ],
)
def test_why_it_does_not(ask: Ask, health: tuple[int, dict[str, Any]], message: str) -> None:
    result = ask(Grafana(health))
    assert (result["healthy"], result["msg"], result.get("failed", False)) == (False, message, False)


def test_not_provisioned(ask: Ask, web: Any) -> None:
    grafana = Grafana(WORKS)
    grafana.source = NOT_PROVISIONED
    expected = (
        f"Grafana at {web.url} has no data source {UID} (status 404). See `journalctl -u grafana` for the reason."
    )
    result = ask(grafana)
    assert (result["healthy"], result["msg"]) == (False, expected)


def test_an_error_of_grafana_is_no_missing_data_source(ask: Ask, web: Any) -> None:
    grafana = Grafana(WORKS)
    grafana.source = (500, {})
    assert ask(grafana)["msg"].startswith(f"Grafana at {web.url} answers with status 500.")


def test_it_waits_until_prometheus_has_started(ask: Ask) -> None:
    grafana = Grafana(NO_ANSWER, NO_ANSWER, WORKS)
    assert ask(grafana, timeout=30)["healthy"] is True


def test_check_mode_does_not_wait(ask: Ask) -> None:
    grafana = Grafana(NO_ANSWER, WORKS)
    assert ask(grafana, check=True, timeout=30)["healthy"] is False


def test_a_refused_login_is_not_repeated(ask: Ask, web: Any) -> None:
    """Grafana blocks a user after five of them."""
    grafana = Grafana(WORKS)
    grafana.password = "other"
    result = ask(grafana, timeout=30)
    assert (result["failed"], grafana.logins) == (True, 1)
    assert result["msg"] == f"Grafana at {web.url} refuses the user root (status 401)."


def test_nothing_answers(ask: Ask) -> None:
    result = ask(Grafana(WORKS), url="http://127.0.0.1:1")
    assert (result["healthy"], result["msg"]) == (False, "Grafana at http://127.0.0.1:1 does not answer.")
