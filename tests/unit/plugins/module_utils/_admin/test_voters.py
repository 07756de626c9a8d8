"""The request that kafka-python lacks, byte by byte as Kafka's schema has it."""

from __future__ import annotations

import uuid
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import voters
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import (
    BehindError,
    ClusterView,
    QuorumView,
    Registration,
    Replica,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint


@pytest.mark.parametrize("written", [str(uuid.UUID(int=7)), "AAAAAAAAAAAAAAAAAAAABw"])
def test_the_endpoints_of_a_controller(written: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Asked again while the previous change is not committed."""
    sent: list[Any] = []

    def ask(_node: Any, request: Any) -> Any:
        sent.append(request)
        return SimpleNamespace(error_code=0 if len(sent) > 1 else voters.UNCOMMITTED)

    monkeypatch.setattr(voters.VoterNode, "__init__", lambda _self: None)
    monkeypatch.setattr(voters.VoterNode, "_ask", ask)
    quorum = QuorumView(1, 5, 100, {2: Replica(2, written, 0, 0, 0)}, {})
    voters.VoterNode().record_listeners("abc", quorum, 2, {"CONTROLLER": ("c2", 9093)})  # type: ignore[call-arg]
    assert len(sent) == 2
    body = sent[0].encode(version=0, header=False)
    assert body == (
        b"\x04abc"
        + (5).to_bytes(4, "big")
        + (2).to_bytes(4, "big")
        + uuid.UUID(int=7).bytes
        + b"\x02\x0bCONTROLLER\x03c2"
        + (9093).to_bytes(2, "big")
        + b"\x00"  # tagged fields of the listener
        + b"\x00\x00\x00\x01\x00"  # versions 0 to 1 of the feature, and its tagged fields
        + b"\x00"
    )


@pytest.mark.parametrize("written", ["ad353e65-2ada-43ed-80af-959d11931bc4", "rTU-ZSraQ-2Ar5WdEZMbxA"])
def test_a_directory_id_is_written_as_kafka_prints_it(written: str) -> None:
    assert voters.format_directory(written) == "rTU-ZSraQ-2Ar5WdEZMbxA"


@pytest.mark.parametrize("leader", [11, -1])
def test_the_active_controller_is_found_outside_of_the_inventory(leader, monkeypatch):
    """A combined node leads until its turn, although it has left kafka_controllers."""
    asked, former = [], Endpoint("b1", 9093)

    def describe(node):
        asked.append(node.endpoint.host)
        if node.endpoint != former:
            raise BehindError("not the leader")

    view = ClusterView("abc", leader, {11: Registration(11, former, None)})
    monkeypatch.setattr(voters.VoterNode, "__init__", lambda node, endpoint: setattr(node, "endpoint", endpoint))
    monkeypatch.setattr(voters.VoterNode, "close", lambda _node: None)
    monkeypatch.setattr(voters.VoterNode, "cluster", lambda _node, _kind: view)
    monkeypatch.setattr(voters.VoterNode, "quorum", describe)
    controllers = [Endpoint("c1", 9093), Endpoint("c2", 9093)]
    if leader < 0:
        with pytest.raises(BehindError, match="no active controller"):
            voters.find_active(controllers)
    else:
        assert (voters.find_active(controllers).endpoint, asked) == (former, ["c1", "c2", "b1"])
