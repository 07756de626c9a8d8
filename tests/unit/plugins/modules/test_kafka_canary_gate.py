"""The tasks tell a verdict from a canary that cannot run by `failing`."""

from __future__ import annotations

import json
import socket

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._canary import settings
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_canary_gate


@pytest.fixture
def gate(run_module, tmp_path, monkeypatch):
    monkeypatch.setattr(settings, "SETTINGS_FILE", f"{tmp_path}/{{}}.json")
    monkeypatch.setattr(settings, "PASSWORD_FILE", f"{tmp_path}/{{}}.env")
    monkeypatch.setattr(kafka_canary_gate, "SECONDS", 0)

    def run(**more):
        with socket.socket() as deaf:
            deaf.bind(("127.0.0.1", 0))
            broker = {"node_id": 11, "name": "broker-1", "address": f"127.0.0.1:{deaf.getsockname()[1]}"}
            (tmp_path / "orders.json").write_text(json.dumps({"cluster": "orders", "brokers": [broker], **more}))
            return run_module(kafka_canary_gate.main, {"cluster": "orders", "node_id": 11, "gate": "back"})

    return run


def test_a_broker_that_refuses_clients_is_a_verdict(gate):
    result = gate()
    assert (result["failed"], result["failing"]) == (True, [11])


def test_a_missing_file_is_no_verdict(gate, tmp_path):
    result = gate(trust=f"{tmp_path}/gone.pem")
    assert (result["failed"], "failing" in result) == (True, False)
    assert "TLS files" in result["msg"]
    assert "kafka_roll_canary" not in result["msg"]
