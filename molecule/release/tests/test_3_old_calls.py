"""Calls as the first release documented them; old_calls.yml checks their return values."""

from __future__ import annotations

import yaml

from tests.lab.change import SECRET, wait_until_whole, words
from tests.lab.live import ROOT, playbook

ROUTES = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["plugin_routing"]["modules"]


def test_old_calls_work_and_name_their_successors(live, tmp_path):
    wait_until_whole(live)
    done = playbook(
        "molecule/release/old_calls.yml", "-e", f"folder={tmp_path} planted={SECRET} kafka_logs_file={tmp_path}/all.log"
    )
    assert done.code == 0, done.output
    warnings = [route["deprecation"]["warning_text"] for route in ROUTES.values() if "deprecation" in route]
    warnings += [f"Use the playbook kraftops.kafka.{name}." for name in ("balance", "logs", "topics")]
    warnings += ["Use nodes and operations.", "Use kraftops.kafka.cluster_nodes."]
    assert [text for text in warnings if text not in words(done.output)] == []
    assert "from-the-old-entry-point" in live.run("broker-1", "kafka-topics --list")
    assert "broker-3" in (tmp_path / "all.log").read_text()
    assert SECRET not in done.output + live.run("broker-1", "journalctl --quiet --output=cat")
