# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which nodes get values that fit their hosts, and put those values into the model.

A node's manifest records the last kafka_tuning other than auto, so that a new release or a removed variable restarts nothing.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from .._base.values import heap_bytes
from .._model.model import Model, Node
from .._model.settings import AUTO, FIT, HEAP
from .._results.host_report import HostReport
from .rules import choose_values


def tune_nodes(model: Model, reports: Mapping[str, HostReport]) -> Model:
    """Return the model with the chosen values of each node that has answered. Only a node whose `tuning` is then FIT uses them."""
    nodes = dict(model.nodes)
    for cluster in model.clusters.values():
        answered = {name: reports[name] for name in cluster.nodes if name in reports}
        inherited = find_inherited(list(answered.values()))
        for name, report in answered.items():
            node, manifest = model.nodes[name], report["manifest"]
            recorded = manifest.get("tuning", AUTO) if manifest else inherited
            tuning = recorded if node.tuning == AUTO else node.tuning
            nodes[name] = _set_heap(replace(node, tuning=tuning, chosen=choose_values(model, node, report)))
    return replace(model, nodes=nodes)


def find_inherited(reports: list[HostReport]) -> str:
    """Return the tuning of a node without a manifest: FIT in a new cluster, and in one whose other nodes all have it."""
    manifests = [report["manifest"] for report in reports if report["manifest"]]
    if not manifests:
        return AUTO if any(map(_has_kafka, reports)) else FIT
    recorded = [manifest.get("tuning", AUTO) for manifest in manifests]
    return next((tuning for tuning in recorded if tuning != FIT), FIT)


def _has_kafka(report: HostReport) -> bool:
    return report["kafka_active"] or any(directory["meta"] for directory in report["directories"])


def _set_heap(node: Node) -> Node:
    for item in node.tuned:
        if item["name"] == HEAP:
            return replace(node, heap=item["value"], heap_bytes=heap_bytes(item["value"]))
    return node
