"""Loggers that a version of Kafka cannot have, and names that only a file of log4j knows."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.logger_checks import (
    logger_exists,
    suggest_loggers,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.config import (
    NEW_CLEANER,
    OLD_CLEANER,
    OWN_FILE,
    PREDECLARED,
)

SIX = "controller-1, controller-2, controller-3 and 3 more"
KNOWN = [
    *((name, (4, 3)) for name in (*OWN_FILE, *PREDECLARED, *NEW_CLEANER)),
    *((name, (3, 9)) for name in (*OWN_FILE, *PREDECLARED, *OLD_CLEANER)),
    ("kafka.controller.KafkaController", (3, 9)),
    ("kafka.network.RequestChannel$", (4, 4)),
    ("root", (4, 3)),
]


@pytest.mark.parametrize(("logger", "line"), KNOWN)
def test_exists(logger: str, line: tuple[int, int]) -> None:
    assert logger_exists(logger, line)


@pytest.mark.parametrize(
    ("logger", "line"),
    [("kafka.controler", (4, 3)), ("kafka.controller", (4, 3)), ("kafka.server.ReplicaManger", (4, 3))],
)
def test_does_not_exist(logger: str, line: tuple[int, int]) -> None:
    assert not logger_exists(logger, line)


def test_suggestions() -> None:
    assert suggest_loggers("kafka.controler", (4, 3)) == ["org.apache.kafka.controller"]
    assert suggest_loggers("kafka.server.ReplicaManger", (4, 3))[0] == "kafka.server.ReplicaManager"
    assert suggest_loggers("KAFKA.SERVER", (4, 3))[0] == "kafka.server"


@pytest.mark.parametrize(
    ("name", "right"),
    [
        ("log4j.logger.kafka.request.logger", "kafka.request.logger"),
        ("log4j.rootLogger", "root"),
        ("rootLogger", "root"),
        ("logger.kafka.level", "kafka"),
    ],
)
def test_names_in_files_of_log4j_are_refused(inventory: Any, name: str, right: str) -> None:
    assert inventory.set("all", kafka_log_levels={name: "DEBUG"}).problems() == [
        f"{SIX}: kafka_log_levels[{name}] = DEBUG: a name from a log4j file, not a logger. Use {right}."
    ]


def test_a_level_that_can_have_no_effect_is_warned_of(inventory: Any) -> None:
    levels = {"kafka.controler": "TRACE", "com.example.Plugin": "DEBUG", "org.eclipse.jetty": "INFO"}
    why = "Kafka 4.3.1 has no logger with this name or prefix, so the level has no effect"
    assert inventory.set("all", kafka_log_levels=levels).warnings() == [
        f"{SIX}: kafka_log_levels[com.example.Plugin]: {why}. Keep this entry only if a plug-in has that logger.",
        f"{SIX}: kafka_log_levels[kafka.controler]: {why}. Did you mean org.apache.kafka.controller? "
        "Keep this entry only if a plug-in has that logger.",
    ]
