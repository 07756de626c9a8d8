"""Temporary levels end on the host, whatever was declared meanwhile, and come back when they were dropped."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._host.node_file import HostNode
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import temporary_end as _temporary_end
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.temporary import (
    Temporary,
    read_state,
    write_state,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.temporary_end import (
    Update,
    build_timer_command,
    refresh_temporary_levels,
)
from tests.unit.plugins.running_loggers import Loggers

NODE = HostNode("b-11", 11, "orders", "b-11:9092", "")
NOW, START = 1000.0, "this"
DECLARED = {"root": "INFO", "kafka": "INFO", "kafka.request.logger": "WARN"}
ENDED, COUNTS = Temporary("DEBUG", NOW - 1, START), Temporary("DEBUG", NOW + 60, START)


class Host:
    """The state file, and the node as the command reaches it."""

    def __init__(self, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.path = path
        self.node = Loggers({})
        monkeypatch.setattr(_temporary_end, "LoggersNode", self.reached)

    def reached(self, endpoint: Endpoint) -> Loggers:
        assert endpoint == NODE.endpoint
        return self.node

    def refresh(self, own: dict[str, Optional[str]], entries: dict[str, Temporary], **options: Any) -> Update:
        """Run once on a node whose loggers have these own levels."""
        live: dict[str, Optional[str]] = {**DECLARED, "kafka.server": None, "kafka.network": None, **own}
        self.node = Loggers(live, options.pop("stubborn", ()), options.pop("dropped", ()))
        write_state(entries, str(self.path))
        return refresh_temporary_levels(
            NODE, options.get("declared", DECLARED), options.get("start", START), NOW, str(self.path)
        )


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    return Host(tmp_path / "state" / "log_levels.json", monkeypatch)


@pytest.mark.parametrize(
    ("until", "seconds"), [(1030.0, "31s"), (1030.4, "32s"), (1000.0, "1s"), (900.0, "1s"), (1000.01, "2s")]
)
def test_timer(until: float, seconds: str) -> None:
    """It must not come before the end, and one for the past comes at once."""
    assert build_timer_command(until, NOW) == [
        "systemd-run",
        "--quiet",
        "--unit=kafka-log-levels@1000-000000.service",
        f"--on-active={seconds}",
        "--timer-property=AccuracySec=1s",
    ]


def test_each_timer_has_a_name_of_its_own() -> None:
    assert build_timer_command(1030, 1000.25)[2] != build_timer_command(1030, 1000.250001)[2]


def test_a_logger_without_a_declared_level_inherits_again(host: Host) -> None:
    assert host.refresh({"kafka.server": "DEBUG"}, {"kafka.server": ENDED}) == Update(["kafka.server: DEBUG -> INFO"])
    assert host.node.requests == [[("kafka.server", None)]]
    assert not host.path.exists()


def test_a_logger_that_a_reload_drops_between_reading_and_setting_does_not_stop_the_others(host):
    entries = {"a.b.C": ENDED, "kafka.server": ENDED}
    update = host.refresh(dict.fromkeys(entries, "DEBUG"), entries, dropped=["a.b.C"])
    assert update == Update(["kafka.server: DEBUG -> INFO"])
    assert not host.path.exists()


def test_what_is_declared_at_its_end_counts(host: Host) -> None:
    own: dict[str, Optional[str]] = {"kafka.request.logger": "TRACE"}
    update = host.refresh(own, {"kafka.request.logger": ENDED}, declared={**DECLARED, "kafka.request.logger": "ERROR"})
    assert update == Update(["kafka.request.logger: TRACE -> ERROR"])
    assert host.node.own["kafka.request.logger"] == "ERROR"


def test_one_that_ended_gives_way_to_a_parent_that_counts(host: Host) -> None:
    """The parent is temporary too, so nothing is wrong with the child."""
    entries = {"kafka": COUNTS, "kafka.server": ENDED}
    assert host.refresh({"kafka": "DEBUG", "kafka.server": "TRACE"}, entries) == Update(
        ["kafka.server: TRACE -> DEBUG"]
    )
    assert read_state(str(host.path)) == {"kafka": COUNTS}


def test_one_that_counts_is_set_again_after_a_reload(host: Host) -> None:
    assert host.refresh({}, {"kafka.server": COUNTS}) == Update(["kafka.server: INFO -> DEBUG"])
    assert read_state(str(host.path)) == {"kafka.server": COUNTS}


def test_nothing_to_do(host: Host) -> None:
    assert host.refresh({"kafka.server": "DEBUG"}, {"kafka.server": COUNTS}) == Update()
    assert host.node.requests == []


def test_what_was_never_temporary_is_left_alone(host: Host) -> None:
    own: dict[str, Optional[str]] = {"kafka.network": "TRACE", "kafka.server": "DEBUG"}
    host.refresh(own, {"kafka.server": ENDED})
    assert host.node.own["kafka.network"] == "TRACE"


@pytest.mark.parametrize("start", ["another", ""])
def test_a_restart_has_ended_them(host: Host, start: str) -> None:
    """Nobody is asked: not the new process, nor one that is not there."""
    assert host.refresh({"kafka.server": "DEBUG"}, {"kafka.server": COUNTS}, start=start) == Update()
    assert host.node.requests == []
    assert not host.path.exists()


def test_what_does_not_take_is_said_and_remembered(host: Host) -> None:
    update = host.refresh({"kafka.server": "DEBUG"}, {"kafka.server": ENDED}, stubborn=["kafka.server"])
    assert update.wrong == ["kafka.server is DEBUG, not INFO"]
    assert read_state(str(host.path)) == {"kafka.server": ENDED}


def test_a_node_that_does_not_answer_is_remembered(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    def silent(_node: Loggers, _node_id: int) -> dict[str, str]:
        raise AdminError("b-11:9092 did not answer: KafkaTimeoutError")

    monkeypatch.setattr(Loggers, "log_levels", silent)
    with pytest.raises(AdminError, match="did not answer"):
        host.refresh({"kafka.server": "DEBUG"}, {"kafka.server": ENDED})
    assert read_state(str(host.path)) == {"kafka.server": ENDED}


def test_without_a_state_nothing_happens(tmp_path: Path) -> None:
    assert refresh_temporary_levels(NODE, DECLARED, START, NOW, str(tmp_path / "log_levels.json")) == Update()
