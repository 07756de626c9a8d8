# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about the quorum, brokers and partitions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from itertools import chain

from .._admin.snapshot import format_ids
from .._admin.topics import Partition
from .._balance.cluster import Broker, Layout, Placed, Wishes, crowded_racks, rack_rule
from .._base.internal_topics import INTERNAL_TOPICS
from .._base.majority import count_majority
from .._base.text import count_things, shorten_names
from .._config.voter_addresses import plan_return
from .case import Case
from .case_state import State
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule
from .rules_hosts import is_gone
from .rules_slow import list_ruled_out

FIRST = "Fix the problems above"


def list_lost_voters(case: Case) -> list[str]:
    """Return the controllers that are known not to work."""
    controllers = [host for host, node in case.nodes if node.is_controller]
    return [
        host.name
        for host in controllers
        if is_gone(case, host) or (host.unit and not host.answers and not host.has_bad_certificate)
    ]


def is_quorum_lost(case: Case) -> bool:
    """Return whether it is known that no controller leads a majority."""
    if case.quorums or not any(host.unit and host.unit.get("exists") for host in case.hosts.values()):
        return False
    controllers = sum(node.is_controller for _host, node in case.nodes)
    return any(host.answers for host in case.hosts.values()) or 2 * len(list_lost_voters(case)) >= controllers


@make_rule(Stage.HOST, "KafkaNoActiveController")
def find_controllers_moved(case: Case) -> Iterator[Finding]:
    """Find controllers that cannot find each other. No start or restart helps then, so this comes before the processes."""
    if case.moves:
        step, what = (
            plan_return(case.moves),
            "nodes look for these controllers at addresses that differ from the inventory",
        )
        hosts, evidence = [move.host for move in case.moves], [str(move) for move in case.moves]
        yield Finding(hosts, what, evidence, step.text, PLAYBOOK + step.playbook)


@make_rule(Stage.QUORUM, "KafkaNoActiveController")
def find_quorum_lost(case: Case) -> Iterator[Finding]:
    """Find a quorum without a leader."""
    if is_quorum_lost(case):
        controllers, lost = [node.name for _host, node in case.nodes if node.is_controller], list_lost_voters(case)
        quotes = [
            f"{name}: {why}"
            for name in controllers
            if name not in lost and (why := case.hosts[name].answer.get("astray"))
        ]
        evidence = [
            f"{len(controllers) - len(lost)} of {len(controllers)} controllers are running, "
            f"and the quorum needs {count_majority(len(controllers))}",
            *quotes,
        ]
        advice = (
            "Bring the controllers back; until then no leader is elected. "
            "Use kraftops.kafka.recover_quorum only if their disks are lost"
        )
        advice = FIRST if case.moves else advice
        yield Finding(lost or controllers, "the quorum is lost", evidence, advice, f"{PLAYBOOK}status")


@make_rule(Stage.NODE, "KafkaControllerQuorumAtRisk")
def find_voter_behind(case: Case) -> Iterator[Finding]:
    """Find controllers that no view of the quorum counts."""
    if not case.quorums:
        return
    good = case.caught_up_voters
    voters = {voter["node_id"]: voter for voter in case.quorums[-1]["voters"]}
    spare = f"{len(good)} of {len(voters)} voters are caught up, and the quorum needs {count_majority(len(voters))}"
    for node_id in voters.keys() - good:
        advice = f"{FIRST}. Until then, do not restart any other controller"
        yield Finding(case.name_nodes([node_id]), "the quorum is missing a voter", [spare], advice, f"{PLAYBOOK}status")
    for host, node in case.nodes:
        if node.is_controller and node.node_id not in voters and host.runs:
            evidence = [f"the voters are {format_ids(voters)}"]
            yield Finding(
                [host.name], "the controller is not a voter", evidence, "Add it to the quorum", f"{PLAYBOOK}site"
            )


@make_rule(Stage.NODE, "KafkaFencedBrokers")
def find_broker_fenced(case: Case) -> Iterator[Finding]:
    """Find brokers that answer although the controllers have fenced them."""
    state = case.state
    for host, node in case.nodes if state and not state.stale else ():
        if state and node.is_broker and host.answers and not host.held and node.node_id not in state.serving:
            evidence = [host.answer.get("astray") or "the active controller does not list it as serving"]
            advice = "Check its connection to the controllers, and look for long pauses in gc.log"
            yield Finding([host.name], "the broker runs, but is fenced", evidence, advice, f"{PLAYBOOK}logs")


def describe_partitions(
    case: Case, applies: Callable[[State, Partition], bool], words: str, advice: str, playbook: str
) -> Iterator[Finding]:
    """Yield one finding for all partitions of a kind, naming the brokers whose replicas are missing."""
    state = case.state
    found = [partition for partition in state.partitions if applies(state, partition)] if state else []
    if state and found:
        missing: set[int] = set()
        about: set[Subject] = set()
        for item in found:
            out_of_sync = state.find_missing(item)
            missing.update(item.replicas if item.leader < 0 else out_of_sync)
            about.update(Subject("replica", f"{item.name}:{replica}") for replica in out_of_sync)
        first = found[0]
        evidence = [
            f"topics: {shorten_names(sorted({item.topic for item in found}))}",
            f"{first.name} has the replicas {format_ids(first.replicas)}; in sync: {format_ids(first.isr)}",
        ]
        what = f"{count_things(len(found), 'partition')} {'is' if len(found) == 1 else 'are'} {words}"
        yield Finding(case.name_nodes(missing), what, evidence, advice, PLAYBOOK + playbook, frozenset(about))


@make_rule(Stage.PARTITION, "KafkaOfflinePartitions")
def find_partitions_offline(case: Case) -> Iterator[Finding]:
    """Find partitions without a leader."""
    advice = f"{FIRST}, and start brokers only with kraftops.kafka.site. This playbook shows which copies are left"
    return describe_partitions(
        case, lambda _state, partition: partition.leader < 0, "offline", advice, "recover_partitions"
    )


@make_rule(Stage.PARTITION, "KafkaUnderMinIsrPartitions")
def find_partitions_under_minimum(case: Case) -> Iterator[Finding]:
    """Find partitions that reject writes."""
    return describe_partitions(
        case, State.is_under_minimum, "below min.insync.replicas: acks=all fails", FIRST, "status"
    )


@make_rule(Stage.PARTITION, "KafkaUnderReplicatedPartitions")
def find_partitions_under_replicated(case: Case) -> Iterator[Finding]:
    """Find the other partitions that are missing a replica."""

    def applies(state: State, partition: Partition) -> bool:
        return partition.leader >= 0 and not state.is_under_minimum(partition) and bool(state.find_missing(partition))

    advice = f"{FIRST}. If there are none, the broker is probably catching up"
    for finding in describe_partitions(case, applies, "under-replicated", advice, "status"):
        ruled_out = [f"{host}: {text}" for host, text in list_ruled_out(case, finding.hosts).items()]
        yield finding._replace(evidence=[*finding.evidence, *ruled_out])


@make_rule(Stage.RISK, "KafkaReassignmentStuck")
def find_partitions_moving(case: Case) -> Iterator[Finding]:
    """Find reassignments."""
    if case.state and case.state.adding:
        hosts = case.name_nodes(chain.from_iterable(case.state.adding.values()))
        evidence = [shorten_names(sorted(case.state.adding))]
        yield Finding(
            hosts, "partitions are being moved", evidence, "Check that they make progress", f"{PLAYBOOK}balance"
        )


@make_rule(Stage.RISK, "KafkaAtMinIsrPartitions")
def find_no_spare_replica(case: Case) -> Iterator[Finding]:
    """Find topics whose writes stop at any broker restart. With a single broker, that is expected."""
    state = case.state
    if state is None or sum(node.is_broker for _host, node in case.nodes) < 2:
        return
    found = [item for item in state.partitions if len(item.replicas) <= state.find_minimum(item)]
    for is_internal, noun, advice, playbook in (
        (False, "topic", "Add replicas in kafka_topics", "what_if"),
        (
            True,
            "internal topic",
            "Plan the moves that raise these topics to kafka_replication_factor replicas",
            "balance",
        ),
    ):
        weak = [item for item in found if (item.topic in INTERNAL_TOPICS) == is_internal]
        topics = {item.topic: (len(item.replicas), state.min_isr.get(item.topic, 1)) for item in weak}
        evidence = [
            f"{topic}: {count_things(count, 'replica')}, min.insync.replicas {least}"
            for topic, (count, least) in topics.items()
        ]
        if weak:
            hosts = case.name_nodes(chain.from_iterable(item.replicas for item in weak))
            what = f"{count_things(len(topics), noun)} cannot spare a replica: the loss of one broker stops writes with acks=all"
            yield Finding(hosts, what, evidence, advice, PLAYBOOK + playbook)


@make_rule(Stage.RISK, "KafkaPlacementViolated")
def find_racks_crowded(case: Case) -> Iterator[Finding]:
    """Find partitions in fewer racks than possible, by the rule of balance.yml."""
    if case.state is None:
        return
    racks = {**{node.node_id: node.rack or "" for _host, node in case.nodes if node.is_broker}, **case.state.racks}
    layout = Layout({node_id: Broker(node_id, "", rack) for node_id, rack in racks.items()}, ())
    rule = rack_rule(layout, Wishes())
    settled = (item for item in case.state.partitions if item.name not in case.state.adding)
    crowded = {item: found for item in settled if (found := crowded_racks(layout, Placed(*item[:4]), rule))}
    if crowded:
        brokers, evidence = [], []
        for item, counts in crowded.items():
            brokers += [replica for replica in item.replicas if racks.get(replica) in counts]
            for rack, count in counts.items():
                evidence.append(f"{item.name}: {count} of {len(item.replicas)} replicas in rack {rack}")
        what = f"{count_things(len(crowded), 'partition')} in fewer racks than possible"
        yield Finding(case.name_nodes(brokers), what, evidence, "Plan the moves", f"{PLAYBOOK}balance")


@make_rule(Stage.RISK, "KafkaLeaderSkew")
def find_skew(case: Case) -> Iterator[Finding]:
    """Find brokers with far more or fewer leaders or replicas than others. While one is missing, the others must lead more."""
    state = case.state
    if state is None or case.lagging or not state.serving:
        return
    counts = {
        "leaders": Counter(item.leader for item in state.partitions),
        "replicas": Counter(chain.from_iterable(item.replicas for item in state.partitions)),
    }
    for name, count in counts.items():
        mean = sum(count[node_id] for node_id in state.serving) / len(state.serving)
        off = [node_id for node_id in sorted(state.serving) if abs(count[node_id] - mean) > case.limits.skew * mean]
        if off and mean > case.limits.skew_least:
            evidence = [
                f"{host} has {count[node_id]}; the mean is {mean:.0f}"
                for node_id, host in zip(off, case.name_nodes(off))
            ]
            yield Finding(
                case.name_nodes(off),
                f"the {name} are spread unevenly",
                evidence,
                "Plan the moves",
                f"{PLAYBOOK}balance",
            )


@make_rule(Stage.RISK, "KafkaNodeNotInInventory")
def find_node_unknown(case: Case) -> Iterator[Finding]:
    """Find brokers and voters that are not in the inventory."""
    members = set(case.state.racks if case.state else ())
    for view in case.quorums:
        members.update(voter["node_id"] for voter in view["voters"])
    for node_id in sorted(members - {node.node_id for _host, node in case.nodes}):
        advice = f"Add it to the inventory, or remove it with kraftops.kafka.remove and -e kafka_remove={node_id}"
        yield Finding(
            case.name_nodes([node_id]),
            "the node is not in the inventory",
            ["the cluster lists it"],
            advice,
            f"{PLAYBOOK}status",
        )
