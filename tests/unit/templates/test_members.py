"""kafka_exporter reports 0 members for a group of the new protocol (KIP-848). While it commits, the table must not say so."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path

from tests.unit.plugins.staged import staged

BOARD = Path(__file__).resolve().parents[3] / "templates/dashboards/kafka-consumers.json"
# Members, and messages consumed per second.
GROUPS = {"classic": (2, 5), "modern": (0, 5), "stopped": (0, 0)}
METRICS = ("kafka_consumergroup_members", "kafka:group_topic:messages_consumed:rate5m:seen")


def test_members(tmp_path: Path) -> None:
    queries = map(json.loads, re.findall(r'"expr": (".*")', BOARD.read_text(encoding="utf-8")))
    [query] = [query for query in queries if METRICS[0] in query and "consumer_id" in query]
    series = [
        {"series": f'{metric}{{cluster="a", consumergroup="{group}"}}', "values": str(value)}
        for group, values in GROUPS.items()
        for metric, value in zip(METRICS, values)
    ]
    samples = [
        {"labels": f'{{consumergroup="{group}"}}', "value": GROUPS[group][0]} for group in ("classic", "stopped")
    ]
    asked = {"expr": query.replace("$cluster", "a").replace("$group", ".+"), "exp_samples": samples}
    (tmp_path / "test.yml").write_text(json.dumps({"tests": [{"input_series": series, "promql_expr_test": [asked]}]}))
    command = [staged("prometheus", "promtool"), "test", "rules", "test.yml"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
