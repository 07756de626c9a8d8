# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about clients that a quota slows down."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.text import count_things
from .._base.units import format_duration
from .._results.doctor import (
    DelayedClient,
)
from .._space.brake import describe_holders
from .case import Case, Host
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule

# By Kafka's name of a quota: its setting, and whether it can slow down a consumer.
QUOTAS = {
    "Produce": ("producer_byte_rate", False),
    "Fetch": ("consumer_byte_rate", True),
    "Request": ("request_percentage", True),
    "ControllerMutation": ("controller_mutation_rate", False),
}
# A client that runs at its quota on purpose waits briefly. At this multiple of the alert's threshold, it is far over its quota.
HEAVY = 10
# Kafka forgets a delay after 30 to 60 s, even while it lasts.
REMEMBERED_SECONDS = 30
DESCRIBE = "sudo kafka-configs --describe"


def name_client(delayed: DelayedClient) -> str:
    """Return the user or client that a quota applies to. Kafka names only the parts that the quota has."""
    names = {"user": delayed["user"], "client id": delayed["client"]}
    parts = [f"{noun} {name}" for noun, name in names.items() if name]
    return " with ".join(parts) or "clients without an id"


def find_slowed_groups(case: Case, delayed: DelayedClient) -> set[str]:
    """Return the groups with waiting messages that a client is in: by its client id, or else by the ACLs of its user."""
    state = case.state
    if state is None or not QUOTAS[delayed["quota"]][1]:
        return set()
    waiting = {
        reading.group: state.groups[reading.group]
        for reading in state.readings
        if any(position.find_wait(case.limits.lag_ignored) for position in reading.positions)
        and not case.policy_of(reading.group, reading.topic).ignore
    }
    # A permission for all groups says nothing about any of them.
    rights = [right for right in delayed["rights"] if right[1] != "*"]
    allowed = set()
    for pattern, name in rights:
        allowed |= {group for group in waiting if (group.startswith(name) if pattern == "prefixed" else group == name)}
    if not delayed["client"]:
        return {name for name in allowed if waiting[name].has_members}
    is_limited = bool(rights) and len(rights) == len(delayed["rights"])
    return {name for name in (allowed if is_limited else waiting) if delayed["client"] in waiting[name].clients}


def describe_quota_change(case: Case, setting: str) -> str:
    """Return how to set a quota, as the end of a sentence. The inventory of a plaintext cluster cannot declare any."""
    if case.is_plaintext:
        entity = "--entity-type clients --entity-name <client id>"
        return f"on a broker (sudo kafka-configs --alter {entity} --add-config {setting}=<value>)"
    return "in kafka_users or kafka_quotas and run kraftops.kafka.users"


def advise_quota(case: Case, setting: str) -> str:
    """Return what to do about a quota that is reached."""
    return (
        f"Raise {setting} {describe_quota_change(case, setting)}, or reduce the client's load. "
        "This command shows the quotas, including those that were set by hand"
    )


def describe_delay(case: Case, host: Host, delayed: DelayedClient) -> Iterator[Finding]:
    """Yield the finding for one client on one node, unless its delay is short and does no harm."""
    groups, setting = find_slowed_groups(case, delayed), QUOTAS[delayed["quota"]][0]
    if groups or delayed["ms"] > case.limits.throttle_ms:
        kinds = ["users"] * bool(delayed["user"]) + ["clients"] * bool(delayed["client"] or not delayed["user"])
        yield Finding(
            [host.name],
            f"the quota {setting} slows down {name_client(delayed)}",
            [f"requests over the quota wait {format_duration(delayed['ms'] / 1000)} on average"],
            advise_quota(case, setting),
            DESCRIBE + "".join(f" --entity-type {kind}" for kind in kinds),
            about=frozenset([Subject("client", name_client(delayed))]),
            explains=frozenset(Subject("group", name) for name in groups),
            is_minor=delayed["ms"] < HEAVY * case.limits.throttle_ms,
        )


def describe_held(case: Case, host: Host) -> Iterator[Finding]:
    """Yield a finding for connections that have waited for so long that Kafka no longer knows whose they are."""
    named = {delayed["quota"] for delayed in host.metrics.get("delayed") or []}
    for quota, count in (host.metrics.get("held") or {}).items():
        if count > 0 and quota in list_own_quotas(case) and quota not in named:
            held = count_things(count, "connection")
            yield Finding(
                [host.name],
                f"the quota {QUOTAS[quota][0]} blocks a client",
                [f"it has held {held} for more than {REMEMBERED_SECONDS} seconds; Kafka no longer reports the client"],
                advise_quota(case, QUOTAS[quota][0]),
                f"{DESCRIBE} --entity-type users; {DESCRIBE} --entity-type clients; "
                f"{DESCRIBE} --entity-type users --entity-type clients",
                about=frozenset([Subject("client", "")]),
            )


def list_own_quotas(case: Case) -> list[str]:
    """Return the quotas that the user has set. While the brake is on, it is what delays producers."""
    return [quota for quota in QUOTAS if quota != "Produce" or not (case.state and case.state.brake)]


@make_rule(Stage.CLIENT, "KafkaDiskBrakeOn")
def find_brake_on(case: Case) -> Iterator[Finding]:
    """Find the brake that keeps producers from filling the disks."""
    if case.state and case.state.brake:
        yield Finding(
            case.name_nodes(int(name) for name in case.state.brake if name.isdecimal()),
            "the brake is on, so applications can hardly write",
            [describe_holders(case.state.brake, {node.node_id: host.name for host, node in case.nodes})],
            "Enlarge the disks, or shorten a topic's retention in kafka_topics. This run names the largest topics",
            f"{PLAYBOOK}free_space",
        )


@make_rule(Stage.CLIENT, "KafkaClientsThrottled")
def find_quota_reached(case: Case) -> Iterator[Finding]:
    """Find clients that a quota delays, the longest delay first."""
    delays = []
    for host, _node in case.nodes:
        delays += [(host, item) for item in host.metrics.get("delayed") or []]
    for host, delayed in sorted(delays, key=lambda pair: -pair[1]["ms"]):
        yield from describe_delay(case, host, delayed) if delayed["quota"] in list_own_quotas(case) else ()
    for host, _node in case.nodes:
        yield from describe_held(case, host)
