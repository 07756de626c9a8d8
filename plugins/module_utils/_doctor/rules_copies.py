# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about brokers that wait: for their quorum, or because they must not simply be started."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.next_step import AGAIN, NextStep, merge_steps
from .._guard.actions import Known, Start
from .._guard.known import parse_known
from .._guard.start_refusals import CONFIRM
from .._guard.starts import Kind, find_losses
from .._host.hold import CONTROLLER, HOLD_FILE
from .._recovery.last_writes import are_whole
from .._recovery.start_order import Candidate, Round, plan_round
from .ask_copies import find_disks, find_view, list_stopped
from .case import Case
from .rule import PLAYBOOK, Finding, Stage, format_step, make_rule

# These conditions clear by themselves, or when another broker starts.
PASSING = (Kind.COUNTED, Kind.WAITS)
START_OTHERS = NextStep(
    "This command starts only the nodes that can start without data loss, and then says what to do", "site"
)
ELECT_LONGEST = NextStep(
    "This is usual after a power failure or on a full disk, and other brokers have those writes. "
    "This command lets the longest copies lead, and starts all brokers",
    "site",
)


def choose_step(known: Known, planned: Round) -> NextStep:
    """Return what site.yml would do first, or else the step with which it would end."""
    if planned.starting or known.is_recorded:
        return START_OTHERS
    step = merge_steps(refusal.step for refusal in planned.refusals)[0]
    if CONFIRM in step.variables:
        # The doctor may have read only some hosts, and none of its commands deletes anything.
        return NextStep(
            f"{step.text}. This command discards no data; at its end, it prints the command that does", "site"
        )
    return NextStep(step.text, "site") if step.playbook in (AGAIN, "") else step


@make_rule(Stage.PROCESS, "KafkaNodeDown")
def find_quorum_awaited(case: Case) -> Iterator[Finding]:
    """Find brokers that have given up waiting for the quorum, and are not back."""
    what = "the broker is waiting for the quorum"
    advice = "Bring the controllers back, and the brokers follow by themselves. This command starts stopped nodes"
    if case.quorums:
        what = "the broker gave up waiting for the quorum, which has a leader now"
        advice = "Wait a minute. If this persists, check that it can reach the controllers and log in, then start it"
    for host, _node in case.nodes:
        recovery = host.process.get("recovery")
        is_admitted = host.answers or (recovery and recovery["recovering"])
        if host.unit and host.gave_up and not host.held and not is_admitted:
            evidence = [host.symptoms["last_words"], f"kafka.service is {host.unit['state']}"]
            yield Finding([host.name], what, evidence, advice, f"{PLAYBOOK}site")


@make_rule(Stage.PROCESS, "KafkaOfflinePartitions")
def find_copy_short(case: Case) -> Iterator[Finding]:
    """Find stopped brokers whose start the guard would refuse because of their copies."""
    disks = find_disks(case)
    if not disks:
        return
    known = parse_known(find_view(case), [node for _host, node in case.nodes])
    stopped = [node for node in list_stopped(case) if node in disks]
    short = [
        node for node in stopped if any(loss.kind not in PASSING for loss in find_losses(Start(node, disks), known))
    ]
    if short:
        planned = plan_round(known, disks, dict.fromkeys(stopped, Candidate()), frozenset())
        is_whole = are_whole(known, disks)
        step = ELECT_LONGEST if is_whole else choose_step(known, planned)
        state = "only lacks the last writes" if is_whole else "is missing or incomplete"
        yield Finding(
            case.name_nodes(short),
            f"partitions are waiting for a broker whose copy {state}",
            [refusal.reason for refusal in planned.refusals],
            f"Do not start Kafka there with systemctl, and do not reboot. {step.text}",
            format_step(step),
        )


@make_rule(Stage.PROCESS, "KafkaNodeDown")
def find_broker_held(case: Case) -> Iterator[Finding]:
    """Find brokers that a run has held back."""
    for host, _node in case.nodes:
        if host.held:
            evidence = [f"a run has written {HOLD_FILE}, because starting the broker could lose messages"]
            if host.held == CONTROLLER and host.runs:
                evidence.append("the node runs as a controller only")
            advice = "Do not delete that file. This command starts the broker, or says what the broker is waiting for"
            yield Finding([host.name], "the broker is held back", evidence, advice, f"{PLAYBOOK}site")
