# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the short output says, and when. It knows neither Ansible nor a clock: the callback reports events and the time."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field

from ..module_utils._base.text import count_things, shorten_changes, shorten_names
from ..module_utils._base.text_block import text_block

PLAIN, CHANGED, FAILED, UNREACHABLE, WAITING = "plain", "changed", "failed", "unreachable", "waiting"
# Seconds of silence before a line says what the run waits for. For the same task, the pauses double up to the longest.
FIRST_PAUSE, LONGEST_PAUSE = 10, 60
MANY_SHORT = 30  # the same, if no single task is slow
NAMED_HOSTS, NAMED_TASKS = 3, 3
INDENT = " " * 8


@dataclass
class Task:
    """The task that runs now."""

    name: str = ""
    role: str = ""
    local: bool = True
    """Whether it contacts no host. A stage with only such tasks gets no line."""
    started: float = 0
    pause: float = FIRST_PAUSE
    running: list[str] = field(default_factory=list)
    texts: dict[tuple[str, str], list[str]] = field(default_factory=dict)
    """For each failure or note that was printed, by kind and text, the further hosts that have the same."""

    @property
    def action(self) -> str:
        """The name without the part of the role, which stands before the bar."""
        return self.name.rpartition(" | ")[2]


class Output:
    """The lines of one run. Times are seconds since its start."""

    def __init__(self, write: Callable[[str, str], None]) -> None:
        """Take the function that prints a text of a kind."""
        self._write = write
        self._check = False
        self._stage, self._stage_started, self._last_line = "", 0.0, 0.0
        self._turns: Sequence[str] = ()
        self._taken: dict[tuple[str, ...], list[str]] = {}
        self._members: list[str] = []
        self._task = Task()
        self._changes: dict[str, list[str]] = {}
        self._changed: set[str] = set()
        self._unreachable: dict[tuple[str, str], None] = {}

    def start_stage(self, now: float, name: str, turns: Sequence[str], check: bool) -> None:
        """Begin a play. `turns` are all nodes that take turns, or empty."""
        self.end_task(now)
        self.show_changes(now)
        self._stage, self._stage_started, self._turns, self._members, self._check = name, now, turns, [], check

    def start_task(self, now: float, name: str, role: str, local: bool) -> None:
        """Begin a task. The changes of one role share a line."""
        self.end_task(now)
        if role != self._task.role:
            self.show_changes(now)
        self._task = Task(name, role, local, now)

    def start_host(self, host: str) -> None:
        """Note that the task runs on a host."""
        self._task.running.append(host)
        if host in self._turns and host not in self._members:
            self._members.append(host)
            taken = self._taken.setdefault(tuple(self._turns), [])
            taken += [] if host in taken else [host]

    @property
    def _turn(self) -> str:
        """The nodes whose turn it is, with their place among all; empty outside a turn."""
        if not self._members:
            return ""
        first, count = self._taken[tuple(self._turns)].index(self._members[0]) + 1, len(self._members)
        place = f"nodes {first} to {first + count - 1}" if count > 1 else f"node {first}"
        return f"{shorten_names(self._members)} ({place} of {len(self._turns)})"

    def end_host(
        self, now: float, host: str, *, ran: bool = True, changed: bool = False, steps: Sequence[str] = ()
    ) -> None:
        """Note that the task has ended on a host, or was skipped there. The `steps` that it has changed are named instead of it."""
        if host in self._task.running:
            self._task.running.remove(host)
        if ran and not self._task.local:
            self._show_stage(now)
        self._changed.update([host] if changed else [])
        for name in (steps or [self._task.action]) if changed else ():
            self._changes.setdefault(name, []).append(host)

    def end_task(self, now: float) -> None:
        """Name the hosts whose failure or note was the same as one that is printed."""
        texts, self._task.texts, self._task.running = self._task.texts, {}, []
        for (kind, _text), hosts in texts.items():
            if hosts:
                self._say(now, kind, f"the same on {', '.join(hosts)}")

    def show_failure(self, now: float, host: str, text: str, ignored: bool = False) -> None:
        """Print a failure whole, unless this task has printed the same. Without a host, it is that of the whole run."""
        where = f" on {host}" if host else ""
        head = f"FAILED{where}{' (ignored)' if ignored else ''}: {self._task.name}"
        self._show_once(now, FAILED, host, [head, *(f"  {line}" for line in text.splitlines())])

    def show_note(self, now: float, host: str, text: str) -> None:
        """Print what a task has to say, unless it has printed the same."""
        self._show_once(
            now, PLAIN, host, [f"{host}: {text}" if host and host not in text else text], text.replace(host, "")
        )

    def show_unreachable(self, now: float, host: str, text: str) -> None:
        """Print why a host cannot be reached, once in a run: later stages try it again."""
        if (host, text) not in self._unreachable:
            self._unreachable[host, text] = None
            self._say(now, UNREACHABLE, f"UNREACHABLE: {host}: {text}")

    def show_diff_heading(self, now: float, host: str) -> None:
        """Say whose diff follows."""
        self._say(now, PLAIN, f"diff on {host}: {self._task.name}")

    def show_changes(self, now: float) -> None:
        """Print the changes that were collected; tasks that changed the same hosts share a line."""
        changes, self._changes = self._changes, {}
        tasks: dict[tuple[str, ...], list[str]] = {}
        for task, hosts in changes.items():
            tasks.setdefault(tuple(sorted(set(hosts))), []).append(task)
        verb = "would change" if self._check else "changed"
        role = f"{self._task.role} on " if self._task.role else ""
        for names, actions in tasks.items():
            self._say(now, CHANGED, f"{verb} {role}{name_hosts(names)}: {shorten_changes(actions, NAMED_TASKS)}")

    def show_progress(self, now: float) -> None:
        """Say what the run waits for, if it has been silent for too long."""
        task = self._task
        silence = now - self._last_line
        if not task.running or silence < task.pause or (now - task.started < FIRST_PAUSE and silence < MANY_SHORT):
            return
        task.pause = min(2 * task.pause, LONGEST_PAUSE)
        self._show_stage(now)
        hosts = self._turn if len(self._members) == 1 else name_hosts(task.running)
        self._write(f"{format_clock(now)}   {hosts}: {task.action} ({now - task.started:.0f} s so far)", WAITING)
        self._last_line = now

    def finish(self, now: float, changed: Collection[str], failed: bool) -> None:
        """Print the last line."""
        self.end_task(now)
        self.show_changes(now)
        silent = list(dict.fromkeys(host for host, _text in self._unreachable))
        verb = "would change" if self._check else "changed"
        hosts = sorted(self._changed.union(changed))
        parts = [f"{verb} {name_hosts(hosts) if hosts else 'nothing'}"]
        parts += [f"could not reach {shorten_names(silent)}"] if silent else []
        outcome = "FAILED (see above)" if failed else "Finished"
        self._write(f"{format_clock(now)} {outcome}: {'; '.join(parts)}.", FAILED if failed else PLAIN)

    def _show_once(self, now: float, kind: str, host: str, lines: list[str], text: str = "") -> None:
        key = (kind, text or "\n".join(lines[1:]))
        if key in self._task.texts:
            self._task.texts[key] += [host] if host else []
            return
        self._task.texts[key] = []
        self.show_changes(now)
        self._say(now, kind, *lines)

    def _show_stage(self, now: float) -> None:
        if self._stage:
            turn = f": {self._turn}" if self._turn else ""
            self._write(f"{format_clock(self._stage_started)} {self._stage}{turn}", PLAIN)
            self._stage, self._last_line = "", now

    def _say(self, now: float, kind: str, *lines: str) -> None:
        self._show_stage(now)
        # A failure is not wrapped, so that it can be searched for.
        indented = [INDENT + line for line in lines]
        self._write(text_block(indented, width=120) if kind in (PLAIN, CHANGED) else "\n".join(indented), kind)
        self._last_line = now


def name_hosts(hosts: Sequence[str]) -> str:
    """Return the names of a few hosts, or the number of many."""
    return ", ".join(hosts) if len(hosts) <= NAMED_HOSTS else count_things(len(hosts), "host")


def format_clock(seconds: float) -> str:
    """Return the time since the start of the run in minutes and seconds."""
    return f"[{int(seconds // 60):02}:{int(seconds % 60):02}]"
