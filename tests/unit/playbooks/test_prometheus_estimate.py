"""The plan warns about a Prometheus that lacks space, and does not fail."""

from __future__ import annotations

from tests.lab.answers import Record


def test_the_plan_only_warns(replay):
    usage = {"memory_bytes": 1 << 30, "free_bytes": 1 << 40, "active_series": 400_000}
    found = {"components": {"prometheus": {"usage": usage}}}
    run = replay("playbooks/plan.yml", changes=[Record("component_info", ["monitor-1"], found)])
    assert run.code == 0, run.output
    assert any("prometheus_usage" in str(call.arguments) for call in run.calls)
    for text in ("400,000 series, as it reports", "has 1 GiB of memory", "prometheus_retention_size = 10GB: keeps"):
        assert text in run.said, run.output
