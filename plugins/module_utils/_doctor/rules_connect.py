# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about the workers of Kafka Connect, their connectors and their mirrors."""

from __future__ import annotations

import re
from collections.abc import Iterator

from .._base.text import count_things, shorten_names
from .._base.units import format_duration
from .._connect import layout
from .._connect.rest import FAILED, RUNNING, UNASSIGNED
from .._model.connect import ABSENT
from .._results.doctor import ConnectorAnswer
from .._results.mirror import TopicLag
from .ask_hosts import CONNECT
from .case import Case, Host
from .case_workers import find_audits, find_lags, get_connectors, list_serving, map_declared
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule

SET_UP, SHOW_LOG = f"{PLAYBOOK}connect", f"sudo tail -n 200 {layout.LOGS}/connect.log"
OF_MIRROR = re.compile(r"mirror-(.+)-(?:source|checkpoint)")
# One change takes two rebalances. A new group is stale until the mirror next looks for groups.
MANY_REBALANCES, MANY_RESTARTS, STALE_SECONDS, LONGEST_CAUSE = 3, 3, 300, 500


def list_needs(case: Case, connector: str = "") -> frozenset[Subject]:
    """Return the clusters and users that a connector depends on; without one, those of the workers."""
    clusters, users = [case.name], []
    if group := case.connect:
        found = OF_MIRROR.fullmatch(connector)
        if found and (mirror := group.mirrors.get(found[1])):
            clusters, users = [case.name, mirror.source_cluster], [mirror.source.user, mirror.target.user]
        else:
            users = [group.connectors[connector].user if connector in group.connectors else group.connection.user]
    return frozenset(
        [*(Subject("cluster", name) for name in clusters), *(Subject("login", f"User:{name}") for name in users)]
    )


def _diagnose_worker(host: Host) -> Iterator[Finding]:
    unit = host.symptoms.get("units", {}).get(CONNECT)
    if host.is_silent:
        advice = "Check its power, console and network, and that ssh and sudo work on it"
        yield Finding([host.name], "the host of a Connect worker cannot be read", [host.failure], advice, "uptime")
    elif unit and not unit["exists"]:
        yield Finding([host.name], "the Connect worker is not set up", [f"no {layout.UNIT}"], "Set it up", SET_UP)
    elif unit and not unit["pid"]:
        evidence = [f"{layout.UNIT} is {unit['state']}, result {unit['result']}"]
        if end := unit["end"]:
            evidence += ["it ran out of memory"] if end["out_of_memory"] else end["printed"][-1:]
        advice = f"If it has failed, find the cause in {layout.LOGS}. Then start it"
        yield Finding([host.name], "the Connect worker is not running", evidence, advice, SET_UP)
    elif "worker" in host.symptoms and (error := host.symptoms["worker"]["error"]):
        advice = "If it has just started, wait a minute. Otherwise, check in its log whether it can use Kafka"
        yield Finding([host.name], "the Connect worker runs but cannot serve", [error], advice, SHOW_LOG)


@make_rule(Stage.CONNECT, "KafkaConnectWorkerDown")
def find_worker_down(case: Case) -> Iterator[Finding]:
    """Find workers that do not run, or fail their health check."""
    orphans = [] if list_serving(case) else map_declared(case)
    explains = frozenset(Subject("group", f"connect-{name}") for name in orphans)
    for host in case.workers:
        for finding in _diagnose_worker(host):
            yield finding._replace(about=list_needs(case), explains=explains | {Subject("worker", host.name)})


@make_rule(Stage.CONNECT, "KafkaConnectRebalancing")
def find_workers_rebalancing(case: Case) -> Iterator[Finding]:
    """Find workers that did not settle while the doctor watched."""
    for host in case.workers:
        metrics = host.symptoms.get("worker_metrics")
        if metrics and (metrics["rebalancing"] or metrics["rebalances"] >= MANY_REBALANCES):
            still = ", and one was in progress before and after" if metrics["rebalancing"] else ""
            yield Finding(
                [host.name],
                "the Connect workers keep rebalancing",
                [f"{count_things(metrics['rebalances'], 'rebalance')} ended in {metrics['seconds']:g} s{still}"],
                "Unless a run is changing Connect, look for a worker that keeps leaving, or a task that does not stop",
                SHOW_LOG,
                list_needs(case),
            )


def _diagnose_connector(case: Case, name: str, connector: ConnectorAnswer) -> Iterator[Finding]:
    places = {host.worker.url.partition("://")[2]: host.name for host in case.workers if host.worker}
    down = {host.name for host in case.workers if any(_diagnose_worker(host))}
    what, reader = f"the connector {name} has failed or missing tasks", list_serving(case)[0].name
    advice = "Remove the cause. Failed tasks are restarted within 10 minutes; a corrected config needs kraftops.kafka.connect"
    for part in (connector["status"], *connector["tasks"]):
        place = places.get(part["worker"], part["worker"] or reader)
        if part["state"] == FAILED:
            yield Finding([place], what, [f"{part['name']} failed: {part['cause'][:LONGEST_CAUSE]}"], advice, SHOW_LOG)
        elif part["state"] == UNASSIGNED or (part["state"] == RUNNING and place in down):
            evidence, about = [f"no healthy worker runs {part['name']}"], frozenset([Subject("worker", place)])
            yield Finding([place], what, evidence, "Start any worker that is down, and read the log", SHOW_LOG, about)
    # A mirror has no tasks until a topic or a group matches.
    if connector["status"]["state"] == RUNNING and not connector["tasks"] and not OF_MIRROR.fullmatch(name):
        place = places.get(connector["status"]["worker"], reader)
        yield Finding([place], what, ["it has no tasks"], "Check that its config matches something to copy", SHOW_LOG)
    for host in list_serving(case):
        restarts = host.symptoms["worker"]["probe"].get("restarts", {}).get(name)
        if restarts and restarts["count"] >= MANY_RESTARTS:
            evidence = [f"it was restarted {restarts['count']} times, last after: {restarts['cause'][:LONGEST_CAUSE]}"]
            yield Finding([host.name], what, evidence, advice, SHOW_LOG, is_minor=True)


@make_rule(Stage.CONNECT, "KafkaConnectTasksFailed")
def find_tasks_failed(case: Case) -> Iterator[Finding]:
    """Find connectors that do not do their work, declared or not, and declared ones that do not exist."""
    connectors, declared = get_connectors(case), map_declared(case)
    for name in sorted({*connectors, *declared}) if list_serving(case) else ():
        explains = frozenset([Subject("connector", name), Subject("group", f"connect-{name}")])
        if name in connectors:
            for finding in _diagnose_connector(case, name, connectors[name]):
                yield finding._replace(about=finding.about | list_needs(case, name), explains=explains)
        elif declared[name] != ABSENT:
            hosts, evidence = [list_serving(case)[0].name], ["the inventory declares it, but Connect does not have it"]
            yield Finding(hosts, f"the connector {name} is missing", evidence, "Create it", SET_UP, explains=explains)


@make_rule(Stage.CONNECT, "KafkaConnectRecordsSkipped")
def find_records_skipped(case: Case) -> Iterator[Finding]:
    """Find connectors that drop records. If they did so only before the doctor watched, that is a risk."""
    advice = (
        "Find them in its dead letter queue, or set errors.log.enable. With errors.tolerance: none, it fails instead"
    )
    for host in case.workers:
        if metrics := host.symptoms.get("worker_metrics"):
            for name, (total, new) in metrics["skipped"].items():
                what = f"the connector {name} has skipped records"
                evidence = [f"{total} since its tasks started, {new} of them in the last {metrics['seconds']:g} s"]
                yield Finding([host.name], what, evidence, advice, SHOW_LOG, is_minor=not new, weight=total)


def _describe_mirror(case: Case, host: Host, name: str, words: str, evidence: list[str], advice: str) -> Finding:
    source = layout.name_mirror_connectors(name)[0]
    about = list_needs(case, source) | {Subject("connector", source)}
    if (state := get_connectors(case)[source]["status"]["state"]) != RUNNING:
        evidence = [f"it is {state.lower()}", *evidence]
    return Finding([host.name], f"the mirror {name} {words}", evidence, advice, SHOW_LOG, about)


def _describe_topics(topics: dict[str, TopicLag]) -> list[str]:
    return [
        f"{topic}: up to {count_things(lag['messages'], 'message')} to copy, the oldest for {format_duration(lag['seconds'])}"
        + (f"; the source keeps them for {format_duration(kept)}" if (kept := lag["retention_seconds"]) else "")
        for topic, lag in sorted(topics.items(), key=lambda item: -item[1]["seconds"])
    ]


@make_rule(Stage.CONNECT, "KafkaMirrorBehind")
def find_mirror_behind(case: Case) -> Iterator[Finding]:
    """Find mirrors that are behind, or whose measurement fails."""
    for name, (host, lag) in find_lags(case).items():
        if lag["error"]:
            advice = "It may be copying nothing. Check that the source is up, and that the mirror's user may read it"
            yield _describe_mirror(case, host, name, "cannot be measured", [lag["error"]], advice)
        limit = case.limits.mirror_lag_seconds
        if late := {topic: item for topic, item in lag["topics"].items() if item["seconds"] > limit}:
            advice = "Look for errors in its log. If it is only slow, raise tasks.max in its config, or add workers"
            yield _describe_mirror(case, host, name, "is behind", _describe_topics(late), advice)


@make_rule(Stage.CONNECT, "KafkaMirrorNearRetention")
def find_mirror_near_retention(case: Case) -> Iterator[Finding]:
    """Find mirrors whose source will soon delete what they have not copied."""
    advice = "Increase the retention on the source now: the mirror skips deleted messages without an error"
    for name, (host, lag) in find_lags(case).items():
        if near := {
            topic: item
            for topic, item in lag["topics"].items()
            if (kept := item["retention_seconds"]) and item["seconds"] > case.limits.mirror_retention_used * kept
        }:
            yield _describe_mirror(case, host, name, "may lose messages to retention", _describe_topics(near), advice)


@make_rule(Stage.CONNECT, "KafkaMirrorCopyDiffers")
def find_mirror_copy_differs(case: Case) -> Iterator[Finding]:
    """Find copies that lack messages of their source, or have others."""
    advice = "This run lists the ways out, such as copying a topic again while the source still has its messages"
    for name, (host, audit) in find_audits(case).items():
        if audit["lines"]:
            what = f"the copies of the mirror {name} differ from their source"
            yield Finding([host.name], what, audit["lines"], advice, SET_UP)


@make_rule(Stage.CONNECT, "KafkaMirrorOffsetsStale")
def find_mirror_offsets_stale(case: Case) -> Iterator[Finding]:
    """Find groups that would repeat many messages if the source were lost now."""
    for name, (host, lag) in find_lags(case).items():
        seconds = lag["time"] - host.symptoms["worker"]["probe"]["stale"].get(name, lag["time"])
        if lag["stale_groups"] and seconds >= case.pace.scale_seconds(STALE_SECONDS):
            checkpoint = layout.name_mirror_connectors(name)[1]
            yield Finding(
                [host.name],
                f"the mirror {name} does not keep group offsets up to date",
                [f"missing or outdated on {case.name}: {shorten_names(lag['stale_groups'])}"],
                f"Check that these groups have no members on {case.name}, and look for errors of {checkpoint}",
                SHOW_LOG,
                frozenset([Subject("connector", checkpoint)]),
                is_minor=True,
            )
