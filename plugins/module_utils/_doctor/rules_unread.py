# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules that keep a cluster from passing as healthy when its nodes have not answered. They apply where no other problem says why."""

from __future__ import annotations

from collections.abc import Iterator

from .case import Case
from .rule import PLAYBOOK, Finding, Stage, make_rule

ADVICE = "Look for a lack of CPU, a slow disk or a network fault. If Kafka is only slow, raise kafka_doctor_timeout, and ask again"


@make_rule(Stage.NODE, "KafkaNodeDown")
def find_node_unread(case: Case) -> Iterator[Finding]:
    """Find nodes that have not answered on their own host, and brokers that have not answered the reader of the cluster."""
    state = case.state
    reasons = dict(state.silent) if state else {}
    for host, node in case.nodes:
        if host.manifest and host.manifest.get("removed"):
            continue
        if why := host.answer.get("error") or host.symptoms.get("unread", {}).get("answer"):
            reasons.setdefault(node.node_id, why)
        elif host.report and not host.symptoms:
            reasons.setdefault(node.node_id, host.failure)
        elif state and not state.stale and node.is_broker and node.node_id not in state.serving:
            reasons.setdefault(node.node_id, "the active controller does not list it as serving")
    for node_id, why in sorted(reasons.items()):
        what = "the node has not answered, so its health is unknown"
        yield Finding(case.name_nodes([node_id]), what, [why], ADVICE, f"{PLAYBOOK}doctor")


@make_rule(Stage.NODE, "KafkaNodeDown")
def find_cluster_unread(case: Case) -> Iterator[Finding]:
    """Find clusters of which no broker has given a current view."""
    if any(host.asked for host, _node in case.nodes) and (case.state is None or case.state.stale):
        why = case.state.stale if case.state else case.no_state
        yield Finding(
            [], "no broker has reported the current state of the partitions", [why], ADVICE, f"{PLAYBOOK}doctor"
        )
