"""Run playbooks in forks of one process that has imported Ansible already: each takes a third less CPU time.

A child does what the command `ansible-playbook` does, with the environment of its test. One request a line on standard input:
{"arguments": [...], "environment": {...}, "folder": ..., "stdout": ..., "stderr": ...}; one answer a line: the exit code.
With `replay`, the arguments of tests/lab/answers.py, no host is asked.
"""

from __future__ import annotations

import atexit
import cProfile
import ctypes
import gc
import importlib
import json
import os
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import ansible
from ansible import constants
from ansible.cli import playbook
from ansible.executor.task_executor import TaskExecutor
from ansible.plugins.loader import callback_loader
from ansible.utils.collection_loader import _collection_finder as finder

from tests.lab.answers import replay_calls

ROOT = Path(__file__).resolve().parents[3]
COLLECTION = ROOT / ".collections/ansible_collections/kraftops/kafka"

# What nearly every run loads; a release of ansible-core that lacks one loads what it has instead.
PLUGINS = """
action.fail action.normal action.set_fact callback.default connection.local connection.ssh filter.core filter.encryption filter.mathstuff
filter.urls filter.urlsplit inventory.auto inventory.host_list inventory.ini inventory.script inventory.toml inventory.yaml lookup.template
shell.sh strategy.linear test.core test.files test.mathstuff test.uri vars.host_group_vars
"""
LIMIT_SECONDS = 900
SET_CHILD_SUBREAPER = 36  # prctl(2)


def preload() -> None:
    """Import Ansible's own plugins; parse and compile what each run needs again."""
    for name in PLUGINS.split():
        try:
            importlib.import_module(f"ansible.plugins.{name}")
        except ImportError:
            continue
    # Both names are looked up in the module that uses them.
    finder._meta_yml_to_dict = parse_once(finder._meta_yml_to_dict)
    finder.compile = compile_once()


def parse_once(parse: Callable[[bytes, Any], Any]) -> Callable[[bytes, Any], Any]:
    """Return the function that reads a collection's meta/runtime.yml, with the large one of Ansible itself read already."""
    large = (Path(ansible.__file__).parent / "config/ansible_builtin_runtime.yml").read_bytes()
    parsed = parse(large, None)
    return lambda data, content_id: parsed if data == large else parse(data, content_id)


def compile_once() -> Callable[..., Any]:
    """Return `compile`, with the plugins of this collection compiled already; one that has changed since is compiled again."""
    known = {}
    for path in COLLECTION.glob("plugins/**/*.py"):
        source = path.read_bytes()
        known[str(path), source] = compile(source, str(path), "exec", dont_inherit=True)

    def find_or_compile(source: Any, filename: str, *arguments: Any, **options: Any) -> Any:
        return known.get((filename, source)) or compile(source, filename, *arguments, **options)

    return find_or_compile


def count_calls(path: Path) -> None:
    """Let the run and each of its tasks add their numbers of function calls to a file. Unlike time, they are the same on any machine."""
    profile, run_task = cProfile.Profile(subcalls=False, builtins=False), TaskExecutor.run

    def count() -> int:
        return sum(entry.callcount for entry in profile.getstats())

    def note(before: int) -> None:
        with path.open("a") as stream:
            stream.write(f"{count() - before}\n")

    def run_counted(executor: TaskExecutor) -> Any:
        before = count()
        result = run_task(executor)
        note(before)
        return result

    TaskExecutor.run = run_counted
    atexit.register(note, 0)
    os.register_at_fork(after_in_child=lambda: atexit.unregister(note))
    profile.enable()


def play(request: dict[str, Any]) -> None:
    """Be `ansible-playbook`; it ends the process itself."""
    signal.alarm(LIMIT_SECONDS)
    gc.disable()  # it would copy the memory that Ansible's own forks share, and a run is short
    os.environ.clear()
    os.environ.update(request["environment"])
    os.chdir(request["folder"])
    for number, path in ((0, os.devnull), (1, request["stdout"]), (2, request["stderr"])):
        os.dup2(os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o600), number)
    sys.stdout.reconfigure(line_buffering=True)  # a task may wait for what the run prints
    importlib.reload(constants)  # reads the settings again
    callback_loader.config = constants.DEFAULT_CALLBACK_PLUGIN_PATH
    if "replay" in request:
        replay_calls(**request["replay"])
    if "COUNT_CALLS_IN" in os.environ:
        count_calls(Path(os.environ["COUNT_CALLS_IN"]))
    playbook.main(["ansible-playbook", *request["arguments"]])


def wait_for_orphans() -> None:
    """Return when the run has no process left: those that keep its locks release them after its end."""
    with suppress(ChildProcessError):
        while True:
            os.wait()


def main() -> None:
    """Serve one request after the other."""
    preload()
    ctypes.CDLL(None).prctl(SET_CHILD_SUBREAPER, 1)
    for line in sys.stdin:
        child = os.fork()
        if not child:
            play(json.loads(line))
            sys.exit(0)
        _child, status = os.waitpid(child, 0)
        wait_for_orphans()
        print(os.waitstatus_to_exitcode(status), flush=True)


if __name__ == "__main__":
    main()
