# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that order the restarts of nodes, form batches of brokers, and decide which brokers may start."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Literal, TypedDict, Union

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import WHOLE_RACK, from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import (
    RunResults,
    find_decision,
    read_results,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.scrape_targets import (
    find_exporters,
    scrape_targets,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.starts import (
    CopiesQuestion,
    PartitionsQuestion,
    Starts,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import find_unchanged_exporters
from ansible_collections.kraftops.kafka.plugins.module_utils._results.starts import StartVerdict
from ansible_collections.kraftops.kafka.plugins.module_utils._results.turns import BatchChoice, BatchesResult, RollTurns
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batch_plan import (
    NO_PARTNER,
    describe_turns,
    explain_singles,
    read_batches,
    write_batch,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.turns import plan_turns


def roll_turns(model: Any, hostvars: Any, restart: Any, most: Any = 0, reboot: Any = False) -> RollTurns:
    """Divide the restarting nodes into the plays of a rolling restart.

    Nodes without a process are omitted, because they start without a turn. `most` limits the restarts over all clusters, unless it is
    0.

    In the result, `first` reaches up to the last controller, `last` has the brokers after it, and `pending` the nodes that wait for
    another run. The controllers in `may_defer` are deferred if they lead the quorum at their turn. `batches` and `together` are empty
    until with_batches fills them.
    """
    clusters, limit = untag_value(model["clusters"]), int(most)
    left = limit
    order = [str(host) for host in untag_value(restart)]
    results = read_results(hostvars, order)
    running = [host for host in order if results[host].report["report"]["kafka_active"]]
    result: RollTurns = {"first": [], "last": [], "pending": [], "may_defer": []}
    choices: list[BatchChoice] = []
    lines = []
    for name, cluster in clusters.items():
        members = [host for host in running if host in cluster["nodes"]]
        # Once the maximum is reached, all other nodes wait; passing 0 would mean no limit.
        if limit and not left:
            result["pending"] += members
            continue
        turns = plan_turns(members, cluster["controllers"], left)
        result["first"] += turns.first
        result["last"] += turns.last
        result["pending"] += turns.pending
        result["may_defer"] += turns.may_defer
        now, size = turns.first + turns.last, cluster.get("batch_size", 1)
        left = max(left - len(now), 0)
        if now and size != 1:
            singles = find_singles(name, now, results, bool(reboot))
            candidates = [host for host in now if host not in singles]
            if candidates:
                choices.append({"cluster": name, "size": size, "singles": singles, "candidates": candidates})
            else:
                lines += describe_turns(name, size, singles, [])
    lines += pending_lines(result["pending"], limit)
    return {**result, "choices": choices, "batches": [], "together": [], "lines": lines}


def find_singles(cluster: str, hosts: list[str], results: RunResults, reboot: bool) -> dict[str, str]:
    """Return the nodes that go alone whatever the placement is, each with the reason."""
    # Kafka stays stopped from before the upgrade of the packages until the reboot, even if the run is killed.
    if reboot:
        return dict.fromkeys(hosts, "hosts reboot alone")
    plan = find_decision(results, "plan")
    places = {restart["host"]: restart["place"] for restart in plan["clusters"][cluster]["phases"][0]["restart"]}
    reasons = {
        **dict.fromkeys(plan["disks"], "a broker whose directories change goes alone"),
        **dict.fromkeys(
            find_decision(results, "preflight").get("predecessors", {}), "a node that is taken over goes alone"
        ),
    }
    return explain_singles(hosts, places, reasons)


def pending_lines(pending: list[str], most: int) -> list[str]:
    """Return a line with the nodes that wait for another run."""
    if not pending:
        return []
    return [f"At most {most} nodes restart in this run (kafka_roll_max_nodes); pending: {', '.join(pending)}."]


class BatchQuestion(TypedDict):
    """What to ask about brokers that may restart together."""

    cluster: str
    unavailable: list[str]
    size: Union[int, str]
    exporters: dict[str, str]
    observer: str
    """The host that asks the exporters. Firewalls open their port only for the monitoring hosts."""


def batch_question(model: Any, hostvars: Any, candidates: Any) -> BatchQuestion:
    """Compute the options of kafka_link_info and kafka_restart_batches for running brokers of one cluster."""
    typed, first = from_plain(model), str(candidates[0])
    cluster = typed.clusters[typed.nodes[first].cluster]
    results = read_results(hostvars, cluster.nodes)
    exporters = find_exporters(scrape_targets(typed, find_unchanged_exporters(results)))
    present = find_decision(results, "preflight")["nodes"]
    return {
        "cluster": cluster.name,
        "unavailable": [host for host in cluster.nodes if host not in present],
        "size": 0 if cluster.batch_size == WHOLE_RACK else cluster.batch_size,
        "exporters": {host: exporters[host] for host in cluster.brokers if host in exporters},
        "observer": [*typed.monitoring, first][0],
    }


def with_batches(turns: RollTurns, choice: BatchChoice, answer: BatchesResult, forks: Any = 0) -> RollTurns:
    """Add the batches of one cluster to the turns of a rolling restart.

    Brokers that go alone keep their place, and the batches follow them. `forks` is 0 if Ansible's setting is unknown.
    """
    turns, choice = untag_value(turns), untag_value(choice)
    formed = read_batches(untag_value(answer), choice["candidates"])
    batches = [batch for batch in formed if batch.hosts[1:]]
    singles = {batch.hosts[0]: batch.why or NO_PARTNER for batch in formed if not batch.hosts[1:]}
    all_batches = list(turns["batches"])
    for batch in batches:
        all_batches.append({"cluster": choice["cluster"], **write_batch(batch)})
    together = []
    for planned in all_batches:
        together += planned["hosts"]
    lines = describe_turns(choice["cluster"], choice["size"], {**choice["singles"], **singles}, batches)
    if 0 < int(forks) < (largest := max((len(batch.hosts) for batch in batches), default=0)):
        lines.append(
            f"  Ansible works on {forks} hosts at a time, so a batch restarts in waves. Use --forks {largest} to avoid that."
        )
    batched: RollTurns = turns.copy()
    batched["last"] = [*(host for host in turns["last"] if host not in together), *together]
    batched["together"], batched["batches"] = together, all_batches
    batched["lines"] = [*turns["lines"], *lines]
    return batched


def batch_verdict(members: Any, answer: Any) -> dict[str, list[str]]:
    """Decide which brokers of a batch restart now, after kafka_restart_batches has checked it again.

    The largest group that can still restart together does so. The other brokers restart alone, at the end of the run.
    """
    members = untag_value(members)
    formed = read_batches(untag_value(answer), members)
    now = max((batch.hosts for batch in formed if batch.hosts[1:]), key=len, default=[])
    later = [host for host in members if host not in now]
    why = "; ".join(dict.fromkeys(batch.why for batch in formed if batch.why)) or "no other broker can join"
    lines = [f"{', '.join(later)}: taken out of this batch to restart alone later, because {why}."] if later else []
    return {"now": now, "later": later, "lines": lines}


def unfinished_hosts(hosts: Any, hostvars: Any, state: Literal["ready", "done"]) -> list[str]:
    """List the brokers that have begun their turn in a batch, but have not reached a state.

    A host that has become unreachable runs no `rescue`, so it is found only by the state in which it has stayed.
    """
    results = read_results(hostvars, hosts)
    return [host for host, result in results.items() if result.progress.get("state", state) != state]


def with_log_dirs(model: Any, host: Any, directories: Any) -> dict[str, Any]:
    """Return the model with other data directories for one broker.

    A broker whose replicas move to new directories restarts once with both the old and the new ones.
    """
    parsed = from_plain(model)
    node = replace(parsed.nodes[str(host)], log_dirs=untag_value(directories))
    return to_plain(replace(parsed, nodes={**parsed.nodes, node.name: node}))


def start_plan(
    model: Any,
    hostvars: Any,
    host: Any,
    hosts: Any,
    moment: Literal["plan", "release", "turn"],
    part: Literal["partitions", "copies", "verdict"],
    confirmed: Any = (),
) -> PartitionsQuestion | CopiesQuestion | StartVerdict:
    """Decide which brokers may start without losing messages, or tell the role kafka_start what to read for that.

    host: the node whose tasks read the others of its cluster.
    moment: `plan` judges the brokers that are stopped or whose directories change, `release` those that are held back, and `turn` the
        restart of `host`.
    part: the options of kafka_offline_info (`partitions`), then those of kafka_replica_info (`copies`), and last the `verdict`.
    confirmed: the hosts and topics whose messages are given up.

    The verdict names the hosts that are `starting` now, those that are `held` back first, and those that must start `unclean`. It has
    the options of kafka_fencing in `fencing` if brokers wait for each other only because none is fenced. If copies differ only in their
    last writes, `notes` announces an election, and `leaders` and `without` are the options of kafka_unclean_election. A stopped broker
    is elected through `fencing`, and is then listed in `tried`.
    """
    parsed = from_plain(model)
    starts = Starts(parsed, read_results(hostvars, list(parsed.nodes)), str(host), untag_value(hosts), str(moment))
    if part == "verdict":
        return starts.judge_round(
            select_confirmed("kafka_confirm_data_loss", untag_value(confirmed), parsed.nodes[str(host)].cluster)
        )
    return starts.ask_partitions() if part == "partitions" else starts.ask_copies()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_batch_question": batch_question,
            "_batch_verdict": batch_verdict,
            "_roll_turns": roll_turns,
            "_start_plan": start_plan,
            "_unfinished_hosts": unfinished_hosts,
            "_with_batches": with_batches,
            "_with_log_dirs": with_log_dirs,
        }
