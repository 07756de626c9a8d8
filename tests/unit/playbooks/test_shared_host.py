"""A whole run with a Kafka node that is also a monitoring host."""

from __future__ import annotations

import json
from dataclasses import replace

from tests.lab.answers import read_recording
from tests.unit.playbooks.conftest import NEWEST


def test_the_comparison_of_the_monitoring_keeps_that_of_kafka(replay, tmp_path):
    (tmp_path / "shared.json").write_text(json.dumps({"monitoring": {"hosts": {"broker-3": {}}}}))
    # The host answers like monitor-1 when it is not asked about Kafka.
    asked = {"host_info": {"log_dir": None}, "component_info": {"components.kafka": None}}
    added = [
        replace(record, hosts=["broker-3"], asked=asked[record.module])
        for record in read_recording(NEWEST)[1]
        if record.module in asked and "monitor-1" in record.hosts
    ]
    options = (f"--inventory={tmp_path}/shared.json", "--limit=broker-3")
    done = replay("playbooks/site.yml", *options, added=added, twins={"broker-3": "monitor-1"})
    assert done.code == 0, done.output
    assert [call.task for call in done.calls if call.module in ("artifact_install", "kafka_storage")] == []
