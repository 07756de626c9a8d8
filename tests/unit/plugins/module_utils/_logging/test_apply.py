"""The live levels of a node are brought to the declared ones, in as few requests as their tree allows."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.configs import RefusedError
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.apply import apply_levels
from tests.unit.plugins.running_loggers import Loggers

OWN: dict[str, str | None] = {
    "root": "INFO",
    "kafka": "INFO",
    "kafka.server": None,
    "kafka.server.KafkaApis": None,
    "kafka.network.RequestChannel$": "WARN",
}
FILE = {"root": "INFO", "kafka": "INFO", "kafka.network.RequestChannel$": "WARN"}


BROUGHT: list[tuple[dict[str, str | None], dict[str, str], int]] = [
    ({}, {}, 0),
    ({}, {"kafka.server": "DEBUG"}, 1),
    ({"kafka.server": "DEBUG"}, {}, 1),
    ({"root": "TRACE", "kafka": "TRACE", "kafka.network.RequestChannel$": None}, {}, 1),
    # the child hides behind its parent as long as both have the same wrong level
    ({"kafka.server": "DEBUG", "kafka.server.KafkaApis": "DEBUG"}, {}, 2),
    ({}, {"root": "WARN", "kafka": "ERROR", "kafka.server.KafkaApis": "TRACE"}, 1),
]


@pytest.mark.parametrize(("live", "declared", "requests"), BROUGHT)
def test_levels_are_brought_to_the_declared_ones(
    live: dict[str, str | None], declared: dict[str, str], requests: int
) -> None:
    node = Loggers({**OWN, **live})
    every = {**FILE, **declared}
    found = apply_levels(node, 11, every)
    assert found == Loggers({**OWN, **dict.fromkeys(OWN), **every}).log_levels(11)
    assert len(node.requests) == requests
    assert apply_levels(node, 11, every) == found
    assert len(node.requests) == requests, "a second time nothing is set"


def test_a_logger_that_does_not_exist_is_not_sent() -> None:
    node = Loggers(dict(OWN))
    assert "a.b.C" not in apply_levels(node, 11, {**FILE, "a.b.C": "DEBUG", "kafka.server": "DEBUG"})
    assert node.requests == [[("kafka.server", "DEBUG")]]


def test_a_node_that_keeps_its_level_is_not_asked_for_ever() -> None:
    node = Loggers(dict(OWN), stubborn=["kafka.server"])
    assert apply_levels(node, 11, {**FILE, "kafka.server": "DEBUG"})["kafka.server"] == "INFO"
    assert len(node.requests) == 5


def test_a_logger_that_a_reload_drops_between_reading_and_setting_does_not_stop_the_others():
    node = Loggers({**OWN, "a.b.C": "TRACE", "kafka.server": "DEBUG"}, dropped=["a.b.C"])
    assert apply_levels(node, 11, FILE) == Loggers(dict(OWN)).log_levels(11)
    assert node.requests == [[("kafka.server", None)]]


def test_a_refusal_of_loggers_that_all_exist_is_raised(monkeypatch):
    node = Loggers(dict(OWN))

    def refuse(*_arguments):
        raise RefusedError(node.endpoint, "Cluster authorization failed.", 31)

    monkeypatch.setattr(node, "set_log_levels", refuse)
    with pytest.raises(RefusedError, match="authorization failed"):
        apply_levels(node, 11, {**FILE, "kafka.server": "DEBUG"})
