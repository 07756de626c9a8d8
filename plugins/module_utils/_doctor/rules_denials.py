# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about requests that the authorizer denies."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.units import format_duration
from .._results.logs import Denial
from .case import Case, Host
from .case_state import Reading
from .judge_positions import MINUTE
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule

SHOWN = 3
# An application may give up at its first denial, so a denial counts back to about the time when the group last moved.
SLACK_SECONDS = 60
CHECK = f"{PLAYBOOK}users --check"


def measure_standstill(case: Case, reading: Reading) -> int:
    """Return for how many seconds, at least, a group has not moved in a topic; 0 if it moves, or no message waits for it."""
    waits = max((position.find_wait(case.limits.lag_ignored) for position in reading.positions), default=0)
    if not waits or (reading.idle is not None and reading.idle < case.pace.scale_seconds(MINUTE)):
        return 0
    return max(waits, reading.known) if reading.idle is None else reading.idle


def find_stalled_groups(case: Case, host: Host, denial: Denial) -> set[str]:
    """Return the groups that make no progress, and need the permission that was denied."""
    request, state = (denial["operation"].upper(), denial["kind"]), case.state
    if state is None or request not in (("READ", "Group"), ("DESCRIBE", "Group"), ("READ", "Topic")):
        return set()
    age = host.symptoms["time"] - denial["last"]
    return {
        reading.group
        for reading in state.readings
        if denial["name"] == (reading.group if denial["kind"] == "Group" else reading.topic)
        and (seconds := measure_standstill(case, reading))
        and age <= seconds + SLACK_SECONDS
        and not case.policy_of(reading.group, reading.topic).ignore
        # If the members are elsewhere, the denied client is not one of them.
        and denial["address"] in (state.groups[reading.group].members or [denial["address"]])
    }


@make_rule(Stage.CLIENT, "KafkaAuthorizationDenials")
def find_reading_denied(case: Case) -> Iterator[Finding]:
    """Find denials that stall a group."""
    for host, _node in case.nodes:
        for denial in host.logs.get("denials") or []:
            if groups := find_stalled_groups(case, host, denial):
                ago = format_duration(max(int(host.symptoms["time"] - denial["last"]), 0))
                yield Finding(
                    [host.name],
                    f"{denial['user']} may not {denial['operation']} {denial['kind'].lower()} {denial['name']}",
                    [f"{denial['count']} x denied from {denial['address']}, most recently {ago} ago"],
                    "Grant the permission in kafka_users, or remove the deny rule from kafka_acls, "
                    "and run kraftops.kafka.users. Then start the "
                    "application, if it has given up. This command shows what differs from the inventory",
                    CHECK,
                    explains=frozenset(Subject("group", name) for name in groups) | {Subject("login", denial["user"])},
                    is_minor=True,
                )


@make_rule(Stage.CLIENT, "KafkaAuthorizationDenials")
def find_writing_denied(case: Case) -> Iterator[Finding]:
    """Find producers that are being denied now."""
    for host, _node in case.nodes:
        for denial in host.rejections.get("denials", []):
            advice = "Grant the permission in kafka_users, or remove the deny rule from kafka_acls"
            if denial["operation"].upper() == "CREATE":
                advice = "The topic does not exist. Declare it in kafka_topics, or correct the client"
            yield Finding(
                [host.name],
                f"{denial['user']} may not {denial['operation']} {denial['kind'].lower()} {denial['name']}",
                [f"{denial['count']} x denied by the ACLs from {denial['address']} in {host.rejections['seconds']} s"],
                advice,
                CHECK,
                about=frozenset([Subject("client", denial["user"])]),
                weight=denial["count"],
            )


@make_rule(Stage.RISK, "KafkaAuthorizationDenials")
def find_requests_denied(case: Case) -> Iterator[Finding]:
    """Find the other clients that lack the permissions for their requests."""
    for host, _node in case.nodes:
        denials = [item for item in host.logs.get("denials") or [] if not find_stalled_groups(case, host, item)]
        if denials:
            evidence = [
                "{count} x {user} from {address} may not {operation} {kind} {name}".format_map(item)
                for item in denials[:SHOWN]
            ]
            what = f"requests were denied in the last {format_duration(case.seconds)}"
            advice = "Grant the permission in kafka_users, or stop the client"
            logins = frozenset(Subject("login", item["user"]) for item in denials[:SHOWN])
            yield Finding([host.name], what, evidence, advice, CHECK, explains=logins)
