"""Every warning has a name that the inventory can acknowledge, and that the manual explains."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._steps.leftovers import ARGUMENTS

ROOT = Path(__file__).parents[3]
SPECS = yaml.safe_load((ROOT / "roles/kafka_preflight/meta/argument_specs.yml").read_text())
CHOICES = SPECS["argument_specs"]["main"]["options"]["kafka_acknowledged_warnings"]["choices"]
# These pass on the names of their callers.
MECHANISM = ("_base/problems.py", "_steps/leftovers.py")


def find_names(source: str) -> Iterator[ast.expr]:
    """Yield the argument that names the warning, for each call that makes one."""
    for call in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call)):
        called = ast.unparse(call.func)
        if called == "Advice":
            yield call.keywords[-1].value if call.keywords else call.args[-1]
        elif called.endswith(".warning") and "display" not in called.lower():
            yield call.args[0]
        elif called == "give_warning" or (called == "partial" and ast.unparse(call.args[0]).endswith(".warning")):
            yield call.args[1]


def test_the_names_in_use_are_the_choices_of_the_variable() -> None:
    used = {ARGUMENTS["warning"]["default"]}
    for path in (ROOT / "plugins").rglob("*.py"):
        for name in () if str(path).endswith(MECHANISM) else find_names(path.read_text()):
            assert isinstance(name, ast.Constant), f"{path}:{name.lineno}: write the name of the warning here"
            used.add(name.value)
    for path in ROOT.glob("roles/*/steps.yml"):
        used.update(re.findall(r"^ +warning: (.*)", path.read_text(), re.MULTILINE))
    assert sorted(used) == sorted(CHOICES)


def test_the_manual_explains_each_name_once() -> None:
    explained = re.findall(r"^\| `(\w+)` \| \S", (ROOT / "docs/warnings.md").read_text(), re.MULTILINE)
    assert sorted(explained) == sorted(CHOICES)
