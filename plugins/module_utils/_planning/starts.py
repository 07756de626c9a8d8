# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What to read before brokers start or restart, and the guard's verdict on the answers."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TypedDict

from .._base.endpoint import Endpoint
from .._base.next_step import AGAIN, NO_LIMIT, NextStep, Refusal, join_variables, list_steps
from .._base.text import shorten_names
from .._guard.actions import Disks, Known
from .._guard.known import parse_known
from .._guard.start_refusals import START, advise_replacement, lead_to_replace
from .._host.installation import find_predecessor
from .._host.replicas import parse_disks
from .._model.model import Model, Node
from .._model.results import HostResults, RunResults
from .._preflight.answers import find_reports, gather_answers
from .._recovery.last_writes import choose_leaders, drop_given_up
from .._recovery.start_order import Candidate, Round, plan_round
from .._results.host_report import HostReport
from .._results.starts import BrokerDirectories, FencingQuestion, LogLocation, OfflineInfoResult, StartVerdict
from .disks import find_disk_change

# When the guard is asked: for the plan, before a round of held brokers, and at a node's turn.
PLAN, RELEASE, TURN = "plan", "release", "turn"
# Kafka fences a stopped broker after broker.session.timeout.ms (9 s), and an election of the active controller takes some seconds.
SETTLE_SECONDS = 40


class PartitionsQuestion(TypedDict):
    """Whom to ask about the partitions, and the options of kafka_offline_info."""

    hosts: list[str]
    starting: list[int]
    restarting: list[int]
    through: str
    bootstrap: list[str]
    logs: list[LogLocation]
    timeout: int


class CopiesQuestion(TypedDict):
    """Which brokers' disks to read, and the options of kafka_replica_info."""

    partitions: list[str]
    cluster_id: str
    brokers: list[BrokerDirectories]


def is_held(node: Node, results: HostResults) -> bool:
    """Return whether a broker is held back now, and may be released: one in maintenance stays as it is."""
    is_skipped = node.maintenance or results.read_part("report", "report", "kafka_masked")
    return not is_skipped and bool(results.hold.get("held", results.read_part("report", "report", "kafka_held")))


def _is_blank(report: HostReport) -> bool:
    recorded = report["manifest"].get("directories") if report["manifest"] else None
    return recorded is None or any(item["path"] in recorded and not item["meta"] for item in report["directories"])


def _has_opened(node: Node, report: HostReport) -> bool:
    """Return whether a broker has opened its ports, which it does only after it has registered."""
    ports = set(node.ports.values()) - {Endpoint.parse(node.controller).port if node.controller else 0}
    return any(listener["port"] in ports for listener in report["listeners"])


def _describe_leaders(known: Known, leaders: dict[str, int]) -> list[str]:
    lines = []
    for node in sorted(set(leaders.values())):
        names = shorten_names((name for name, leader in leaders.items() if leader == node), 3)
        lines.append(
            f"Electing {known.name(node)} as the leader of {names}, because it has the longest copy. "
            "Every disk is whole, but the broker that Kafka would elect lacks the last writes."
        )
    return lines


@dataclass(frozen=True)
class Starts:
    """The starts of one cluster. `hosts` are those of the play; `host` is the one whose tasks read the others."""

    model: Model
    results: RunResults
    host: str
    hosts: Collection[str]
    moment: str

    @cached_property
    def nodes(self) -> list[Node]:
        """The nodes of the cluster."""
        return self.model.nodes_of(self.model.nodes[self.host].cluster)

    @cached_property
    def reports(self) -> dict[str, HostReport]:
        """The reports of those that answered, also outside the limit."""
        return find_reports(gather_answers(self.results)[0])

    @property
    def own(self) -> HostResults:
        """The results of the host that reads."""
        return self.results[self.host]

    @cached_property
    def candidates(self) -> dict[str, bool]:
        """The brokers that are to be judged, and whether each runs."""
        if self.moment == TURN:
            return {self.host: True}
        brokers = [
            node for node in self.nodes if node.is_broker and node.name in self.hosts and node.name in self.reports
        ]
        if self.moment == RELEASE:
            return {node.name: False for node in brokers if is_held(node, self.results[node.name])}
        if self.own.read_part("preflight", "nodes", self.host, "first_start"):
            return {}
        runs = {node.name: bool(self.reports[node.name]["kafka_active"]) for node in brokers}
        waiting = {node.name: False for node in brokers if self._waits_for_quorum(node)}
        others = {node.name: runs[node.name] for node in brokers if not runs[node.name] or self._changes_copies(node)}
        return {**waiting, **others}

    @cached_property
    def has_majority(self) -> bool:
        """Whether most controllers ran when the run began."""
        controllers = [node.name for node in self.nodes if node.is_controller]
        running = [host for host in controllers if host in self.reports and self.reports[host]["kafka_active"]]
        return 2 * len(running) > len(controllers)

    def _waits_for_quorum(self, node: Node) -> bool:
        """Return whether a broker really starts only when this run starts the controllers, even if it has a process."""
        report = self.reports[node.name]
        return not (self.has_majority or node.found_properties or find_predecessor(report) or _has_opened(node, report))

    def _changes_copies(self, node: Node) -> bool:
        return find_disk_change(node, self.results[node.name]).changes_copies

    @cached_property
    def view(self) -> OfflineInfoResult:
        """What a broker has said about the partitions, or else the best copy of the metadata log."""
        live = self.own.exposed
        recorded = [answer for answer in self.own.recorded.get("results", ()) if "end" in answer]
        unread: OfflineInfoResult = {"reason": live.get("reason") or "none runs", "names": [], "holders": []}
        return live if live.get("reason") == "" else max(recorded, key=lambda answer: answer["end"], default=unread)

    def ask_partitions(self) -> PartitionsQuestion:
        """Return whom to ask about the partitions, and how."""
        starting = [node.node_id for node in self.nodes if self.candidates.get(node.name) is False]
        restarting = [node.node_id for node in self.nodes if self.candidates.get(node.name) is True]
        answered = [node for node in self.nodes if node.name in self.reports]
        active = [node for node in answered if self.reports[node.name]["kafka_active"]]
        # A node of another installation lacks our library.
        own = [node for node in active if not find_predecessor(self.reports[node.name])]
        askers = [node.name for node in own if node.reaches_brokers]
        sources = active if self.moment == PLAN else answered
        # For the plan, the controllers may not run yet, and then no wait would end.
        is_live = self.moment != PLAN or self.has_majority
        return {
            "hosts": list(self.candidates),
            "starting": starting,
            "restarting": restarting,
            "through": next(iter(askers if self.moment == PLAN else self.candidates), ""),
            "bootstrap": [node.broker for node in sources if node.is_broker and node.node_id not in starting],
            "logs": [{"host": node.name, "directory": self._find_log(node)} for node in answered if node.is_controller],
            "timeout": SETTLE_SECONDS if is_live else 0,
        }

    def _find_log(self, node: Node) -> str:
        source = self.own.read_part("preflight", "nodes", node.name, "metadata_from")
        return str(source if source and self.moment == PLAN else node.metadata_log_dir)

    def ask_copies(self) -> CopiesQuestion:
        """Return which brokers' disks to read. If no partition is exposed, only held brokers are asked whether they are set up."""
        names = self.view["names"]
        brokers = [node for node in self.nodes if node.is_broker and node.name in self.reports]
        to_read = [node for node in brokers if names or (self.moment == RELEASE and node.name in self.candidates)]
        manifests = (self.reports[node.name]["manifest"] for node in self.nodes if node.name in self.reports)
        return {
            "partitions": names,
            "cluster_id": next(
                (manifest["cluster_id"] for manifest in manifests if manifest), self.view.get("cluster_id", "")
            ),
            "brokers": [{"host": node.name, "directories": self._list_directories(node)} for node in to_read],
        }

    def _list_directories(self, node: Node) -> list[str]:
        """Count the directories that the run empties before they leave."""
        is_later = self.moment != TURN and node.name in self.results
        return [*node.log_dirs, *(find_disk_change(node, self.results[node.name]).healthy if is_later else ())]

    def judge_round(self, confirmed: Collection[str]) -> StartVerdict:
        """Return the verdict; see the filter start_plan."""
        known = parse_known(self.view, self.nodes)
        answers = {answer["item"]["host"]: answer for answer in self.own.copies.get("results", ()) if "ends" in answer}
        disks = {self.model.nodes[host].node_id: parse_disks(answer) for host, answer in answers.items()}
        candidates = {
            self.model.nodes[host].node_id: Candidate(
                runs, self.moment != RELEASE or bool(answers[host].get("is_ready"))
            )
            for host, runs in self.candidates.items()
        }
        planned = plan_round(known, disks, candidates, frozenset(confirmed))
        starting = [known.name(node) for node in planned.starting]
        unclean = [known.name(node) for node in planned.unclean]
        stopped = [host for host, runs in self.candidates.items() if not runs]
        is_stuck = not planned.starting and not planned.unfenced
        elections = self._plan_elections(drop_given_up(known, disks, confirmed), disks, candidates) if is_stuck else {}
        can_go_on = bool(elections) or self._can_go_on(known, planned)
        refusals = self._find_unnamed(known) or ([] if can_go_on else planned.refusals)
        refusals = [Refusal(reason, self._fit_step(step)) for reason, step in refusals]
        verdict: StartVerdict = {
            "starting": self._limit_voters(starting) if self.moment == RELEASE else starting,
            "unclean": unclean,
            "fencing": self._ask_fencing(known, planned.unfenced, []),
            "held": [
                host
                for host in stopped
                if host not in starting or host in unclean or self.reports[host].get("kafka_held")
            ],
            "refusals": [{"reason": refusal.reason, "step": list_steps([refusal.step])[0]} for refusal in refusals],
            "lines": [f"{self.nodes[0].cluster}: {refusal.reason}." for refusal in refusals],
            "next_steps": list_steps(refusal.step for refusal in refusals),
        }
        verdict.update(elections if self.moment == RELEASE else {})
        return verdict

    def _plan_elections(self, known: Known, disks: dict[int, Disks], candidates: dict[int, Candidate]) -> StartVerdict:
        """Return the elections that let held brokers start: of those that serve, or else of one that is held itself."""
        is_lost = any(self.model.nodes[host].node_id in self.view.get("holders", ()) for host in self.blank)
        if is_lost or any(item.runs or not item.is_ready for item in candidates.values()):
            return {}
        leaders, tried = choose_leaders(known, disks, sorted(candidates)), self.own.starts.get("tried", [])
        if serving := {name: node for name, node in leaders.items() if node not in candidates}:
            return {
                "leaders": serving,
                "without": sorted(disks),
                "notes": _describe_leaders(known, serving),
                "tried": tried,
            }
        # Kafka may decline, so each broker gets one attempt.
        brokers = [node for node in leaders.values() if node not in tried][:1]
        own = {name: node for name, node in leaders.items() if node in brokers}
        fencing = self._ask_fencing(known, brokers, list(own))
        return {"fencing": fencing, "notes": _describe_leaders(known, own), "tried": tried + brokers} if fencing else {}

    def _ask_fencing(self, known: Known, brokers: list[int], partitions: list[str]) -> FencingQuestion:
        """Return a host with a current metadata log, and the options of kafka_fencing; nothing if no broker needs it."""
        answered = (node for node in self.nodes if node.name in self.reports and node.name not in self.candidates)
        serving = [node for node in answered if node.node_id in known.unfenced]
        if not brokers or not (serving or known.is_recorded):
            return {}
        log = self.view.get("item") or {"host": serving[0].name, "directory": serving[0].metadata_log_dir}
        return {
            **log,
            "controllers": [node.controller for node in self.nodes if node.is_controller and node.name in self.reports],
            "brokers": brokers,
            "partitions": partitions,
            "bootstrap": [node.broker for node in serving],
        }

    @cached_property
    def blank(self) -> list[str]:
        """The hosts that had lost a directory, or their manifest, when the run began."""
        return [node.name for node in self.nodes if node.name in self.reports and _is_blank(self.reports[node.name])]

    def _fit_step(self, step: NextStep) -> NextStep:
        """Return a step with a playbook that accepts the blank hosts, and starts brokers."""
        if step.playbook == "replace":
            return replace(step, variables=join_variables(step.variables, {"kafka_replace": ",".join(self.blank)}))
        if self.own.read_part("preflight", "nodes", self.host) is None:
            # A recovery has done its part by now.
            return lead_to_replace(replace(step, playbook=START) if step.playbook == AGAIN else step, self.blank)
        return replace(step, playbook=AGAIN, limit=NO_LIMIT) if step.playbook == START and self.blank else step

    def _can_go_on(self, known: Known, planned: Round) -> bool:
        """Return whether the run starts a node or has brokers fenced, after which it asks again."""
        controllers = (node.name for node in self.nodes if node.is_controller and node.name in self.hosts)
        starts_quorum = self.moment == PLAN and any(not self.reports[host]["kafka_active"] for host in controllers)
        fences = self.moment == PLAN and bool(planned.unfenced)
        return bool(planned.starting) or fences or (starts_quorum and known.is_recorded)

    def _limit_voters(self, hosts: list[str]) -> list[str]:
        """Keep only one of the nodes that run as controllers: they restart, and the quorum cannot spare two."""
        voters = [host for host in hosts if self.model.nodes[host].is_controller]
        return [host for host in hosts if host not in voters[1:]]

    def _find_unnamed(self, known: Known) -> list[Refusal]:
        """Refuse a blank host that has replicas and was not named: it has no record of its mounts, and one may be missing."""
        unknown = (host for host in self.candidates if self.own.read_part("preflight", "nodes", host, "is_unknown"))
        ids = [node for host in unknown if (node := self.model.nodes[host].node_id) in self.view.get("holders", ())]
        reason = f"{known.list_nodes(ids)} has replicas, but its host is blank: it was reinstalled, and its data disks may not be mounted"
        return [Refusal(reason, advise_replacement(known.join_nodes(ids)))] if ids and self.moment == PLAN else []
