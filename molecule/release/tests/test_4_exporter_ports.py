"""A second cluster without kafka_exporter_port, whose name comes first, does not take the port of the running one."""

from __future__ import annotations

import json
import os

from tests.lab.live import ROOT, playbook

NODE = {
    "kafka_cluster_name": "audit",
    "kafka_node_id": 1,
    "kafka_quorum_sizes": [1],
    "kafka_replication_factor": 1,
    "kafka_min_insync_replicas": 1,
}
PORTS = "ports {{ __kafka_model.clusters | dictsort | map('last') | map(attribute='kafka_exporter_port') | join(' ') }}"


def test_the_running_cluster_keeps_its_port(tmp_path):
    groups = {group: {"hosts": {"audit-1": NODE}} for group in ("kafka_controllers", "kafka_brokers")}
    (tmp_path / "audit.json").write_text(json.dumps({"kafka": {"children": groups}}))
    show = {"hosts": "monitoring", "gather_facts": False, "tasks": [{"ansible.builtin.debug": {"msg": PORTS}}]}
    stage = {"import_playbook": str(ROOT / "playbooks/stages/preflight_monitoring.yml")}
    (tmp_path / "ports.yml").write_text(json.dumps([{"import_playbook": "kraftops.kafka.validate"}, show, stage, show]))
    sources = {"ANSIBLE_INVENTORY": f"{os.environ['ANSIBLE_INVENTORY']},{tmp_path}/audit.json"}
    done = playbook(str(tmp_path / "ports.yml"), "--limit", "broker-1,monitor-1", "--check", env=sources)
    assert done.code == 0, done.output
    assert 0 <= done.output.find("ports 9308 9309") < done.output.find("ports 9309 9308"), done.output
