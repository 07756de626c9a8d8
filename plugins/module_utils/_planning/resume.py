# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The next steps of a run that has not done all of its work."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from .._base.next_step import AGAIN, DIAGNOSE, NO_LIMIT, NextStep, advise_start
from .._model.results import RunResults, find_decision
from .._preflight.answers import find_reports, gather_answers
from .._run.change_report import read_result

REPAIR = NextStep("Fix the problems that are named above, then run again", AGAIN)


def find_stopped(results: RunResults, hosts: Collection[str]) -> list[str]:
    """Return the hosts, in the run or not, where Kafka is stopped and site.yml would start it."""
    left_alone = find_decision(results, "preflight").get("left_alone", {})
    reports = find_reports(gather_answers(results)[0])
    stopped = [host for host in hosts if host in reports and not reports[host]["kafka_active"]]
    return [host for host in stopped if host not in left_alone and not read_result(results[host].started)]


def advise_pause(host: str) -> NextStep:
    """Return the way out if brokers with failed directories keep each other's gates closed. The outage is the operator's choice."""
    text = (
        f"Stop Kafka on {host} (sudo systemctl stop kafka). Repair its failed directories, or take them out of kafka_log_dirs. Another "
        "broker has a failed directory too, so the gate will not open by itself. The partitions that are named above accept no "
        f"acks=all writes until {host} is back. Then start it with kraftops.kafka.site"
    )
    return NextStep(text, "site", limit=NO_LIMIT, instead=True)


def advise_turn(results: RunResults, cluster: Collection[str]) -> list[NextStep]:
    """Return the steps that resume a rolling restart after a failed turn. `cluster` are the hosts of that cluster."""
    own_steps = []
    for host in cluster:
        if host in results:
            own_steps += results[host].drained.get("next_steps", [])
            own_steps += results[host].starts.get("next_steps", [])
    if own_steps:
        return [NextStep(**step) for step in own_steps]
    if lacking := [host for host in cluster if host in results and results[host].start_files.get("problems")]:
        text = "Restore your own files among these, or remove the settings that name them. To restore the files of the collection"
        return [NextStep(text, "site", limit=",".join(lacking)), NextStep("Then resume", AGAIN)]
    stopped = find_stopped(results, cluster)
    waiting = [host for host in cluster if host in results and results[host].gate_before.get("deadlocked")]
    if stopped:
        first = advise_start(stopped)
    elif waiting:
        first = advise_pause(waiting[0])
    else:
        first = DIAGNOSE
    return [first, NextStep("When the cause is gone, resume", AGAIN)]


def advise_rest(silent: Sequence[str], stopped: Sequence[str], failed: bool, requested: bool = False) -> list[NextStep]:
    """Return the steps for the work that a run left undone. After a `requested` restart, the same command would restart all nodes again."""
    steps = [advise_start(stopped)] if stopped else []
    if silent:
        limit = ",".join(silent) if requested else ""
        steps.append(NextStep(f"Make {', '.join(silent)} reachable, then run again", AGAIN, limit=limit))
    return [*steps, REPAIR] if failed else steps
