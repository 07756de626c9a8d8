"""The requests that kafka-python lacks, byte by byte as Kafka's schemas have them."""

from __future__ import annotations

import gc
import uuid
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.messages import MESSAGES, message_classes

DIRECTORY = uuid.UUID(int=7)
END = b"\x00"  # no tagged fields
REQUESTS: list[tuple[str, dict[str, Any], bytes]] = [
    (
        "BrokerHeartbeat",
        {
            "broker_id": 14,
            "broker_epoch": 9,
            "current_metadata_offset": -1,
            "want_fence": False,
            "want_shut_down": False,
        },
        (14).to_bytes(4, "big") + (9).to_bytes(8, "big") + b"\xff" * 8 + bytes(2) + END,
    ),
    ("UnregisterBroker", {"broker_id": 14}, (14).to_bytes(4, "big") + END),
    ("UnregisterController", {"controller_id": 4}, (4).to_bytes(4, "big") + END),
    (
        "AddRaftVoter",
        {
            "cluster_id": "abc",
            "timeout_ms": 1000,
            "voter_id": 4,
            "voter_directory_id": DIRECTORY,
            "listeners": [("CONTROLLER", "c4", 9093)],
        },
        b"\x04abc"
        + (1000).to_bytes(4, "big")
        + (4).to_bytes(4, "big")
        + DIRECTORY.bytes
        + b"\x02\x0bCONTROLLER\x03c4"
        + (9093).to_bytes(2, "big")
        + END
        + END,
    ),
    (
        "RemoveRaftVoter",
        {"cluster_id": "abc", "voter_id": 4, "voter_directory_id": DIRECTORY},
        b"\x04abc" + (4).to_bytes(4, "big") + DIRECTORY.bytes + END,
    ),
]


@pytest.mark.parametrize(("name", "fields", "expected"), REQUESTS)
def test_requests(name: str, fields: dict[str, Any], expected: bytes) -> None:
    assert message_classes(name)[0](**fields).encode(version=0, header=False) == expected


@pytest.mark.parametrize("name", [name for name, message in MESSAGES.items() if "ErrorCode" in message[2]])
def test_the_response_can_be_read(name: str) -> None:
    """kafka-python finds the class by the key of the request, and would wait forever without it."""
    from kafka.protocol.api_header import ResponseClassRegistry

    key, _request, fields = MESSAGES[name]
    assert message_classes(name)
    gc.collect()
    response = ResponseClassRegistry.get_response_class(SimpleNamespace(request_api_key=key, request_api_version=0))
    message = b"\x05NONE" if "ErrorMessage" in fields else bytes(list(fields.values()).count("bool"))
    assert response.decode(bytes(4) + (7).to_bytes(2, "big") + message + END).error_code == 7
