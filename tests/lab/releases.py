"""Clusters that an earlier release of the collection has set up."""

from __future__ import annotations

import json
import os
import subprocess
import sys

import pytest

from tests.lab.change import Processes, wait_until_whole, words
from tests.lab.live import ROOT, figure, playbook
from tests.lab.traffic import Traffic
from tools.record.releases import FIXTURES, has_release

# The ids of the cluster, the node and its directories, and the authorities that it trusts.
IDENTITY = "grep -v '^#' /var/lib/kafka/*/meta.properties | sort; cat /etc/kafka/tls/trust.pem 2>/dev/null || true"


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


def needs_release(commit):
    """Return the mark of a test that needs a commit of the history."""
    return pytest.mark.skipif(not has_release(commit), reason=f"this clone lacks {commit}: run `git fetch --unshallow`")


def run_release(commit, book, *arguments):
    """Run a playbook of a release on the inventory of the scenario; a failure fails the test."""
    artifacts = f"@{os.environ['KRAFTOPS_ARTIFACTS']}/vars.yml"
    command = [sys.executable, "-m", "tools.record.releases", commit, book, "-e", artifacts, *arguments]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def read_restarts(path, cluster):
    """Return the restarts in the file of a plan."""
    phases = json.loads(path.read_text())["clusters"][cluster]["phases"]
    return [restart for phase in phases for restart in phase["restart"]]


def read_starts(live):
    """Return the state of every service except Kafka, including the lag exporter and the canary."""
    return {key: state for key, state in live.every_process().items() if key[1] != "kafka.service"}


def name_component(unit):
    """Return the name under which a plan lists a unit."""
    name = unit.removesuffix(".service").partition("-")[0]
    return "mtail" if name == "kafka_mtail" else name


def has_exporter_crashed(unit, before, after):
    """A lag exporter may crash after leaders have moved. systemd counts only such restarts, and not those of a run."""
    return name_component(unit) == "kafka_exporter" and int(after["NRestarts"]) > int(before["NRestarts"])


def check_upgrade(live, tmp_path, commit):
    """Run today's site.yml under traffic: nothing is lost, only what the plan names restarts, and a second run changes nothing.

    Return the first run, and the nodes that it has restarted.
    """
    wait_until_whole(live)
    kafka, others, identities = Processes(live), read_starts(live), live.everywhere(IDENTITY, live.nodes)
    plan = playbook("playbooks/plan.yml", "-e", f"kafka_plan_file={tmp_path}/plan.json")
    assert plan.code == 0, plan.output
    planned = read_restarts(tmp_path / "plan.json", "orders")
    assert [restart for restart in planned if not restart["reasons"]] == []

    with Traffic(live) as traffic:
        done = playbook("site.yml", "-e", f"kafka_report_file={tmp_path}/report.json")
    assert done.code == 0, done.output
    traffic.check(f"from {commit} to today")
    traffic.remove()

    assert kafka.restarted(Processes(live)) == {restart["host"]: 1 for restart in planned}, plan.output
    restarted = [
        key
        for key, state in read_starts(live).items()
        if state != others[key] and not has_exporter_crashed(key[1], others[key], state)
    ]
    components = [(host, name_component(unit)) for host, unit in restarted]
    heads = [line.split(": ")[:2] for line in plan.output.splitlines() if line.count(": ") >= 2]
    shown = {(host.strip(), component) for hosts, component in heads for host in hosts.split(",")}
    assert [component for component in components if component not in shown] == [], plan.output
    reports = FIXTURES.glob("*/stored/report/report.json")
    assert set().union(*map(list_keys, reports)) - list_keys(tmp_path / "report.json") == set()
    assert live.everywhere(IDENTITY, live.nodes) == identities
    assert "DEPRECATION" not in words(done.output)
    figure(
        f"from {commit} to today: {done.total('changed')} changes, {len(planned)} restarts of Kafka, of others {restarted}"
    )

    again = playbook("site.yml")
    assert (again.code, again.total("changed")) == (0, 0), again.output
    status = playbook("playbooks/status.yml")
    assert status.code == 0, status.output
    return done, {restart["host"] for restart in planned}
