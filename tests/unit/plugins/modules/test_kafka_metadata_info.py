"""The module kafka_metadata_info: a controller leads only if it says so itself and a majority follows it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, QuorumView
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_metadata_info
from tests.unit.plugins.module_utils.views import quorum

Run = Callable[..., dict[str, Any]]
LATE: dict[int, int | None] = {2: 60_000, 3: 60_000}


class Controller:
    """Stands in for the connection to a controller."""

    answer: QuorumView | None = None

    def __init__(self, _endpoint: Any) -> None:
        """Connect to nothing."""

    def __enter__(self) -> Controller:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def quorum(self) -> QuorumView:
        if self.answer is None:
            raise AdminError("not the leader")
        return self.answer


@pytest.mark.parametrize(("answer", "leader"), [(quorum(), 1), (quorum(late=LATE), -1), (None, -1)])
def test_who_leads(
    run_module: Run, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, answer: QuorumView | None, leader: int
) -> None:
    monkeypatch.setattr(Controller, "answer", answer)
    monkeypatch.setattr(kafka_metadata_info, "AdminNode", Controller)
    result = run_module(kafka_metadata_info.main, {"directory": str(tmp_path), "controller": "c-1:9093"})
    assert (result["leader_id"], result["log"], result["changed"]) == (leader, None, False)


def test_a_broker_is_not_asked(run_module: Run, tmp_path: Path) -> None:
    assert run_module(kafka_metadata_info.main, {"directory": str(tmp_path)})["leader_id"] == -1
