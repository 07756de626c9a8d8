"""What the comparison reads from a real Prometheus and its blocks."""

from __future__ import annotations

import json
import subprocess

import pytest

from ansible_collections.kraftops.kafka.plugins.modules.internal import component_info
from tests.unit.plugins.staged import serve, staged, wait_until


@pytest.fixture
def read(run_module, tmp_path):
    def read(url):
        step = {"prometheus_usage": {"url": url, "data_dir": str(tmp_path / "config.data")}}
        found = run_module(component_info.main, {"components": {"prometheus": [step]}})["components"]["prometheus"]
        assert not found["changed"]
        return found["usage"]

    return read


def test_scraped_and_recorded_series_are_counted_across_a_restart(read, tmp_path):
    config, rules, targets = (tmp_path / name for name in ("config", "rules.json", "targets.json"))
    recorded = [{"record": f"copy:{number}", "expr": "vector(1)"} for number in range(7)]
    rules.write_text(json.dumps({"groups": [{"name": "copies", "rules": recorded}]}))
    two_series = "prometheus_(tsdb_head_series|rule_group_last_evaluation_samples)"
    job = {
        "job_name": "prometheus",
        "file_sd_configs": [{"files": [str(targets)], "refresh_interval": "1s"}],
        "metric_relabel_configs": [{"action": "keep", "source_labels": ["__name__"], "regex": two_series}],
    }
    pace = {"scrape_interval": "1s", "evaluation_interval": "1s"}
    config.write_text(json.dumps({"global": pace, "rule_files": [str(rules)], "scrape_configs": [job]}))
    with serve("prometheus", config) as url:
        assert read(url)["active_series"] == 0
        targets.write_text(json.dumps([{"targets": [url.removeprefix("http://")]}]))
        wait_until(lambda: read(url)["active_series"] == 2 + 7)
    stopped = read(url)
    assert (stopped["active_series"], stopped["stored_bytes"] > 0) == (0, True)
    targets.unlink()
    with serve("prometheus", config) as url:
        assert read(url)["active_series"] == 2 + 7


def test_blocks_are_measured_and_a_burst_of_series_does_not_count(read, tmp_path):
    history = {-5: 700, -3: 9000, -1: 800}
    now = int(tmp_path.stat().st_mtime)
    lines = [
        f'prometheus_tsdb_head_series{{job="prometheus"}} {count} {now + hour * 3600}'
        for hour, count in history.items()
    ]
    (tmp_path / "samples").write_text(
        "\n".join([*lines, f"scrape_samples_post_metric_relabeling 500 {now}", "# EOF\n"])
    )
    command = [staged("prometheus", "promtool"), "tsdb", "create-blocks-from", "openmetrics", "samples", "config.data"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)
    (tmp_path / "config").write_text("global: {}\n")
    with serve("prometheus", tmp_path / "config") as url:
        usage = read(url)
    assert (usage["active_series"], usage["held_series"], usage["block_samples"]) == (500, 700, 4)
    assert 0 < usage["block_bytes"] <= usage["stored_bytes"]
