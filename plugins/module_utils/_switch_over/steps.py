# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of a switch-over on a worker's host. Each reads the clusters anew, so that it can follow a killed run."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field
from typing import Optional
from urllib.parse import quote

from .._admin.access import AclEntry
from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.next_step import AGAIN, NextStep, list_steps
from .._base.text import count_things, shorten_names
from .._base.waiting import Wait
from .._connect.logins import hide_secrets
from .._connect.mirror_checks import compare_history
from .._connect.mirror_client import ClusterClient, name_partitions
from .._connect.mirror_config import TARGET, RunningMirror
from .._connect.mirror_lag import read_positions
from .._connect.rest import Rest, RestError
from .._results.mirror import MirrorLag
from .._results.switch_over import SwitchResult
from .acls import compare_users
from .connectors import COPYING, DONE, HALTED, MirrorConnectors
from .offsets import Placement, Survey, list_active, place_groups
from .survey import Backlog, read_backlog, read_survey

DIFFERENCES, REPEATS, LOST = "kafka_confirm_mirror", "kafka_confirm_repeats", "kafka_confirm_source_lost"
# How long the mirror may take to catch up, and how long the source's ends must stand still with and without a denial.
DRAIN_SECONDS, DENIED_SECONDS, QUIET_SECONDS = 30, 3, 30
UNFENCED = "Nothing is fenced on the source: stop its producers, and keep them from writing there again."


@dataclass(frozen=True)
class Request:
    """The options of the module kafka_switch_over, whose documentation explains them."""

    mirror: str
    confirmed: Mapping[str, Sequence[str]]
    secured: bool = False
    source: SwitchResult = field(default_factory=SwitchResult)
    target: SwitchResult = field(default_factory=SwitchResult)
    inspected: SwitchResult = field(default_factory=SwitchResult)
    lags: Sequence[MirrorLag] = ()
    is_drill: bool = False


class SwitchOver:
    """One step. It collects all problems, so that one command can confirm them together."""

    def __init__(self, rest: Rest, request: Request) -> None:
        """Read the mirror; raise RestError."""
        self._rest, self._request = rest, request
        self._connectors = MirrorConnectors(rest, request.mirror)
        self._running = RunningMirror(request.mirror, self._connectors.configs[0])
        self._target = self._running.config[f"{TARGET}alias"]
        self._topics, self._is_lost = request.inspected.get("topics", []), request.inspected.get("is_lost", False)
        self._is_resumed = request.inspected.get("phase", self._connectors.phase) == HALTED
        self._changed = False
        self._lines: list[str] = []
        self._problems: list[str] = []
        self._asked: dict[str, str] = {}

    def run(self, step: str) -> SwitchResult:
        """Carry out a step, and return its outcome."""
        steps = {"inspect": self._inspect, "stop": self._stop, "commit": self._commit, "cancel": self._cancel}
        try:
            if self._connectors.phase != DONE:
                steps[step]()
            elif step == "cancel":
                self._problems.append("The switch-over is complete, so it cannot be cancelled.")
        except (AdminError, RestError) as error:
            self._problems.append(f"The switch-over cannot continue: {hide_secrets(str(error))}.")
        phase, servers = self._connectors.phase, self._running.config[f"{TARGET}bootstrap.servers"]
        if phase == DONE and not self._problems:
            self._lines.append(f"The switch-over is complete. Applications now use {self._target} at {servers}.")
        return {
            "changed": self._changed,
            "passed": not self._problems,
            "phase": phase,
            "is_lost": self._is_lost,
            "topics": self._topics,
            "lines": self._lines,
            "msg": "\n".join(self._problems),
            "next_steps": list_steps(self._advise(step) if self._problems else ()),
        }

    def _inspect(self) -> None:
        """Find every obstacle while applications can still write."""
        try:
            ends = self._read_backlog().ends
        except AdminError as error:
            self._is_lost = True
            self._topics = sorted({topic for topic, _number in read_positions(self._rest, self._running)})
            lag = describe_last_lag(self._request.lags)
            self._ask(
                LOST,
                f"The source cannot be read: {error}. Messages that were not copied will be missing on the target. {lag}",
            )
            self._lines.append("Groups that have no offset on the target need auto.offset.reset=earliest.")
        else:
            self._topics = sorted({topic for topic, _number in ends})
            wait = Wait(0 if self._is_resumed else DRAIN_SECONDS, pause=1)
            self._check_backlog(
                wait.poll(self._read_backlog, lambda backlog: not describe_backlog(backlog, ends)), ends
            )
            self._compare()
        if "acls" not in self._request.source:
            if self._request.secured and not self._is_lost:
                self._ask(LOST, "No broker's host of the source answers, so writes cannot be denied there.")
            self._lines.append(UNFENCED)
        self._place_groups()
        if self._request.is_drill and not self._problems:
            self._lines.append(
                f"The drill has passed for {count_things(len(self._topics), 'topic')}. Nothing was changed."
            )

    def _stop(self) -> None:
        """Wait until the source stands still and is copied, and stop the mirror."""
        if "acls" not in self._request.source:
            self._lines.append(UNFENCED)
        if not self._is_lost and not self._is_resumed:
            self._drain()
            self._place_groups()
        if not self._problems:
            self._changed = True
            self._connectors.stop()

    def _commit(self) -> None:
        """Commit the offsets, verify them and the source, and end the switch-over."""
        placements = self._place_groups()
        if self._problems:
            return
        self._changed = True
        with ClusterClient.open_target(self._running) as target:
            for name, placement in placements.items():
                target.commit(name, placement.offsets)
            stored = {name: group.offsets for name, group in target.read_groups(self._running.matches_group).items()}
        if wrong := [
            name for name, placement in placements.items() if placement.offsets.items() - stored.get(name, {}).items()
        ]:
            self._problems.append(
                f"The target does not have the offsets that were committed for {shorten_names(wrong)}."
            )
        if not self._is_lost:
            backlog = self._read_backlog()
            self._check_backlog(backlog, backlog.ends)
        if not self._problems:
            self._connectors.finish()
            self._lines.append(f"Committed the offsets of {count_things(len(placements), 'group')} on the target.")

    def _cancel(self) -> None:
        self._changed = self._connectors.phase == HALTED
        if not self._request.is_drill:
            self._connectors.resume()
        self._lines.append("Check mode cancels nothing." if self._request.is_drill else "The mirror copies again.")

    def _read_backlog(self) -> Backlog:
        return read_backlog(self._running, read_positions(self._rest, self._running))

    def _check_backlog(self, backlog: Backlog, ends: Mapping[Name, int]) -> None:
        text = describe_backlog(backlog, ends)
        if text and self._connectors.phase == COPYING:
            self._problems.append(
                f"After {DRAIN_SECONDS} s, the source still has {text}. Run kraftops.kafka.doctor to see why."
            )
        elif text:
            self._ask(LOST, f"The mirror has stopped, but the source has {text}. They will be missing on the target.")

    def _drain(self) -> None:
        is_denied = "acls" in self._request.source
        quiet = DENIED_SECONDS if is_denied else QUIET_SECONDS
        backlog = self._read_backlog()
        wait, moved = Wait(DRAIN_SECONDS), list[Name]()
        for _attempt in wait:
            before, backlog = backlog.ends, self._read_backlog()
            if backlog.ends != before:
                moved = sorted({name for name, _end in backlog.ends.items() ^ before.items()})
                wait.note_progress()
            if (moved and not is_denied) or (wait.idle >= quiet and not describe_backlog(backlog, backlog.ends)):
                break
        if wait.idle < quiet:
            self._problems.append(f"The source still takes writes in {name_partitions(moved)}. Stop their producers.")
        else:
            self._check_backlog(backlog, backlog.ends)
        if new := {topic for topic, _number in backlog.ends} - {*self._topics}:
            self._problems.append(f"The source has new topics, which were not compared: {shorten_names(sorted(new))}.")

    def _compare(self) -> None:
        copies, differences = {topic: self._running.name_target(topic) for topic in self._topics}, []
        with ClusterClient.open_source(self._running) as source, ClusterClient.open_target(self._running) as target:
            if missing := [
                copy for topic, copy in copies.items() if target.topics.get(copy, 0) < source.topics.get(topic, 0)
            ]:
                self._problems.append(
                    f"The target lacks partitions of {shorten_names(missing)}. Wait until the mirror has created them."
                )
            kept = target.read_configs(copy for copy in copies.values() if copy in target.topics)
            for topic, config in source.read_configs(topic for topic in copies if copies[topic] in kept).items():
                differences += [
                    f"{copies[topic]} keeps less ({key})" for key in compare_history(config, kept[copies[topic]])
                ]
                if target.topics[copies[topic]] > source.topics[topic]:
                    differences.append(f"{copies[topic]} has more partitions")
            groups = {name: name for name in source.read_groups(self._running.matches_group)}
        if "acls" in self._request.source and "acls" in self._request.target:
            before, after = (
                [AclEntry(*acl) for acl in side["acls"]] for side in (self._request.source, self._request.target)
            )
            differences += compare_users(before, after, "topic", copies) + compare_users(before, after, "group", groups)
        else:
            self._lines.append("Users were not compared. Check that the applications can log in to the target.")
        if differences:
            self._ask(DIFFERENCES, f"The target differs from the source: {shorten_names(differences)}.")

    def _place_groups(self) -> dict[str, Placement]:
        opened = nullcontext() if self._is_lost else ClusterClient.open_source(self._running)
        with opened as source, ClusterClient.open_target(self._running) as target:
            survey = read_survey(self._running, self._topics, source, target)
        placements = place_groups(survey, self._is_lost)
        if self._is_resumed and (survey.written or placements.keys() & list_active(survey.target_groups)):
            return self._keep_offsets(survey, placements)
        # Applications run during a drill, so their groups are active and behind.
        notes = self._lines if self._request.is_drill else self._problems
        for side, groups in (("source", survey.source_groups), ("target", survey.target_groups)):
            if active := [name for name in list_active(groups) if name in placements or not groups[name].offsets]:
                notes.append(
                    f"Before the switch-over, stop the consumers of these groups on the {side}: {shorten_names(active)}."
                )
        if survey.written:
            self._lines.append(
                f"The target has messages that are not from the source in {name_partitions(sorted(survey.written))}."
            )
        busy = list_active(survey.source_groups)
        if repeating := [name for name, placement in placements.items() if placement.repeats and name not in busy]:
            text = f"These groups may read messages again on the target: {shorten_names(repeating)}."
            self._ask(REPEATS, text, [] if self._is_lost or self._request.is_drill else repeating)
        return placements

    def _keep_offsets(self, survey: Survey, placements: dict[str, Placement]) -> dict[str, Placement]:
        """Only fill gaps: applications have moved after a killed run, and the offsets may be their own."""
        self._lines.append("Applications already use the target, so its existing offsets are left unchanged.")
        gaps, ahead = {}, []
        for name in sorted(placements.keys() - list_active(survey.target_groups)):
            existing = survey.target_groups[name].offsets if name in survey.target_groups else {}
            if missing := {
                partition: offset for partition, offset in placements[name].offsets.items() if partition not in existing
            }:
                gaps[name] = placements[name]._replace(offsets=missing)
            if any(existing.get(partition, 0) > offset for partition, offset in placements[name].offsets.items()):
                ahead.append(name)
        if ahead:
            self._lines.append(
                f"Unless these groups have read on the target, they may skip messages; rewind them: {shorten_names(ahead)}."
            )
        return gaps

    def _ask(self, variable: str, text: str, names: Optional[list[str]] = None) -> None:
        """Report a risk, and refuse unless a variable confirms it for the mirror, or for all `names`."""
        # A group's name may have the commas and colons that separate confirmations.
        items = [self._request.mirror] if names is None else [quote(name, safe="") for name in names]
        if missing := [
            f"{self._target}:{item}" for item in items if item not in self._request.confirmed.get(variable, ())
        ]:
            self._asked[variable] = ",".join(missing)
        (self._problems if missing else self._lines).append(text)

    def _advise(self, step: str) -> Iterator[NextStep]:
        if step == "cancel" and self._connectors.phase == DONE:
            yield NextStep("To move back, declare a mirror in the other direction, as docs/mirrors.md describes")
            return
        if self._asked:
            yield NextStep("Only if you accept what is listed above", AGAIN, self._asked)
        yield NextStep("When you have corrected the problems that are listed above", AGAIN)
        if self._connectors.phase == HALTED:
            text = "Only if no application uses the target yet, resume the mirror and allow writes on the source"
            yield NextStep(text, AGAIN, {"kafka_switch_over_cancel": self._target})


def describe_backlog(backlog: Backlog, ends: Mapping[Name, int]) -> str:
    """Return what keeps the messages before some offsets from the target; an empty string if they are all there."""
    parts = []
    for what, offsets in (("open transactions", backlog.open), ("uncopied messages", backlog.uncopied)):
        if partitions := [name for name, offset in offsets.items() if offset < ends.get(name, 0)]:
            parts.append(f"{what} in {name_partitions(partitions)}")
    return ", and ".join(parts)


def describe_last_lag(lags: Sequence[MirrorLag]) -> str:
    """Return the newest of the workers' measurements as a sentence."""
    if not lags:
        return "The lag is unknown, because no worker that answers has measured it."
    lag = max(lags, key=lambda measured: measured["time"])
    messages = count_things(sum(topic["messages"] for topic in lag["topics"].values()), "message")
    seconds = max((topic["seconds"] for topic in lag["topics"].values()), default=0)
    moment = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(lag["time"]))
    text = f"The last known lag was {messages} and {seconds:.0f} s, at {moment}."
    if lag["stale_groups"]:
        text += f" These groups had old or no offsets on the target: {shorten_names(lag['stale_groups'])}."
    return text
