# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether the clusters of a run may be tested, and what each broker's host does."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, zip_longest

from .._base.next_step import AGAIN, CORRECT, DIAGNOSE, NextStep, Refusal, list_steps
from .._base.text import count_things, shorten_names
from .._base.units import format_size, read_size, write_size
from .._model.model import Cluster, Model, Node
from .._model.results import RunResults
from .._results.load_test import LoadJob, LoadPlan
from .rounds import ALONE, LATENCY, REPLICATED, SMALLEST_TEST, divide_bytes, plan_round

MAX_BYTES = "kafka_load_test_max_bytes"
# Below this many messages per second, a window has too few for a figure.
SLOWEST_PACE = 10
# The canary reads far fewer bytes per second from a broker.
QUIET_READS = 10_000


def plan_test(model: Model, results: RunResults) -> LoadPlan:
    """Return the jobs for all clusters that have a host in `results`, or none if any cluster is refused."""
    clusters = [cluster for cluster in model.clusters.values() if results.keys() & set(cluster.nodes)]
    whole = ",".join(chain.from_iterable(cluster.nodes for cluster in clusters))
    refusals: list[Refusal] = []
    jobs: dict[str, LoadJob] = {}
    lines = []
    for cluster in clusters:
        if unread := list(_check_hosts(model, cluster, results, whole)):
            refusals += unread
            continue
        jobs.update(_assign_jobs(model, cluster, results))
        job = jobs[cluster.brokers[0]]
        refusals += [*_check_cluster(model, cluster, results, job), *_check_traffic(cluster, results)]
        seconds = sum(plan_round(job, name).seconds for name in (REPLICATED, ALONE, LATENCY))
        lines.append(
            f"The test of {cluster.name} writes to {count_things(len(cluster.brokers), 'broker')} for about {seconds} s, "
            f"and stores at most {format_size(_read_bound(cluster, results))} on each."
        )
    refusals = [*_check_space([cluster for cluster in clusters if cluster.brokers[0] in jobs], results), *refusals]
    return {
        "jobs": {} if refusals else jobs,
        "lines": lines,
        "refusals": [f"{refusal.reason}." for refusal in refusals],
        "next_steps": list_steps(refusal.step for refusal in refusals),
    }


def _read_bound(cluster: Cluster, results: RunResults) -> int:
    return read_size(results[cluster.brokers[0]].load_options["max_bytes"])


def _check_hosts(model: Model, cluster: Cluster, results: RunResults, whole: str) -> Iterator[Refusal]:
    if left_out := [host for host in cluster.brokers if host not in results]:
        yield Refusal(
            f"--limit leaves out {shorten_names(left_out)}, but the test loads every broker of {cluster.name}",
            NextStep("Run again with all nodes", AGAIN, limit=whole),
        )
    for node in model.nodes_of(cluster.name):
        if node.maintenance:
            step = NextStep("End the maintenance, then run again", AGAIN)
            yield Refusal(f"{node.name}: kafka_maintenance = true, but the test needs a whole cluster", step)
        elif node.is_broker and node.name in results:
            cleaned, surveyed = results[node.name].load_cleaned, results[node.name].load_survey
            if "survey" not in surveyed:
                why = surveyed.get("msg", "the host did not answer").strip()
                yield Refusal(f"{cluster.name} is not healthy: {node.name} cannot be read: {why}", DIAGNOSE)
            elif "removed" not in cleaned:
                yield Refusal(f"{node.name} cannot clean up after an earlier test: {cleaned.get('msg')}", DIAGNOSE)


def _check_cluster(model: Model, cluster: Cluster, results: RunResults, job: LoadJob) -> Iterator[Refusal]:
    for fault in max((results[host].load_survey["survey"]["faults"] for host in cluster.brokers), key=len):
        yield Refusal(f"{cluster.name} is not healthy: {fault}", DIAGNOSE)
    nodes = model.nodes_of(cluster.name)
    if keeping := [node.name for node in nodes if node.properties.get("delete.topic.enable", "").lower() == "false"]:
        yield Refusal(
            f"{shorten_names(keeping)}: delete.topic.enable = false, so the test could not remove its topics",
            NextStep("Take delete.topic.enable out of kafka_properties, and apply that", "site"),
        )
    if plan_round(job, REPLICATED).pace < SLOWEST_PACE:
        yield Refusal(
            f"{cluster.name}: {MAX_BYTES} = {format_size(_read_bound(cluster, results))} allows a producer fewer than "
            f"{SLOWEST_PACE} messages per second. Raise it, or lower kafka_load_test_seconds or kafka_load_test_message_bytes",
            CORRECT,
        )


def _check_space(clusters: list[Cluster], results: RunResults) -> Iterator[Refusal]:
    """Any one directory must have room for everything, because Kafka chooses among them by the number of partitions."""
    short = []
    for cluster in clusters:
        bound = _read_bound(cluster, results)
        for host in cluster.brokers:
            directories = results[host].load_survey["survey"]["free_bytes"]
            short += [(free, host, path, bound) for path, free in directories.items() if bound > free / 2]
    if not short:
        return
    free, host, path, bound = min(short)
    # Less than half, so that the value still fits when the command is typed.
    fitting = int(free * 0.4)
    step = NextStep("Run again with a bound that fits", AGAIN, {MAX_BYTES: write_size(fitting)})
    yield Refusal(
        f"{host}: {MAX_BYTES} = {format_size(bound)} is more than half of the {format_size(free)} that are free in {path}"
        + (f", the fullest of {len(short)} such directories" if len(short) > 1 else ""),
        step if fitting >= SMALLEST_TEST else NextStep("Free some disk space, then run again", AGAIN),
    )


def _check_traffic(cluster: Cluster, results: RunResults) -> Iterator[Refusal]:
    surveys = [results[host].load_survey["survey"] for host in cluster.brokers]
    topics = sorted(set(chain.from_iterable(survey["busy_topics"] for survey in surveys)))
    writes = sum(survey["write_rate"] for survey in surveys)
    reads = sum(survey["read_rate"] for survey in surveys if survey["read_rate"] > QUIET_READS)
    traffic = [f"write {format_size(writes)}/s to {shorten_names(topics)}"] if topics else []
    traffic += [f"read {format_size(reads)}/s"] if reads else []
    if traffic and not results[cluster.brokers[0]].load_options["confirmed"]:
        yield Refusal(
            f"{cluster.name} has traffic, which the test would slow down: applications {' and '.join(traffic)}",
            NextStep(
                "Only if the applications may be slow during the test", AGAIN, {"kafka_confirm_load_test": cluster.name}
            ),
        )


def _alternate_racks(brokers: list[Node]) -> list[Node]:
    racks: dict[str, list[Node]] = {}
    for broker in brokers:
        racks.setdefault(broker.rack or "", []).append(broker)
    ordered = []
    for one_of_each_rack in zip_longest(*racks.values()):
        ordered += [broker for broker in one_of_each_rack if broker]
    return ordered


def _assign_jobs(model: Model, cluster: Cluster, results: RunResults) -> dict[str, LoadJob]:
    """Let each broker be followed by the next ones in a ring, so that all store the same number of copies."""
    first, bound = results[cluster.brokers[0]], _read_bound(cluster, results)
    ring = _alternate_racks(model.brokers_of(cluster.name))
    ids = [broker.node_id for broker in ring]
    jobs: dict[str, LoadJob] = {}
    for position, broker in enumerate(ring):
        jobs[broker.name] = {
            "topic": f"kraftops-load-test-{first.load_survey['survey']['token']}",
            "replicas": (ids[position:] + ids[:position])[: cluster.replication_factor],
            "broker_ids": ids,
            "min_isr": cluster.min_insync_replicas,
            "version": cluster.version,
            "directories": list(results[broker.name].load_survey["survey"]["free_bytes"]),
            "reserve_bytes": bound // 2,
            "bytes": divide_bytes(bound, cluster.replication_factor),
            "seconds": int(first.load_options["seconds"]),
            "message_bytes": int(first.load_options["message_bytes"]),
            "producers": int(first.load_options["producers"]),
        }
    return jobs
