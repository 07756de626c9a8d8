# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about processes: why they ended, and why those that run do not work."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Optional

from .._base.next_step import NextStep
from .._base.text import count_things
from .._base.units import format_duration, format_size
from .._guard.start_refusals import advise_replacement
from .._host.hold import STOPPED
from .._host.recovery import describe_recovery
from .._preflight.services import check_ports
from .._results.doctor import (
    Unit,
)
from .._results.services import ProcessEnd
from .._run.lock import describe_lock
from .ask_hosts import KAFKA
from .case import Case, Host
from .rule import PLAYBOOK, Finding, Stage, format_step, make_rule
from .rules_hosts import LOST_DISK

JOURNAL = "sudo journalctl -u kafka -n 50"
# Unlike systemctl, site.yml compares a broker's copies with the others first.
START = f"{PLAYBOOK}site"
# A node that does not answer for so long after its start is no longer just starting.
START_SECONDS = 180
# The JVM reports the second as an InternalError if the write that fails is to a mapped index file.
DISK_FULL = re.compile(r"No space left on device|unsafe memory access")


def find_memory_kill(host: Host, unit: Unit, end: ProcessEnd) -> str:
    """Return the proof that the kernel has killed Kafka for lack of memory; empty if there is none."""
    if end["out_of_memory"] or unit["result"] == "oom-kill":
        return "systemd reports the kernel's OOM killer"
    quotes = (
        text for moment, text in host.symptoms.get("kernel", {}).get("messages") or [] if abs(moment - end["time"]) < 30
    )
    return next((text for text in quotes if "Killed process" in text), "")


def explain_end(host: Host) -> Optional[Finding]:
    """Return why Kafka last failed; None if it has not since a person started or stopped it."""
    unit, end, node = host.unit, host.last_end, host.node
    if not unit or not end or not node:
        return None
    evidence = [f"{format_duration(end['seconds'])} ago: {end['how']}, status {end['status']}"]
    if unit["restarts"]:
        evidence.append(f"systemd has restarted it {count_things(unit['restarts'], 'time')}")
    if not host.runs:
        evidence.append(f"it is not running now ({unit['state']})")
    limit = unit["memory_limit"]
    has = (
        f"its unit is limited to {format_size(limit)}"
        if limit
        else f"the host has {format_size(host.report.get('memory_bytes', 0) if host.report else 0)}"
    )
    memory, more = f"the heap is {node.heap}, and {has}", "Give it more memory, or lower kafka_heap"
    if any("OutOfMemoryError" in line for line in end["printed"]):
        advice = "Raise kafka_heap, or find out what fills the heap from heap-dump.hprof in the folder of Kafka's logs"
        return Finding(
            [host.name], "Kafka ran out of heap memory", [*evidence, end["printed"][-1], memory], advice, JOURNAL
        )
    if proof := find_memory_kill(host, unit, end):
        return Finding([host.name], "Kafka was killed for lack of memory", [proof, *evidence, memory], more, JOURNAL)
    if end["status"] == "9/KILL":
        # With cgroup v1, systemd does not learn of the OOM killer, and a container cannot read the kernel's messages.
        if limit and host.symptoms.get("kernel", {}).get("kills"):
            return Finding(
                [host.name], "Kafka was killed, probably for lack of memory", [*evidence, memory], more, JOURNAL
            )
        advice = "Find out who sent SIGKILL: a person, systemd after a slow stop, or the kernel for lack of memory"
        return Finding([host.name], "Kafka was killed", evidence, advice, JOURNAL)
    quotes = [host.symptoms["last_words"]] if host.symptoms.get("last_words") else end["printed"]
    if any(DISK_FULL.search(quote) for quote in quotes):
        advice = "Make room on the disk if it is still full, then start Kafka"
        return Finding(
            [host.name], "Kafka exited, probably because a disk was full", [*quotes, *evidence], advice, START
        )
    return Finding(
        [host.name], "Kafka exited with an error", [*quotes, *evidence], "Fix the cause, then start Kafka", START
    )


def is_back(case: Case, host: Host) -> bool:
    """Return whether a node takes its full part in the cluster."""
    return host.follows and host.node is not None and host.node.node_id not in case.lagging


@make_rule(Stage.HOST, "KafkaNodeDown")
def find_port_taken(case: Case) -> Iterator[Finding]:
    """Find other programs on Kafka's ports."""
    for host, _node in case.nodes:
        services = [service for service in host.services if service.unit == KAFKA]
        for problem in check_ports(host.name, services, host.report) if host.report and not host.answers else ():
            what = f"Kafka cannot open port {problem.value}"
            yield Finding(
                [host.name], what, [f"it {problem.why}"], problem.fix, f"sudo ss -ltnp 'sport = {problem.value}'"
            )


@make_rule(Stage.PROCESS, "KafkaNodeDown")
def find_kafka_failed(case: Case) -> Iterator[Finding]:
    """Find nodes that have failed, and are not back yet."""
    for host, _node in case.nodes:
        finding, end = explain_end(host), host.last_end
        if not finding or not end or host.gave_up:
            continue
        if not is_back(case, host) and (not host.runs or end["seconds"] < case.seconds):
            yield finding


@make_rule(Stage.PROCESS, "KafkaNodeDown")
def find_kafka_stopped(case: Case) -> Iterator[Finding]:
    """Find nodes that were stopped, or never started."""
    for host, node in case.nodes:
        unit = host.unit
        if not unit or host.runs or unit["end"] or (host.manifest and host.manifest.get("removed")):
            continue
        since = f" for {format_duration(unit['seconds'])}" if unit["seconds"] is not None else ""
        evidence = [f"kafka.service is {unit['state']}{since}, result {unit['result']}"]
        if not unit["exists"]:
            yield Finding(
                [host.name], "Kafka is not set up", ["there is no kafka.service"], "Set it up", f"{PLAYBOOK}site"
            )
        elif unit["masked"] or node.maintenance:
            why = "its unit is masked" if unit["masked"] else "kafka_maintenance is set"
            advice = "When the work is done, remove kafka_maintenance or the mask (sudo systemctl unmask --runtime kafka), and start it"
            yield Finding([host.name], "Kafka is stopped for maintenance", [why, *evidence], advice, START)
        elif host.held != STOPPED:
            yield Finding(
                [host.name], "Kafka is stopped", evidence, "Start it, unless someone has stopped it on purpose", START
            )


@make_rule(Stage.PROCESS, "KafkaNodeDown")
def find_kafka_suspended(case: Case) -> Iterator[Finding]:
    """Find processes that a signal or a debugger holds."""
    for host, _node in case.nodes:
        if host.process.get("suspended"):
            evidence = [f"process {host.unit['pid'] if host.unit else None} is in state T, as after SIGSTOP"]
            yield Finding(
                [host.name],
                "Kafka is frozen",
                evidence,
                "Resume the process",
                "sudo systemctl kill --signal=CONT kafka",
            )


@make_rule(Stage.PROCESS, "KafkaBrokerNotRunning")
def find_kafka_recovering(case: Case) -> Iterator[Finding]:
    """Find brokers that check their logs after an unclean stop."""
    for host, _node in case.nodes:
        recovery = host.process.get("recovery")
        if recovery and recovery["recovering"] and not host.follows:
            advice = "Wait. Do not restart it: the recovery would begin again"
            yield Finding(
                [host.name], "Kafka is recovering its logs", [describe_recovery(recovery)], advice, f"{PLAYBOOK}status"
            )


def advise_directories(host: Optional[Host], paths: list[str]) -> NextStep:
    """Return the step for a broker with failed directories. Kafka would not start again with a blank directory."""
    if host is None:
        return NextStep("Add the broker to the inventory, and run the doctor again", "doctor")
    directories = host.report.get("directories", []) if host.report else []
    if any(directory["path"] in paths and not directory["meta"] for directory in directories):
        return advise_replacement(host.name)
    text = f"Repair the disk or its permissions, then restart the broker with this command. {LOST_DISK}"
    return NextStep(text, "rolling_restart", limit=host.name)


@make_rule(Stage.PROCESS, "KafkaOfflineLogDir")
def find_directory_offline(case: Case) -> Iterator[Finding]:
    """Find data directories that a running broker has taken offline."""
    for node_id, paths in case.state.failed_directories.items() if case.state else ():
        hosts = case.name_nodes([node_id])
        errors = case.hosts[hosts[0]].logs.get("errors") if hosts[0] in case.hosts else None
        evidence = ["the broker reports a storage error for it", *(error["text"] for error in (errors or [])[:1])]
        step = advise_directories(case.hosts.get(hosts[0]), paths)
        yield Finding(hosts, f"Kafka has taken {', '.join(paths)} offline", evidence, step.text, format_step(step))


@make_rule(Stage.NODE, "KafkaNodeDown")
def find_kafka_not_answering(case: Case) -> Iterator[Finding]:
    """Find processes that run, and do not answer on their own host."""
    for host, node in case.nodes:
        error, uptime = host.answer.get("error"), host.process.get("uptime")
        if not error or uptime is None or host.has_bad_certificate or host.process.get("suspended"):
            continue
        if host.last_end and uptime < START_SECONDS:
            continue  # waiting would be bad advice for a node that keeps failing
        logged = [item for item in host.logs.get("errors") or [] if item["last"] > host.symptoms["time"] - uptime]
        evidence = [error, f"it has run for {format_duration(uptime)}", *(item["text"] for item in logged[:1])]
        if "certificate" in error:
            yield Finding(
                [host.name],
                "the administrator's certificate does not work",
                [error],
                "Renew it",
                f"{PLAYBOOK}certificates",
            )
        elif uptime < START_SECONDS or not case.quorums:
            advice = "Wait. A broker opens its ports only after it has reached the quorum"
            yield Finding(
                [host.name], "Kafka is starting, or is waiting for the quorum", evidence, advice, f"{PLAYBOOK}doctor"
            )
        else:
            advice = (
                "Look for long pauses in gc.log and a lack of CPU. "
                "If this persists, restart Kafka with kraftops.kafka.rolling_restart --limit"
            )
            yield Finding(
                [host.name],
                "Kafka runs but does not answer",
                evidence,
                advice,
                f"sudo tail {node.app_log_dir}/gc.log; uptime",
            )


@make_rule(Stage.HARMLESS_NOW, "KafkaNodeRestarted")
def find_kafka_restarted(case: Case) -> Iterator[Finding]:
    """Find nodes that have failed a short while ago, and are back."""
    for host, _node in case.nodes:
        finding, end = explain_end(host), host.last_end
        if finding and end and is_back(case, host) and end["seconds"] < case.seconds:
            yield finding._replace(what=f"{finding.what}, and is running again", command=JOURNAL)


@make_rule(Stage.RISK, "KafkaFileDescriptorsHigh")
def find_files_running_out(case: Case) -> Iterator[Finding]:
    """Find processes near their limit of open files."""
    for host, _node in case.nodes:
        files, limit = host.process.get("files", 0), host.process.get("file_limit")
        if limit and files > case.limits.open_files * limit:
            advice = "Find the client that leaks connections, or raise LimitNOFILE in a drop-in"
            yield Finding(
                [host.name],
                "Kafka is running out of file descriptors",
                [f"{files} of {limit} are open"],
                advice,
                "ss -s",
            )


@make_rule(Stage.RISK, "KafkaRestartPending")
def find_restart_pending(case: Case) -> Iterator[Finding]:
    """Find processes whose files have changed."""
    for host, _node in case.nodes:
        if pending := host.process.get("pending"):
            advice = "Review the plan before an unplanned restart loads the change"
            yield Finding(
                [host.name],
                "a restart is pending",
                [f"changed since Kafka started: {', '.join(pending)}"],
                advice,
                f"{PLAYBOOK}plan",
            )


@make_rule(Stage.RISK, "KafkaNodeRestarted")
def find_run_in_progress(case: Case) -> Iterator[Finding]:
    """Find a run that holds the lock, and may be the one that stops nodes."""
    locks = {lock.get("run"): lock for host, _node in case.nodes if (lock := host.process.get("lock"))}
    for lock in locks.values():
        hosts = [
            host.name
            for host, _node in case.nodes
            if (host.process.get("lock") or {"run": ""}).get("run") == lock.get("run")
        ]
        what = "a run is changing the cluster" if lock["left_seconds"] else "a run was interrupted"
        advice = (
            "Ask the person who started it before you change anything"
            if lock["left_seconds"]
            else "See what it has left undone"
        )
        yield Finding(hosts, what, [f"locked by {describe_lock(lock)}"], advice, f"{PLAYBOOK}plan")
