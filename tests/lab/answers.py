"""Recorded answers of modules, in the place of hosts: real playbooks and roles run from start to end, and no host is there.

Every module call of every action plugin goes through one method of Ansible's, `ActionBase._execute_module`. A recording writes down what
comes back from it (tools/record/answers.py), a replay answers in its place. What runs on the control node itself runs as ever.

A file of tests/fixtures/answers holds `origin` and `records`, each with the `module`, the `hosts` that gave this `answer`, and what tells
the question from others to that module, `asked`. An argument is named by its path: `files.path` are the paths of all files.
"""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import asdict, dataclass, field, replace
from fnmatch import fnmatch
from functools import partial
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).resolve().parents[1] / "fixtures" / "answers"
READERS = re.compile(
    r"\w+_info$|setup$|stat$|ping$|getent$|kafka_node_ready$|kafka_data_guard$|kafka_restart_(gate|batches)$"
)
# A time is written as its distance from the moment of the answer, so that it is as old whenever it is read.
AGO = "seconds ago: "
COMPARE = "Compare | Compare the components of this host"  # before anything is set up
MONTH = 30 * 24 * 3600
ABOUT_THE_CLUSTER = ("kafka_cluster_info", "kafka_partition_balance", "kafka_topics")
# Modules that also answer for another one if an option is set: the option, the key of that answer, and the other module. The parts
# are recorded, and changed by tests, under the other module's name.
PARTS = {
    "host_info": ("status", "node", "kafka_node_info"),
    "kafka_process_info": ("address", "live", "kafka_config_info"),
}
# What any module may answer, whatever it documents.
COMMON = {"changed", "failed", "msg", "next_steps", "rc", "unreachable"}

Answer = dict[str, Any]


@dataclass(frozen=True)
class Call:
    """What one host was asked."""

    host: str
    module: str
    arguments: dict[str, Any]
    check: bool = False
    task: str = ""

    @property
    def reads(self) -> bool:
        """Whether nothing can change by it."""
        return self.check or bool(READERS.match(self.module))


@dataclass(frozen=True)
class Record:
    """The answer of some hosts to one question; a name may be a pattern."""

    module: str
    hosts: list[str]
    answer: Answer
    asked: dict[str, Any] = field(default_factory=dict)
    after: str = ""
    """For a change to an answer: the task that any host must have been asked first."""

    def answers(self, call: Call) -> bool:
        """Whether this is what the host was asked."""
        return (
            self.module == call.module
            and any(fnmatch(call.host, host) for host in self.hosts)
            # As text, because ansible-core before 2.19 makes numbers in templates text.
            and all(str(find_argument(call, name)) == str(value) for name, value in self.asked.items())
        )


class UnknownQuestionError(Exception):
    """A module was asked what no recording has."""


def find_argument(call: Call, path: str) -> Any:
    """Return an argument by its path; `check` is whether the task runs in check mode, `task` its name."""
    about_the_task = {"check": call.check, "task": call.task}
    return about_the_task[path] if path in about_the_task else _descend(call.arguments, path.split("."))


def _descend(value: Any, names: list[str]) -> Any:
    if isinstance(value, list):
        return [_descend(item, names) for item in value]
    if not names or not isinstance(value, dict):
        return value
    return _descend(value.get(names[0]), names[1:])


def find_answer(records: Iterable[Record], changes: Iterable[Record], call: Call) -> Answer:
    """Return what was recorded, with the changes that a test makes to it."""
    found = [record for record in records if record.answers(call)]
    if not found:
        shown = json.dumps(call.arguments, sort_keys=True)[:2000]
        raise UnknownQuestionError(
            f"No recording has an answer of {call.host} to {call.module}{' in check mode' if call.check else ''}, "
            f"asked by the task '{call.task}' with {shown}. Record it: tests/lab/answers.py"
        )
    answer: Answer = json.loads(json.dumps(max(found, key=lambda record: len(record.asked)).answer))
    for change in changes:
        if change.answers(call):
            unknown = change.answer.keys() - answer.keys() - COMMON
            if unknown:
                raise UnknownQuestionError(f"{call.module} answers no {', '.join(sorted(unknown))}: {sorted(answer)}")
            answer = merge_answers(answer, change.answer)
    return answer


def merge_answers(old: Any, new: Any) -> Any:
    """Return the old one with what the new one says of it. A list is replaced, or changed at some places: {"0": …}."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {**old, **{key: merge_answers(old.get(key), value) for key, value in new.items()}}
    if isinstance(old, list) and isinstance(new, dict):
        return [merge_answers(item, new.get(str(place), {})) for place, item in enumerate(old)]
    return new


def write_times(value: Any, now: float) -> Any:
    """Return the same with each time of the last or next month as its distance from now."""
    if isinstance(value, dict):
        return {key: write_times(item, now) for key, item in value.items()}
    if isinstance(value, list):
        return [write_times(item, now) for item in value]
    if isinstance(value, (int, float)) and not isinstance(value, bool) and abs(value - now) < MONTH:
        return f"{AGO}{now - value:.0f}"
    return value


def read_times(value: Any, now: float) -> Any:
    """Return the same with the times of now."""
    if isinstance(value, dict):
        return {key: read_times(item, now) for key, item in value.items()}
    if isinstance(value, list):
        return [read_times(item, now) for item in value]
    if isinstance(value, str) and value.startswith(AGO):
        return now - float(value.removeprefix(AGO))
    return value


def read_recording(name: str) -> tuple[dict[str, Any], list[Record]]:
    """Return where a recording comes from, with the variables that its cluster was set up with, and what was answered."""
    found = json.loads((FOLDER / f"{name}.json").read_text("utf-8"))
    return found["origin"], [Record(**record) for record in found["records"]]


def read_lines(journal: Path) -> list[dict[str, Any]]:
    """Return what a run has written down, in order."""
    # What follows the last line break is a line that another process is still writing.
    return [json.loads(line) for line in journal.read_bytes().split(b"\n")[:-1]] if journal.exists() else []


def read_calls(journal: Path) -> list[Call]:
    """Return what the hosts were asked, in order."""
    return [Call(**line["call"]) for line in read_lines(journal) if "call" in line]


def write_line(path: Path, line: Mapping[str, Any]) -> None:
    """Add a line as a whole: many processes do so at once."""
    with path.open("ab", buffering=0) as stream:
        stream.write(json.dumps(line).encode() + b"\n")


# --- In Ansible's process. ---
def intercept_calls(answer: Callable[[Call, Callable[[], Answer]], Answer]) -> None:
    """Let `answer` answer for all hosts but this machine; it gets the call, and the function that would make it."""
    from ansible.plugins.action import ActionBase

    execute = ActionBase._execute_module

    def execute_module(
        action: Any, module_name: str | None = None, module_args: Any = None, *others: Any, **options: Any
    ) -> Answer:
        carry_out = partial(execute, action, module_name, module_args, *others, **options)
        if action._connection.transport == "local":
            return dict(carry_out())
        task, variables = action._task, options.get("task_vars") or {}
        call = Call(
            host=str(task.delegate_to or variables["inventory_hostname"]),
            module=str(module_name or task.action).rpartition(".")[2],
            arguments=json.loads(json.dumps(task.args if module_args is None else module_args, default=str)),
            check=bool(task.check_mode),
            task=str(task.name),
        )
        return answer(call, carry_out)

    ActionBase._execute_module = execute_module


def replay_calls(
    recording: str,
    journal: str,
    changes: Iterable[Mapping[str, Any]],
    dies: Mapping[str, str],
    added: Iterable[Mapping[str, Any]] = (),
    twins: Mapping[str, str] | None = None,
) -> None:
    """Answer from a recording and the `added` records, and keep a journal.

    `dies` has hosts that answer nothing from a task on, `twins` those that answer like a recorded one.
    """
    from ansible.errors import AnsibleConnectionFailure

    records = [*read_recording(recording)[1], *(Record(**record) for record in added)]
    for twin, host in (twins or {}).items():
        records += [replace(record, hosts=[twin]) for record in records if host in record.hosts]
    # Any node tells the same about the whole cluster.
    records += [replace(record, hosts=["*"]) for record in records if record.module in ABOUT_THE_CLUSTER]
    changed, path = [Record(**change) for change in changes], Path(journal)

    def answer(call: Call, _carry_out: Callable[[], Answer]) -> Answer:
        write_line(path, {"call": asdict(call)})
        last = dies.get(call.host)
        if last is not None and any((earlier.host, earlier.task) == (call.host, last) for earlier in read_calls(path)):
            raise AnsibleConnectionFailure("No route to host")
        done = {"", *(earlier.task for earlier in read_calls(path))} if any(item.after for item in changed) else {""}
        due, (option, key, other) = (
            [item for item in changed if item.after in done],
            PARTS.get(call.module, ("", "", "")),
        )
        try:
            found = find_answer(records, due, call)
            if call.arguments.get(option) and found.get("state", {}).get("running", True):
                found[key] = find_answer(records, due, replace(call, module=other))
        except UnknownQuestionError as problem:
            write_line(path, {"problem": str(problem)})  # a task may ignore its failure, a test may not
            raise
        return {"changed": False, **read_times(found, time.time())}

    intercept_calls(answer)


def differ_everywhere(found: Answer) -> Answer:
    """Return what component_info answers, as if every component differed, so that all roles are run.

    But for the log shipper: it is switched off, and its role would remove what is not there.
    """
    components = found["components"].items()
    return {**found, "components": {name: {**state, "changed": name != "log_shipper"} for name, state in components}}


def record_calls(journal: str, set_up: bool = False) -> None:
    """Write down what the hosts answer; `set_up` lets the playbook set up all components, although nothing differs."""

    def answer(call: Call, carry_out: Callable[[], Answer]) -> Answer:
        found = carry_out()
        plain = {key: value for key, value in found.items() if not key.startswith("_ansible") and key != "invocation"}
        said = write_times(json.loads(json.dumps(plain, default=str)), time.time())
        _option, key, other = PARTS.get(call.module, ("", "", ""))
        if key in said:
            write_line(Path(journal), {"call": asdict(replace(call, module=other)), "answer": said.pop(key)})
        write_line(Path(journal), {"call": asdict(call), "answer": said})
        return differ_everywhere(found) if set_up and call.task == COMPARE else found

    intercept_calls(answer)
