# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Callback: a line for each stage, what changed, what the run waits for, and failures."""

from __future__ import annotations

DOCUMENTATION = r"""
name: short
type: stdout
short_description: Print a line for each stage, what changed, what the run waits for, and failures
version_added: 0.1.0
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Prints one line for each play that contacts a host, and one for the changes of each role.
  - After ten seconds of silence, says which task runs on which hosts, and for how long. In a rolling restart, also counts the nodes.
  - Prints each failure in full, once for all hosts that share it. Never hides a warning, an unreachable host, a diff or a debug message.
  - With C(-v), the output is that of P(ansible.builtin.default#callback).
extends_documentation_fragment:
  - kraftops.kafka.audience.public
  - ansible.builtin.default_callback
  - ansible.builtin.result_format_callback
requirements:
  - set as C(stdout_callback) in C(ansible.cfg), or in E(ANSIBLE_STDOUT_CALLBACK)
"""

EXAMPLES = r"""
ansible.cfg: |
  [defaults]
  stdout_callback = kraftops.kafka.short
"""

import threading
import time
from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any

from ansible import constants, context
from ansible.plugins.callback.default import CallbackModule as DefaultCallback

from ..plugin_utils import _output

# Actions that contact no host.
LOCAL = frozenset(
    [
        "add_host",
        "assert",
        "debug",
        "doctor_bundle",
        "doctor_report",
        "fail",
        "group_by",
        "include_role",
        "include_tasks",
        "include_vars",
        "meta",
        "option_check",
        "refuse",
        "set_fact",
        "show_text",
        "validate_argument_spec",
        "what_if_report",
    ]
)
# The groups of playbooks/stages/change.yml, whose plays are one rolling restart.
ROLL = ("kafka_roll_first", "kafka_roll_last", "kafka_roll_together")
# The keys of a failed result that repeat the message, or say nothing about the failure.
REPEATED = frozenset(
    [
        "ansible_facts",
        "ansible_loop_var",
        "assertion",
        "changed",
        "changed_steps",
        "evaluated_to",
        "failed",
        "item",
        "last_lines",
        "msg",
        "next_steps",
        "problems",
        "stderr_lines",
        "stdout_lines",
    ]
)


def read_part(result: Any, name: str) -> Any:
    """Return `host`, `task` or `result`; before ansible-core 2.19 they have only private names."""
    return getattr(result, name if hasattr(result, name) else f"_{name}")


def unless_verbose(method: Callable[..., None]) -> Callable[..., None]:
    """With -v, pass an event to Ansible's default output. Otherwise handle it under the lock, so that no progress line interrupts it."""

    @wraps(method)
    def handle(self: CallbackModule, *arguments: Any, **options: Any) -> None:
        if self._display.verbosity:
            getattr(DefaultCallback, method.__name__)(self, *arguments, **options)
            return
        with self._lock:
            method(self, *arguments, **options)

    return handle


def find_turns(play: Any) -> list[str]:
    """Return the nodes that take turns in a play, with those of the other plays of the same rolling restart."""
    if not play.serial:
        return []
    groups = play.get_variable_manager().get_vars(play=play)["groups"]
    hosts = [str(host) for host in play.hosts]
    roll: list[str] = []
    for name in ROLL:
        roll += map(str, groups.get(name, []))
    if set(hosts) <= set(roll):
        return roll
    return hosts if [str(size) for size in play.serial] == ["1"] else []


class CallbackModule(DefaultCallback):
    """Pass Ansible's events on to `Output`."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "kraftops.kafka.short"

    def __init__(self) -> None:
        """Start the clock."""
        super().__init__()
        self._started = time.monotonic()
        self._lock = threading.RLock()
        self._output = _output.Output(self._write)
        self._diff_host = ""
        self._last_lines: list[str] = []
        # A module cannot report while it waits, and Ansible sends no event meanwhile.
        self._watcher = threading.Thread(target=self._watch, daemon=True)

    @property
    def _now(self) -> float:
        return time.monotonic() - self._started

    def _watch(self) -> None:
        while True:
            time.sleep(1)
            with self._lock:
                self._output.show_progress(self._now)

    def _write(self, text: str, kind: str) -> None:
        colors = {
            _output.CHANGED: constants.COLOR_CHANGED,
            _output.FAILED: constants.COLOR_ERROR,
            _output.UNREACHABLE: constants.COLOR_UNREACHABLE,
            _output.WAITING: constants.COLOR_SKIP,
        }
        to_stderr = kind in (_output.FAILED, _output.UNREACHABLE) and self.get_option("display_failed_stderr")
        self._display.display(text, color=colors.get(kind), stderr=to_stderr)

    def _read(self, result: Any) -> tuple[str, Any, dict[str, Any]]:
        """Print the warnings of a result; return its host, task and values."""
        values = read_part(result, "result")
        self._handle_warnings(values)
        if values.get("last_lines") and values["last_lines"] not in self._last_lines:
            self._last_lines.append(values["last_lines"])
        return read_part(result, "host").get_name(), read_part(result, "task"), values

    def _name_host(self, result: Any) -> str:
        """Return the host of a message, or nothing if Ansible has only chosen it to run a task for all."""
        task = read_part(result, "task")
        return "" if task.run_once and task.action.rpartition(".")[2] in LOCAL else self.host_label(result)

    def _describe(self, values: Mapping[str, Any]) -> str:
        """Return the message of a result, followed by its other values."""
        rest = {key: value for key, value in values.items() if key not in REPEATED and value not in ("", None, [], {})}
        more = self._dump_results(rest, indent=2).strip("\n")
        message = values.get("msg", "")
        lines = [str(line) for line in message] if isinstance(message, list) else [str(message)]
        return "\n".join([*filter(None, lines), *([] if more.strip() == "{}" else [more])])

    def _show_note(self, result: Any, task: Any, values: dict[str, Any]) -> None:
        if self._run_is_verbose(result):
            self._clean_results(values, task.action)
            self._output.show_note(self._now, self._name_host(result), self._describe(values))

    def _show_failure(self, result: Any, values: dict[str, Any], ignored: bool) -> None:
        if not values.get("msg"):
            self._handle_exception(values)
        item = f"item {self._get_item_label(values)}: " if "ansible_loop_var" in values else ""
        self._output.show_failure(self._now, self._name_host(result), item + self._describe(values), ignored)

    def _print_task_banner(self, task: Any) -> None:
        if self._display.verbosity:
            super()._print_task_banner(task)
        else:
            self._output.show_diff_heading(self._now, self._diff_host)

    @unless_verbose
    def v2_playbook_on_play_start(self, play: Any) -> None:
        """Begin a stage."""
        if not self._watcher.is_alive():
            self._watcher.start()
        self._output.start_stage(self._now, play.get_name().strip(), find_turns(play), bool(context.CLIARGS["check"]))

    @unless_verbose
    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """Begin a task."""
        action = task.action.rpartition(".")[2]
        role = task._role.get_name(include_role_fqcn=False).rpartition(".")[2] if task._role else ""
        if action == "show_text":  # it prints by itself, and what happened before comes first
            self._output.show_changes(self._now)
        self._output.start_task(self._now, str(task.name or task.action).strip(), role, action in LOCAL)

    @unless_verbose
    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        """Begin a handler."""
        self.v2_playbook_on_task_start(task, False)

    @unless_verbose
    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        """Note a host that the run waits for. A prompt is not interrupted, and `meta` has no result."""
        if task.action.rpartition(".")[2] not in ("meta", "pause"):
            self._output.start_host(host.get_name())

    @unless_verbose
    def v2_runner_on_ok(self, result: Any) -> None:
        """Note a change; print a debug message."""
        host, task, values = self._read(result)
        self._output.end_host(
            self._now, host, changed=bool(values.get("changed")), steps=values.get("changed_steps", ())
        )
        if not (task.loop and "results" in values):
            self._show_note(result, task, values)

    @unless_verbose
    def v2_runner_on_skipped(self, result: Any) -> None:
        """Stop waiting for the host."""
        self._output.end_host(self._now, self._read(result)[0], ran=False)

    @unless_verbose
    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        """Print a failure, unless its loop items already did. Ansible does not count what a component has changed before it failed."""
        host, task, values = self._read(result)
        steps = values.get("changed_steps", ())
        self._output.end_host(self._now, host, changed=bool(steps), steps=steps)
        if not (task.loop and any(item.get("failed") for item in values.get("results", []))):
            self._show_failure(result, values, bool(ignore_errors))

    @unless_verbose
    def v2_runner_on_unreachable(self, result: Any) -> None:
        """Print why a host cannot be reached, even if the run continues."""
        host, task, values = self._read(result)
        self._output.end_host(self._now, host)
        if not (task.loop and "results" in values):
            self._show_unreachable(host, task, values)

    def _show_unreachable(self, host: str, task: Any, values: Mapping[str, Any]) -> None:
        why = " ".join(str(values.get("msg") or values.get("censored", "")).split())
        self._output.show_unreachable(self._now, str(task.delegate_to or host), why)

    @unless_verbose
    def v2_runner_item_on_ok(self, result: Any) -> None:
        """Print the debug message of an item."""
        self._show_note(result, *self._read(result)[1:])

    @unless_verbose
    def v2_runner_item_on_failed(self, result: Any) -> None:
        """Print the failure of an item."""
        host, task, values = self._read(result)
        if values.get("unreachable"):
            self._show_unreachable(host, task, values)
        else:
            self._show_failure(result, values, bool(task.ignore_errors))

    @unless_verbose
    def v2_runner_item_on_skipped(self, result: Any) -> None:
        """Print only warnings."""
        self._read(result)

    @unless_verbose
    def v2_on_file_diff(self, result: Any) -> None:
        """Print a diff as Ansible does, below its host and task."""
        self._diff_host = self.host_label(result)
        super().v2_on_file_diff(result)

    @unless_verbose
    def v2_playbook_on_stats(self, stats: Any) -> None:
        """Print the outcome, and then the next steps."""
        failed = any([*stats.failures.values(), *stats.dark.values()])
        self._output.finish(self._now, [host for host, count in stats.changed.items() if count], failed)
        for text in self._last_lines:
            self._write(text, _output.PLAIN)

    @unless_verbose
    def v2_playbook_on_include(self, included_file: Any) -> None:
        """Print nothing."""

    @unless_verbose
    def v2_playbook_on_no_hosts_matched(self) -> None:
        """Print nothing: a stage with nothing to do has no hosts."""

    @unless_verbose
    def v2_playbook_on_no_hosts_remaining(self) -> None:
        """Print nothing: the last line says that the run has failed."""

    @unless_verbose
    def v2_runner_retry(self, result: Any) -> None:
        """Print nothing: the lines of progress say that the run waits."""
