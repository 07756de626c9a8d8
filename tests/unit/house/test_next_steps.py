"""A way out is a command that the run prints, and not a sentence from which the operator has to build one."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[3]
PLAYBOOKS = {path.stem for path in (ROOT / "playbooks").glob("*.yml")}
NAMES = "|".join(PLAYBOOKS)
ADVICE = re.compile(rf"\b({NAMES})\.yml|kraftops\.kafka\.({NAMES})\b|[Rr]un (it )?again|-e kafka_")
# As a word of a sentence, where the name may also come from a variable.
AS_FILE = re.compile(rf"(?:^|[\s(`])(?:playbooks/)?(?:{NAMES}|\{{[^}}]*\}}+)\.yml\b(?!\.j2)")
IN_PROSE = {
    "Validate | Find hosts in group kafka": "the inventory has no cluster, so it may be the wrong one to repeat",
    "Replace | Check the name of the node": "only the operator knows which node is meant",
    "Replace | Check that the other nodes take part": "the way out is to delete --limit from the command",
}


def walk(value):
    """Yield every mapping in a document."""
    if isinstance(value, dict):
        yield value
    for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from walk(item)


def read_mappings():
    files = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("roles/*/steps.yml")]
    return [mapping for path in files for mapping in walk(yaml.load(path.read_text("utf-8"), yaml.CSafeLoader))]


def test_no_task_fails_with_its_way_out_in_prose():
    ends = ("ansible.builtin.fail", "ansible.builtin.assert", "fail")
    found = {task.get("name") for task in read_mappings() for end in ends if ADVICE.search(str(task.get(end, "")))}
    assert found - IN_PROSE.keys() == set(), "use kraftops.kafka.refuse with next_steps"


def test_every_task_that_refuses_has_next_steps():
    refusals = [task for task in read_mappings() if "kraftops.kafka.refuse" in task]
    assert refusals
    assert [task["name"] for task in refusals if not task["kraftops.kafka.refuse"].get("next_steps")] == []


def test_the_playbook_of_every_step_exists():
    named = {step["playbook"] for step in read_mappings() if {"text", "playbook"} <= step.keys()}
    texts = (path.read_text("utf-8") for path in (ROOT / "plugins").rglob("*.py"))
    for node in (node for text in texts if "NextStep(" in text for node in ast.walk(ast.parse(text))):
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "NextStep":
            given = [*node.args[1:2], *(word.value for word in node.keywords if word.arg == "playbook")]
            named |= {item.value for item in given if isinstance(item, ast.Constant)}
    assert {"site", "upgrade", "again"} <= named <= {*PLAYBOOKS, "again"}


def find_python_texts(source):
    """Yield the strings of a Python file, except for docstrings and for the comments of files that it writes."""
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            yield "".join(part.value if isinstance(part, ast.Constant) else "{}" for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in docstrings:
            yield re.sub(r"(?m)^#.*", "", node.value)


def test_no_message_names_a_playbook_by_its_file():
    """Users of an installed collection can type kraftops.kafka.site, but not site.yml."""
    lines = []
    for path in ROOT.glob("plugins/**/*.py"):
        if ".yml" in (source := path.read_text("utf-8")):
            lines += "\n".join(find_python_texts(source)).splitlines()
    for folder in ("playbooks", "roles", "templates"):
        for path in (ROOT / folder).rglob("*.yml"):
            lines += re.sub(r"(#|import_playbook:|_tasks:|tasks_from:) .*", "", path.read_text("utf-8")).splitlines()
    assert [line for line in lines if " " in line and AS_FILE.search(line)] == []


def test_no_message_advises_a_start_past_the_guard():
    """The doctor may, where no playbook can do it."""
    files = [*ROOT.glob("plugins/**/*.py"), *ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")]
    unguarded = re.compile(r"systemctl (re)?start kafka(\.service)?(?![\w-])")
    found = [path for path in files if "_doctor" not in path.parts and unguarded.search(path.read_text("utf-8"))]
    assert found == []
