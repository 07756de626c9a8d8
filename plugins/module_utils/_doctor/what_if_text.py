# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The answers of what-if as text."""

from __future__ import annotations

from collections.abc import Sequence

from .._base.problems import list_hosts
from .._base.text import count_things, shorten_names
from .._base.units import format_size
from .._model.model import Node
from .case_state import State
from .what_if import OFFLINE, UNCLEAN, UNDER_MINIMUM, Fate, LoadForecast, LossForecast

FATES: dict[Fate, str] = {
    OFFLINE: "offline",
    UNDER_MINIMUM: "without acks=all writes",
    UNCLEAN: "losing messages in an unclean election",
}
GROUPS = {
    "cannot_read": "cannot read",
    "get_nothing_new": "get no new messages",
    "cannot_commit": "cannot commit or rebalance",
}
SHOWN_BROKERS = 10


def name_loss(answer: LossForecast) -> str:
    """Return the racks and hosts whose loss a question assumes."""
    hosts = list_hosts(answer["hosts"], 6)
    return f"rack {', '.join(answer['racks'])} ({hosts})" if answer["racks"] else hosts


def summarize_answer(answer: LossForecast) -> str:
    """Return the outcome in one line."""
    parts = [] if answer["quorum"]["survives"] else ["the quorum is lost"]
    parts += [
        f"{count_things(len(answer[fate]), 'partition')} {words}" for fate, words in FATES.items() if answer[fate]
    ]
    return "; ".join(parts) or "clients can continue"


def render_answer(cluster: str, answer: LossForecast) -> list[str]:
    """Return the whole answer to one question."""
    quorum = answer["quorum"]
    then = (
        "it survives" + (", after an election" * quorum["election"])
        if quorum["survives"]
        else "LOST, so no leader is elected"
    )
    lines = [
        f"{cluster} without {name_loss(answer)}: {summarize_answer(answer)}.",
        f"  quorum: {quorum['left']} of {quorum['voters']} voters are left: {then}",
    ]
    for fate, words in FATES.items():
        if topics := answer["topics"][fate]:
            lines.append(f"  {words}: {shorten_names((f'{topic} ({count})' for topic, count in topics.items()), 12)}")
    lines += [
        f"  groups that {words}: {shorten_names(answer['groups'][key], 12)}"
        for key, words in GROUPS.items()
        if answer["groups"][key]
    ]
    busiest = sorted(answer["load"], key=lambda load: load["leaders"][0] - load["leaders"][1])
    moved = [load for load in busiest if load["leaders"][0] != load["leaders"][1]]
    lines += [
        "  leader load on the remaining brokers:" if moved else "  no other broker would lead more partitions",
        *map(_render_load, moved[:SHOWN_BROKERS]),
    ]
    return lines + ([f"    and {len(moved) - SHOWN_BROKERS} more brokers"] if len(moved) > SHOWN_BROKERS else [])


def _render_load(load: LoadForecast) -> str:
    sizes, rates = map(format_size, load["bytes"]), load["messages_per_second"]
    return "    {}: {} -> {} partitions, {} -> {}, {:.0f} -> {:.0f} messages a second".format(
        load["broker"], *load["leaders"], *sizes, *rates
    )


def render_survey(cluster: str, answers: Sequence[LossForecast]) -> list[str]:
    """Return the racks and hosts whose loss would hurt."""
    racks = sum(bool(answer["racks"]) for answer in answers)
    tried = f"{count_things(racks, 'rack')} and {count_things(len(answers) - racks, 'host')}"
    hurting = [answer for answer in answers if answer["hurts"]]
    if not hurting:
        return [f"{cluster}: clients can continue after the loss of any one of {tried}."]
    lines = [f"{cluster}: of {tried}, the loss of these would hurt:"]
    for answer in hurting:
        names: set[str] = set()
        for counts in answer["topics"].values():
            names.update(counts)
        topics = shorten_names(sorted(names), 4)
        lines.append(f"  {name_loss(answer)}: {summarize_answer(answer)}" + (f" ({topics})" if topics else ""))
    first = hurting[0]
    example = (
        f"kafka_what_if_rack={first['racks'][0]}" if first["racks"] else f"kafka_what_if_hosts={first['hosts'][0]}"
    )
    return [*lines, f"To see the affected groups and the load, ask about one rack or host: -e {example}"]


def render_present(cluster: str, state: State, nodes: Sequence[Node]) -> list[str]:
    """Return what is wrong already, since the answers come on top of it."""
    voters = state.quorum["voters"] if state.quorum else []
    caught_up = {voter["node_id"] for voter in voters if voter["caught_up"]}
    down = [node.name for node in nodes if node.node_id not in (state.serving if node.is_broker else caught_up)]
    stopped = sum(item.leader < 0 or state.is_under_minimum(item) for item in state.partitions)
    facts = [f"{list_hosts(down)} out of service"] if down else []
    facts += [f"{count_things(stopped, 'partition')} offline or rejecting writes with acks=all"] if stopped else []
    silent = [node.name for node in nodes if node.node_id in state.silent]
    lines = []
    if facts:
        lines.append(
            f"{cluster} already has {' and '.join(facts)}. The effects below are in addition to that; run kraftops.kafka.doctor."
        )
    if silent:
        lines.append(f"{list_hosts(silent)} did not answer, so the groups and the load there are missing below.")
    return lines
