"""Every public variable has a case for its removal in removals.yml."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_specs

ROOT = Path(__file__).resolve().parents[3]
REMOVALS = yaml.safe_load(Path(__file__).with_name("removals.yml").read_text(encoding="utf-8"))
WITH_STATE = [name for case in REMOVALS["cases"] for name in case["variables"].split()] + REMOVALS["unnoticed"].split()


def test_every_variable_is_classified_once():
    entries = [entry for spec in read_role_specs() for entry in spec["argument_specs"].values()]
    public = {name for entry in entries for name in entry["options"]}
    listed = Counter([*WITH_STATE, *REMOVALS["only_the_run"].split(), *REMOVALS["only_our_files"].split()])
    assert sorted(public - set(listed)) == [], "Say in removals.yml what happens when these leave the inventory."
    assert [name for name, count in listed.items() if count > 1 or name not in public] == []


@pytest.mark.parametrize("case", REMOVALS["cases"], ids=lambda case: case["variables"].split()[0])
def test_a_case_names_tests_that_exist(case):
    assert case["tests"]
    for test in case["tests"]:
        path, name = test.split("::")
        assert name in re.findall(r"^def (test_\w+)", (ROOT / path).read_text(encoding="utf-8"), re.MULTILINE)


def test_the_manual_has_every_variable_that_leaves_something():
    named = re.findall(r"`(\w+)", (ROOT / "docs/undo.md").read_text(encoding="utf-8"))
    assert [name for name in WITH_STATE if name not in named] == []
