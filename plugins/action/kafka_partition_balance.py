# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_partition_balance step by step, to show progress while the task runs, and to remove throttles at its end.

Nothing runs on the host between two steps. If the run is killed, no further step is taken and the current batch continues with its
throttle; the report shows it, and the next run finishes it.
"""

from __future__ import annotations

import time
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils._balance.next_steps import CATCH_UP, CLEAN_UP, LOWER_THROTTLE, advise_restart
from ..module_utils._balance.progress import Done, Progress
from ..module_utils._balance.report import plan_batches
from ..module_utils._base.next_step import DIAGNOSE, NextStep, list_steps
from ..module_utils._base.text import count_things
from ..module_utils._base.units import format_duration
from ..module_utils._results.balance import (
    BalanceResult,
    PlainBatch,
)
from ..module_utils._run.owner import is_over

MODULE = "kraftops.kafka.kafka_partition_balance"
NAMED = 5
# After the last batch, plan again until the plan is empty, to include topics that were created in the meantime.
ROUNDS = 3
# Moves without progress for this long are stopped: a target is down, or producers write more than the throttle allows.
STALLED_SECONDS = 600


class StoppedError(Exception):
    """The execution has stopped; the message has the reason."""

    def __init__(self, reason: str, *steps: NextStep) -> None:
        """Keep the next steps; if there are none, suggest the doctor."""
        super().__init__(reason)
        self.steps = steps or (DIAGNOSE,)


def read_steps(answer: BalanceResult) -> list[NextStep]:
    """Return the next steps that the module has named."""
    return [NextStep(**step) for step in answer.get("next_steps", ())]


class ActionModule(ActionBase):
    """Report and plan on the host; with `execute` or `cancel`, control the execution from here."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result; after an execution, the report of the new state."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self._vars = task_vars or {}
        self._moved = False
        self._done = Done()
        self._paused: list[str] = []
        # All plans of an execution use its first measurement, so that noise cannot make one take back another.
        self._measured: dict[str, dict[str, int]] = {}
        wanted = {name: self._truth(name) for name in ("execute", "cancel")}
        try:
            if self._task.check_mode or not any(wanted.values()):
                result.update(self._step("look"))
                return result
            if wanted["cancel"]:
                self._cancel()
            else:
                self._execute()
            report = self._step("look")
            done = self._done.lines() or ["nothing was changed"]
            result.update(report, changed=self._moved, done=done, lines=["done:", *done, "now:", *report["lines"]])
        except StoppedError as reason:
            done = self._done.lines()
            before = f". Completed before that: {'; '.join(done)}" if done else ""
            result.update(
                failed=True,
                changed=self._moved,
                done=done,
                msg=f"{reason}{before}",
                next_steps=list_steps(reason.steps),
            )
        if self._paused:
            why, step = advise_restart(self._paused)
            result["next_steps"] = [*result.get("next_steps", []), *list_steps([step])]
            if result.get("failed"):
                result["msg"] += f". {why}"
            else:
                result["lines"].append(why)
        return result

    def _truth(self, name: str) -> bool:
        return str(self._task.args.get(name, False)).lower() in ("true", "yes", "1", "on")

    def _step(self, step: str, **arguments: PlainBatch) -> BalanceResult:
        """Do one step on the host; a failure stops the execution. Do nothing for a killed run, because another may have taken over."""
        if is_over():
            raise StoppedError("the run has ended in the meantime")
        answer: BalanceResult = self._execute_module(
            module_name=MODULE,
            module_args={**self._task.args, **(self._measured if step == "look" else {}), "step": step, **arguments},
            task_vars=self._vars,
        )
        if answer.get("failed") or answer.get("unreachable"):
            raise StoppedError(f"{step}: {answer.get('msg', 'the host does not answer')}", *read_steps(answer))
        self._paused += answer.get("paused", [])
        if "rates" in answer:
            self._measured = {"rates": answer["rates"]}
        return answer.copy()

    def _say(self, text: str) -> None:
        self._display.display(f"  {text}")

    def _cancel(self) -> None:
        """Revert all running moves."""
        done = self._step("cancel")
        self._moved = bool(done["back"])
        if done["problems"]:
            raise StoppedError("; ".join(done["problems"]), CLEAN_UP)
        outcome = f"cancelled the move of {count_things(done['back'], 'partition')} and removed all throttles"
        self._done.others.append(outcome)
        self._say(outcome)

    def _execute(self) -> None:
        """Finish running moves, then plan and execute."""
        report = self._step("look")
        if report["under_way"]["moves"] or report["under_way"]["disk_moves"]:
            self._say("resuming the moves of an earlier run")
            self._carry_out({**report["under_way"], "adopted": True}, "earlier moves")
        elif report["throttled"]:
            self._say("removing the throttles of an earlier run")
            self._finish()
            self._moved = True
            self._done.others.append("removed the throttles of an earlier run")
        for attempt in range(ROUNDS):
            report = self._step("look")
            if report["impossible"]:
                raise StoppedError("; ".join(report["impossible"]), *read_steps(report))
            if not report["planned"]:
                return
            for line in () if attempt else report.get("traffic", ()):
                self._say(line)
            parts = list(plan_batches(report["plan"], max(int(self._task.args.get("batch", 20)), 1)))
            for number, work in enumerate(parts, 1):
                self._carry_out(work, f"batch {number} of {len(parts)}")

    def _carry_out(self, work: PlainBatch, what: str) -> None:
        """Start one batch and watch it until it is done; remove its throttles in any case."""
        copies = bool(work["disk_moves"]) or any(set(move["after"]) - set(move["before"]) for move in work["moves"])
        # A step that fails midway may have set throttles; one that refuses has not.
        progress, begun = Progress(what, work), True
        try:
            answer = self._step("begin", work=work)
            if answer["refused"]:
                begun = False
                raise StoppedError(f"{what} was not started: {answer['refused']}", *read_steps(answer))
            self._moved = True
            if answer["problems"]:
                raise StoppedError(f"{what}: {'; '.join(answer['problems'][:NAMED])}")
            self._watch(work, progress)
        except StoppedError as reason:
            if begun and copies:
                raise StoppedError(f"{reason}{self._put_back(work)}", *reason.steps) from reason
            raise
        self._done.add(work)
        if copies:
            self._finish()

    def _watch(self, work: PlainBatch, progress: Progress) -> None:
        most = int(self._task.args.get("network", 50)) / 100
        while True:
            seen = self._step("watch", work=work)
            now = time.monotonic()
            self._say(progress.line(seen["left"], seen["copied"], now))
            if not seen["left"]:
                return
            idle = progress.idle(seen["left"], seen["came"], now)
            if seen["away"]:
                raise StoppedError(f"stopped: these brokers are not serving: {', '.join(seen['away'])}")
            if idle > STALLED_SECONDS:
                raise StoppedError(f"stopped: the moving replicas have received no data for {format_duration(idle)}")
            if seen["behind"]:
                names = ", ".join(seen["behind"][:NAMED])
                raise StoppedError(
                    f"stopped: {len(seen['behind'])} other partitions are falling behind: {names}", CATCH_UP
                )
            busy = {name: part for name, part in seen["network"].items() if part > most}
            if busy:
                links = ", ".join(f"{name} uses {part:.1%} of its link" for name, part in sorted(busy.items()))
                raise StoppedError(f"stopped: {links}, but kafka_balance_network allows {most:.0%}", LOWER_THROTTLE)

    def _finish(self) -> None:
        done = self._step("finish")
        if done["problems"]:
            raise StoppedError("cannot remove all throttles: " + "; ".join(done["problems"][:NAMED]), CLEAN_UP)

    def _put_back(self, work: PlainBatch) -> str:
        """Revert a batch; return a sentence about the result."""
        try:
            problems = self._step("cancel", work=work)["problems"]
        except StoppedError as problem:
            problems = [str(problem)]
        if problems:
            reasons = "; ".join(problems[:NAMED])
            return f". Not all moves could be reverted (the report lists them): {reasons}"
        return ". The batch was reverted and its throttles removed"
