"""What runs print about a cluster with 1,000 topics and 400 users."""

from __future__ import annotations

import re

from tests.lab.live import SHORT, figure, playbook, wait_for
from tests.lab.metrics import Prometheus

MONITOR = "monitor-1"


def test_the_first_site_is_short(live):
    output = live.run(MONITOR, "cat /root/first-site.log")
    # The number of progress lines depends on how busy this machine is.
    progress = output.count(" s so far)\n")
    lines = len(output.splitlines()) - progress
    figure(f"the first site printed {lines} lines, and {progress} progress lines")
    assert "create 400 users" in output, output
    assert "1000 topics created" in " ".join(output.split()), output
    assert lines <= 150, output


def plan(*settings):
    run = playbook("playbooks/plan.yml", "-e", " ".join(settings), env=SHORT)
    assert run.code == 0, run.output
    return " ".join(run.output.split())


def test_the_advice_about_a_small_size_limit_leads_out(live):
    prometheus = Prometheus(live)
    wait_for("the rules", 60, lambda: prometheus.number("count(kafka:group_topic:lag)") >= 3000)
    # One day of metrics also fits on a small disk.
    warned = plan("prometheus_retention_time=1d", "prometheus_retention_size=500MB")
    advice = re.search(r"= 500MB: keeps .*? To keep all metrics, .*?set prometheus_retention_size: (\w+)", warned)
    assert advice, warned
    followed = plan("prometheus_retention_time=1d", f"prometheus_retention_size={advice[1]}")
    assert "To keep all metrics" not in followed
    estimate = re.search(r"Prometheus needs about .*? series, as it reports\)", followed)
    assert estimate, followed
    peak = int(live.run(MONITOR, "grep VmHWM /proc/$(systemctl show -P MainPID prometheus)/status").split()[1])
    held = prometheus.number("prometheus_tsdb_head_series")
    figure(f"{estimate[0]}; it holds {held:.0f} series, and has used up to {peak >> 10} MiB")
