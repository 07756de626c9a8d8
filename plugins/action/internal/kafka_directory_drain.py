# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_directory_drain step by step, to show progress while the task runs, and to clean up after a failure.

If the run is killed, the moves that have begun continue with their throttle, and the next run finishes the work.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._balance.next_steps import advise_restart
from ...module_utils._balance.progress import Progress
from ...module_utils._base.next_step import AGAIN, NextStep, Refusal, list_steps
from ...module_utils._base.text import count_things
from ...module_utils._base.units import format_duration, format_size
from ...module_utils._run.owner import is_over

MODULE = "kraftops.kafka.kafka_directory_drain"


class StoppedError(Exception):
    """The work has stopped."""

    def __init__(self, reason: str, step: NextStep) -> None:
        """Keep the reason and the next step."""
        super().__init__(reason)
        self.refusal = Refusal(reason, step)


class Tally:
    """The replicas that the steps have seen so far."""

    def __init__(self, what: str) -> None:
        """Start with none."""
        self.sizes: dict[str, int] = {}
        self.lowest: dict[str, int] = {}
        self.advanced = 0.0
        self.progress = Progress(what, {"moves": [], "disk_moves": [], "elections": []})

    def add_step(self, sizes: Mapping[str, int], left: Mapping[str, int], now: float) -> None:
        """Count a step. A replica that grows faster than it is copied receives data for ever, so only a new minimum counts as progress."""
        lowest = {name: min(remaining, self.lowest.get(name, remaining)) for name, remaining in left.items()}
        if not self.lowest or any(lowest.get(name) != before for name, before in self.lowest.items()):
            self.advanced = now
        self.lowest = lowest
        self.sizes.update(sizes)

    def format_line(self, left: Mapping[str, int], now: float) -> str:
        """Return the line for this moment."""
        self.progress.several, self.progress.total = len({*self.sizes, *left}), sum(self.sizes.values())
        return self.progress.line(len(left), self.progress.total - sum(left.values()), now)


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return what was moved; after a failure, the state in which the broker is left, and the next step."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self._vars = task_vars or {}
        self._changed = False
        host = str(self._vars.get("inventory_hostname") or f"broker {self._task.args.get('node_id')}")
        try:
            result.update(self._drain(host))
        except StoppedError as stopped:
            reason, step = stopped.refusal
            result.update(
                failed=True, msg=f"{host}: {reason}{self._stop(host)}. {step.text}.", next_steps=list_steps([step])
            )
        return {**result, "changed": self._changed}

    def _step(self, step: str) -> dict[str, Any]:
        """Do one step on the host. Do nothing for a killed run, because another may have taken over."""
        if is_over():
            raise StoppedError("the run has ended in the meantime", NextStep("Start it again", AGAIN))
        answer = self._execute_module(
            module_name=MODULE, module_args={**self._task.args, "step": step}, task_vars=self._vars
        )
        self._changed |= bool(answer.get("changed"))
        if answer.get("failed") or answer.get("unreachable"):
            way_out = NextStep("Correct that, and the next run continues where this one stopped", AGAIN)
            way_out = next((NextStep(**given) for given in answer.get("next_steps", ())), way_out)
            raise StoppedError(str(answer.get("msg", "the host does not answer")).rstrip("."), way_out)
        return dict(answer)

    def _drain(self, host: str) -> dict[str, Any]:
        tally = Tally(f"{host}, emptying data directories")
        healthy: set[str] = set()
        while True:
            seen, now = self._step("move"), time.monotonic()
            tally.add_step(seen["sizes"], seen["left"], now)
            healthy.update(seen["healthy"])
            # The replicas of a failed directory vanish from Kafka's answer just like those that have moved.
            failed = ", ".join(sorted(healthy - set(seen["emptied"])))
            if failed:
                step = NextStep("Run again to check which replicas were still on the failed disk", AGAIN)
                raise StoppedError(f"{failed} failed while it was being emptied", step)
            if tally.sizes and not self._task.check_mode:
                self._display.display(f"  {tally.format_line(seen['left'], now)}")
            if not seen["left"]:
                return {"moved": len(tally.sizes), "bytes": sum(tally.sizes.values()), "emptied": seen["emptied"]}
            if now - tally.advanced > seen["stall_timeout"]:
                rest = f"{count_things(len(seen['left']), 'replica')} with {format_size(sum(seen['left'].values()))}"
                advice = "Raise the throttle if producers write faster than it allows, or else look for errors in the broker's server.log"
                raise StoppedError(
                    f"no move has made progress for {format_duration(now - tally.advanced)}, with {rest} to go",
                    NextStep(advice, AGAIN),
                )

    def _stop(self, host: str) -> str:
        """Cancel the moves and remove the throttle; return sentences about what that leaves behind."""
        if self._task.check_mode:
            return ""
        try:
            stopped = self._step("stop")
        except StoppedError:
            return ". If moves are running, they continue with their throttle, which the next run removes"
        text = ""
        if moving := stopped["still_moving"]:
            text += f". Kafka did not cancel these moves, which continue without a throttle: {moving}"
        if stopped.get("paused"):
            text += (
                f". {advise_restart([host]).reason}. The run that finishes the move restarts it; "
                f"if you put the directories back into kafka_log_dirs instead, run kraftops.kafka.rolling_restart with --limit {host}"
            )
        return text
