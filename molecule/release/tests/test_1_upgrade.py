"""Today's site.yml on a cluster that the last release has set up."""

from __future__ import annotations

import json

import pytest

from tests.lab.change import Processes, wait_until_whole, words
from tests.lab.live import figure, playbook
from tests.lab.traffic import Traffic
from tools.releases import FIXTURES, RELEASES, has_release

LAST = RELEASES[-1]


def list_keys(path):
    """The keys that programs read in a report."""
    report = json.loads(path.read_text())
    cluster = report["clusters"]["orders"]
    node = next(iter(cluster["nodes"].values()))
    return {
        f"format {report['format']}",
        *report,
        *(f"cluster {key}" for key in cluster),
        *(f"node {key}" for key in node),
    }


@pytest.mark.skipif(not has_release(LAST), reason=f"this clone lacks the release {LAST}: run `git fetch --unshallow`")
def test_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path):
    wait_until_whole(live)
    kafka, others = Processes(live), live.processes()
    plan = playbook("playbooks/plan.yml", "-e", f"kafka_plan_file={tmp_path}/plan.json")
    assert plan.code == 0, plan.output
    phases = json.loads((tmp_path / "plan.json").read_text())["clusters"]["orders"]["phases"]
    planned = [restart for phase in phases for restart in phase["restart"]]
    assert [restart for restart in planned if not restart["reasons"]] == []

    with Traffic(live) as traffic:
        done = playbook("site.yml", "-e", f"kafka_report_file={tmp_path}/report.json")
    assert done.code == 0, done.output
    traffic.check(f"from {LAST} to today")
    traffic.remove()

    assert kafka.restarted(Processes(live)) == {restart["host"]: 1 for restart in planned}, plan.output
    restarted = [key for key, state in live.processes().items() if state != others[key] and key[1] != "kafka.service"]
    components = [(host, unit.removeprefix("kafka_").removesuffix(".service")) for host, unit in restarted]
    heads = [line.split(": ")[:2] for line in plan.output.splitlines() if line.count(": ") >= 2]
    shown = {(host.strip(), component) for hosts, component in heads for host in hosts.split(",")}
    assert [component for component in components if component not in shown] == [], plan.output
    reports = FIXTURES.glob("*/stored/report/report.json")
    assert set().union(*map(list_keys, reports)) - list_keys(tmp_path / "report.json") == set()
    assert "DEPRECATION" not in words(done.output)
    figure(f"from {LAST} to today: {done.total('changed')} changes, restarts of Kafka {planned}, of others {restarted}")

    again = playbook("site.yml")
    assert (again.code, again.total("changed")) == (0, 0), again.output
