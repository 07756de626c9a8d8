"""Nothing that destroys data can be reached without the guard. A new way to destroy fails here until it asks, or is listed as harmless."""

from __future__ import annotations

import ast
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[5]
# Calls that format, erase, replace, unregister, take replicas away, or elect a replica that is not in sync.
DESTRUCTIVE = {
    "format_command",
    "remove_entry",
    "rmtree",
    "unregister_broker",
    "remove_voter",
    "reassign",
    "elect_unclean",
}
GUARD = {"require_safe", "ask_guard"}
HARMLESS = {
    "execute.py:cancel_moves": "a cancelled move keeps the replicas that it began with",
    "elect.py:elect_alone": "no replica runs, so no log is cut; the guard judges every start that follows",
    "installed_files.py:remove_installed": "programs and certificates; it enters no data directory",
    "kafka_backup.py:save_node": "old backups",
    "config_files.py:keep_all": "copies of configuration files",
    "kafka_directories.py:_erase_own": "Kafka's own files in a directory without replicas, or a metadata log whose copy is complete",
    "topic.py:_place": "the canary's own topic, whose messages nobody needs after their round",
    "unit.py:clean_host": "the load test's own program and output under /run",
}
# These delete only their own temporary folders and programs.
NO_DATA = ("plugins/module_utils/_artifact/", "plugins/action/", "plugins/plugin_utils/")


def name_call(node):
    return node.func.attr if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")


def find_unguarded(text):
    """Return the functions of a file that destroy without asking first, and that no function of the file calls after asking."""
    functions = [node for node in ast.walk(ast.parse(text)) if isinstance(node, ast.FunctionDef)]
    calls = {
        item.name: [(node.lineno, name_call(node)) for node in ast.walk(item) if isinstance(node, ast.Call)]
        for item in functions
    }

    def is_guarded(function, line):
        if any(name in GUARD and before < line for before, name in calls[function]):
            return True
        callers = [(caller, at) for caller, found in calls.items() for at, name in found if name == function != caller]
        return bool(callers) and all(is_guarded(caller, at) for caller, at in callers)

    return {
        function
        for function, found in calls.items()
        for line, name in found
        if name in DESTRUCTIVE and not is_guarded(function, line)
    }


def test_python_asks_before_it_destroys():
    files = [path for path in (ROOT / "plugins").rglob("*.py") if not str(path.relative_to(ROOT)).startswith(NO_DATA)]
    assert {f"{path.name}:{name}" for path in files for name in find_unguarded(path.read_text("utf-8"))} == set(
        HARMLESS
    )


def test_the_search_finds_a_call_without_the_guard():
    text = (ROOT / "plugins/modules/internal/kafka_registration.py").read_text("utf-8")
    assert find_unguarded(text.replace("require_safe(", "print(")) == {"unregister_nodes"}


def find_lists(value):
    """Yield every list of tasks in a file."""
    if isinstance(value, list):
        yield [task for task in value if isinstance(task, dict)]
    for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from find_lists(item)


def is_destructive(task):
    """Whether a task stops a node for good, or deletes or runs anything on a Kafka host without one of our modules."""
    service, storage = task.get("ansible.builtin.systemd_service", {}), task.get("kraftops.kafka.kafka_storage", {})
    deletes = task.get("ansible.builtin.file", {}).get("state") == "absent"
    commands = [
        task[key] for key in ("ansible.builtin.command", "ansible.builtin.shell", "ansible.builtin.raw") if key in task
    ]
    runs = commands not in ([], ["systemctl reset-failed kafka.service"])
    is_on_host = task.get("delegate_to") != "localhost"
    return service.get("enabled") is False or storage.get("stage") == "removed" or (is_on_host and (deletes or runs))


def test_tasks_ask_before_they_destroy():
    """In the same list of tasks and without tags of its own, so that no choice of tags runs one without the other."""
    roles = [
        path for path in ROOT.glob("roles/kafka*/tasks/*.yml") if path.parts[-3] not in ("kafka_exporter", "kafka_tls")
    ]
    found = {}
    for path in [*roles, *ROOT.glob("playbooks/**/*.yml")]:
        for tasks in find_lists(yaml.safe_load(path.read_text("utf-8"))):
            for place, task in enumerate(tasks):
                guards = [other for other in tasks[:place] if "kraftops.kafka.kafka_data_guard" in other]
                strict = [guard for guard in guards if not {"tags", "failed_when", "ignore_errors"} & set(guard)]
                found |= {task["name"]: bool(strict)} if is_destructive(task) else {}
    assert len(found) >= 2
    assert [name for name, is_guarded in found.items() if not is_guarded] == []
