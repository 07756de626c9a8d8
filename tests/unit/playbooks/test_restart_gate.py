"""Tasks of roles/kafka_roll around a restart. The host is this machine."""

from __future__ import annotations

import json
import socket
import sys
from pathlib import Path
from typing import Any

PLAY = """
- hosts: broker-1
  gather_facts: false
  tasks:
    - name: Run a part of a turn
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_roll
        tasks_from: {}.yml
"""


def run_part(validate: Any, folder: Path, part: str, facts: dict[str, Any], *options: str) -> Any:
    """Run one task file of the role for a host."""
    play, inventory = folder / "play.yml", folder / "hosts.yml"
    play.write_text(PLAY.format(part))
    host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    inventory.write_text(json.dumps({"all": {"hosts": {"broker-1": host}}}))
    return validate(inventory, "--extra-vars", json.dumps(facts), *options, playbook=str(play))


def test_a_closed_gate_says_why(validate: Any, tmp_path: Path) -> None:
    """It fails by itself, in one sentence."""
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        facts = {
            "__kafka_node": {"node_id": 11, "app_log_dir": str(tmp_path), "plugins": [], "plugin_dirs": []},
            "__kafka_broker_address": "127.0.0.1:1",
            "__kafka_controller_address": "",
            "__kafka_gate_host": "broker-1",
            "__kafka_cluster_nodes": [
                {"name": "broker-1", "node_id": 11, "broker": "127.0.0.1:1", "controller": "", "available": True},
                {"name": "broker-2", "node_id": 12, "broker": address, "controller": "", "available": False},
            ],
            "kafka_roll_stall_timeout": 0,
        }
        outcome = run_part(validate, tmp_path, "gate", facts)
    assert outcome.code == 2
    assert f"Not restarting broker-1 now (left unchanged): {address} did not answer" in outcome.output
    assert "Gate | Defer a controller" not in outcome.output


def test_a_number_from_the_command_line_is_text(validate: Any, tmp_path: Path) -> None:
    """The silence is as long as it says, and no reason to stop."""
    facts = {
        "__kafka_cluster": {"name": "orders"},
        "__kafka_silencers": ["http://127.0.0.1:1"],
        "__kafka_silence_host": "broker-1",
    }
    outcome = run_part(validate, tmp_path, "silence", facts, "--extra-vars", "kafka_roll_stall_timeout=900")
    assert outcome.code == 0, outcome.output
    assert "no alert is silenced" in outcome.output
