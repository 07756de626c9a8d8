# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Put the outcome of a load test on one screen."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.text import count_things, shorten_names
from .._model.model import Cluster, Model
from .._model.results import RunResults
from .._results.load_test import ClusterFigures, LoadReport
from .figures import UNKNOWN, describe_cluster, find_peer_rate
from .rounds import LATENCY

MOST_ROWS, MOST_SLOW = 9, 3


def report_test(model: Model, results: RunResults) -> LoadReport:
    """Return the figures of each cluster that has finished, and what went wrong."""
    report: LoadReport = {"clusters": {}, "lines": [], "failures": []}
    for name, cluster in model.clusters.items():
        if cluster.brokers[0] not in results:
            continue
        report["failures"] += _list_failures(cluster, results)
        if all(LATENCY in results[host].load_rounds.get("rounds", {}) for host in cluster.brokers):
            figures = report["clusters"][name] = describe_cluster(model, name, results)
            report["lines"] += [*_render_summary(cluster, figures), "", *_render_nodes(cluster, figures), ""]
    return report


def _list_failures(cluster: Cluster, results: RunResults) -> list[str]:
    hosts: dict[str, list[str]] = {}
    for host in cluster.brokers:
        outcome, cleaned = results[host].load_rounds, results[host].load_cleaned
        if why := results[host].load_started.get("msg") or outcome.get("stopped", outcome.get("msg", "no answer")):
            hosts.setdefault(f"The test of {cluster.name} has stopped: {why.rstrip('.')}", []).append(host)
        if "removed" not in cleaned:
            hosts.setdefault(f"The clean-up has failed, and the next run repeats it: {cleaned.get('msg')}", []).append(
                host
            )
    return [f"{text} (reported by {shorten_names(names, 3)})." for text, names in hosts.items()]


def _format_rate(rate: float) -> str:
    return f"{rate / 1e6:.1f} MB/s" if rate >= 1e5 else f"{rate / 1e3:.1f} kB/s"


def _render_summary(cluster: Cluster, figures: ClusterFigures) -> Iterator[str]:
    rate, size, traffic = figures["bytes_per_second"], figures["message_bytes"], figures["traffic"]
    least, most = ("at least ", "at most ") if figures["is_lower_bound"] else ("", "")
    yield f"Load test of {cluster.name}: acks=all, {count_things(figures['replicas'], 'replica')}, messages of {size:,} bytes"
    yield f"Throughput: {least}{_format_rate(rate)}, or {rate / size:,.0f} messages per second."
    yield f"Latency under light load: {figures['mean_latency_ms']:.1f} ms on average, {figures['worst_latency_ms']:.0f} ms at worst."
    yield f"Limit: {figures['limit']['resource']}; {figures['limit']['text']}."
    brokers, slow = figures["brokers"], figures["slow_brokers"]
    for host in slow[:MOST_SLOW]:
        own, limit = brokers[host]["alone_bytes_per_second"], brokers[host]["alone_limit"]
        why = "" if limit["resource"] == UNKNOWN else f" Its limit: {limit['resource']}; {limit['text']}."
        yield f"{host} is slower than its peers: {_format_rate(own)} alone, against {_format_rate(find_peer_rate(brokers, host))}.{why}"
    if slow[MOST_SLOW:]:
        yield f"Also slower than their peers: {shorten_names(slow[MOST_SLOW:])}."
    if not traffic["bytes_per_second"]:
        yield "Today's traffic: no application was writing."
        return
    after_loss = traffic["share_after_loss"]
    loss = "" if after_loss is None else f", and {most}{after_loss:.0%} without {traffic['worst_loss']}"
    advice = "Lift the test's limit, and measure again" if most else "Add capacity"
    verdict = "That is below half, as it should be" if traffic["below_half"] else f"It should stay below half. {advice}"
    yield f"Today's traffic: {_format_rate(traffic['bytes_per_second'])} is {most}{traffic['share']:.0%} of the capacity{loss}. {verdict}."


def _render_nodes(cluster: Cluster, figures: ClusterFigures) -> Iterator[str]:
    width = max(map(len, ["controller", *cluster.nodes]))
    brokers = sorted(figures["brokers"].items(), key=lambda entry: entry[1]["alone_bytes_per_second"])
    yield f"{'broker':{width}} {'replicated':>12} {'alone':>12} {'latency':>10} {'worst':>9}  limit"
    for host, broker in brokers[:MOST_ROWS]:
        rates = f"{_format_rate(broker['bytes_per_second']):>12} {_format_rate(broker['alone_bytes_per_second']):>12}"
        times = f"{broker['mean_latency_ms']:7.1f} ms {broker['worst_latency_ms']:6.0f} ms"
        yield f"{host:{width}} {rates} {times}  {broker['limit']['resource']}"
    if brokers[MOST_ROWS:]:
        yield f"and {count_things(len(brokers) - MOST_ROWS, 'faster broker')} (see kafka_load_test_file)"
    yield ""
    yield f"{'controller':{width}} {'flush':>12} {'worst':>12}"
    for host in cluster.controllers:
        flush = figures["flush"].get(host)
        yield f"{host:{width}} " + (
            f"{flush['median_ms']:9.1f} ms {flush['worst_ms']:9.1f} ms" if flush else "not measured"
        )
