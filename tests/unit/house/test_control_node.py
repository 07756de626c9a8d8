"""No task calls sudo on the control node, wherever the user has set ansible_become.

That variable outranks the keyword `become`. A task's own variable outranks the inventory, but not -e. For that case, the task names the
present user as the one to become, for whom Ansible skips sudo.
"""

from __future__ import annotations

from pathlib import Path

import yaml

ROOT = Path(__file__).parents[3]
FILES = sorted([*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")])
WITHOUT_SUDO = {"ansible_become": False, "ansible_become_user": "{{ lookup('ansible.builtin.env', 'USER') }}"}
NESTED = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")
WITHOUT_CONNECTION = {
    *(f"ansible.builtin.{name}" for name in ("assert", "debug", "fail", "set_fact")),
    *(
        f"kraftops.kafka.{path.stem}"
        for path in ROOT.glob("plugins/action/**/*.py")
        if "_requires_connection = False" in path.read_text(encoding="utf-8")
    ),
}


def find_local_tasks(entries, inherited=False):
    """Yield the tasks that may run a program on the control node."""
    for entry in entries or []:
        places = " ".join(str(entry.get(key, "")) for key in ("hosts", "delegate_to", "connection"))
        is_local = inherited or "local_action" in entry or "local" in places or "127.0.0.1" in places
        if entry.keys() & NESTED:
            for key in NESTED:
                yield from find_local_tasks(entry.get(key), is_local)
        elif is_local and not entry.keys() & WITHOUT_CONNECTION:
            yield entry


def test_tasks_on_the_control_node_never_become_another_user():
    tasks = [task for path in FILES for task in find_local_tasks(yaml.safe_load(path.read_text(encoding="utf-8")))]
    assert tasks
    assert [task["name"] for task in tasks if not WITHOUT_SUDO.items() <= task.get("vars", {}).items()] == []
