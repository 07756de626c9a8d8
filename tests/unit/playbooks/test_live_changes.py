"""roles/kafka_plan/tasks/apply.yml: in which order things are stored and noted. Check mode, on this machine."""

from __future__ import annotations

import json
import socket
import sys
from dataclasses import fields
from pathlib import Path
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Cluster

KEY = "log.retention.ms"
OPERATION = {"scope": "cluster", "id": None, "key": KEY, "operation": "set", "value": "1"}
CLUSTER: dict[str, Any] = {**dict.fromkeys(field.name for field in fields(Cluster)), "name": "orders"}
CLUSTER.update(controllers=[], brokers=[], nodes=[])
PLAY = """
- hosts: broker-1
  gather_facts: false
  tasks:
    - name: Live changes
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_plan
        tasks_from: apply.yml
"""


def test_what_is_about_to_be_set_is_noted_before_it_is_set(validate: Any, tmp_path: Path) -> None:
    """Nobody answers, so the change fails."""
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        play, inventory = tmp_path / "live.yml", tmp_path / "hosts.yml"
        play.write_text(PLAY)
        host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        inventory.write_text(json.dumps({"all": {"hosts": {"broker-1": host}}}))
        facts = {
            "__kafka_model": {"clusters": {"orders": CLUSTER}, "nodes": {}, "monitoring": [], "monitoring_nodes": {}},
            "__kafka_cluster": CLUSTER,
            "__kafka_node": {"roles": ["broker"]},
            "__kafka_cluster_nodes": [{"name": "broker-1", "node_id": 11, "broker": address}],
            "__kafka_observer": "broker-1",
            "__kafka_running": True,
            "__kafka_secret_names": [],
            "__kafka_plan": {
                "claimed": {"broker-1": [KEY]},
                "clusters": {"orders": {"phases": [{"operations": [OPERATION]}]}},
                "dynamic_keys": {"broker-1": [KEY]},
                "staged": {},
            },
        }
        outcome = validate(inventory, "--check", "--diff", "--extra-vars", json.dumps(facts), playbook=str(play))
    assert outcome.code == 2
    noted, _failed, after = outcome.output.partition("no broker answered")
    assert after, outcome.output
    assert f"+{KEY}" in noted
    assert "Apply | Note what is ours now" not in outcome.output
