"""Whatever a steps.yml may contain has an effect; everything else is refused with the step's position and name."""

from __future__ import annotations

import re

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import COMPONENTS
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.compare import KINDS
from ansible_collections.kraftops.kafka.plugins.plugin_utils._step_format import KEYWORDS, LABELS, find_mistakes
from tests.lab.pages import ROOT

USER = "name: User, account: {name: shop}"
FOUND = "{name: Find, group_info: {name: shop}, register: found}"
MISTAKES = {
    "{}": "must contain a list of steps",
    "[account]": "Step 1: must be a mapping",
    f"[{{{USER}, notify: restart}}]": "Step 1 (User): a step does not support notify.",
    f"[{{{USER}, with_items: [a], loop_control: {{}}}}]": "does not support with_items, loop_control.",
    "[{name: Copy, ansible.builtin.copy: {}}]": "Step 1 (Copy): has no kind, but needs exactly one of these kinds: account,",
    f"[{{{USER}, group: {{name: shop}}}}]": "has account and group, but needs exactly one",
    "[{name: Install, apt: {name: [mtail]}}]": "Step 1 (Install): has no kind",
    "[{account: {name: shop}}]": "Step 1: has no name.",
    "[{name: User, account: name=shop}]": "account must be a mapping of options.",
    "[{name: User, account: {name: shop, when: 'false'}}]": "account does not support when.",
    "[{name: User, account: {name: shop, uid: '{{ uid | default(omit) }}'}}]": "account.uid uses omit",
    f"[{{{USER}, when: }}]": "when must be a condition or a list",
    f"[{{{USER}, when: [[a]]}}]": "when must be a condition or a list",
    f"[{{{USER}, vars: [a]}}]": "vars must be a mapping.",
    f"[{{{USER}, cache: a}}]": "cache must be a list",
    "[{name: All, block: [], tags: [never], become_user: shop}]": "Block 1 (All): a block does not support tags, become_user.",
    "[{block: [], rescue: [], register: found}]": "a block does not support rescue, register.",
    f"[{{block: {{{USER}}}}}]": "block must be a list.",
    f"[{{{USER}}}, {{block: [{{block: [{{{USER}, tags: a}}]}}]}}]": "Step 2.1.1 (User): a step does not support tags.",
    f"[{{block: [{{{USER}, stage: late}}]}}]": "Step 1.1 (User): stage has no effect inside a block.",
    "[{name: Write, config_files: {files: [{block: [], mode: '0600'}]}}]": "in config_files.files, a block does not support mode.",
    "[{name: Write, config_files: {files: [{block: [{path: /a, notify: b}]}]}}]": "config_files.files does not support notify.",
    "[{name: Write, config_files: {directories: [{path: /a, template: b}]}}]": "directories does not support template.",
    "[{name: Write, config_files: {}, register: written}]": "config_files has no result to register.",
    "[{name: Find, group_info: {name: a}, register: found, loop: [a]}]": "register cannot be combined with loop.",
    f"[{FOUND}, {{{USER}, when: found is changed}}]": "uses `found is changed`, but this result only has found.exists",
    f"[{FOUND}, {{{USER}, when: found is not skipped}}]": "uses `found is not skipped`",
    f"[{FOUND}, {{{USER}, when: found is defined}}]": "uses `found is defined`",
    f"[{FOUND}, {{{USER}, when: found.changed | default(false)}}]": "uses `found.changed`",
}


@pytest.mark.parametrize("text", MISTAKES)
def test_a_mistake_is_named(text):
    assert MISTAKES[text] in "\n".join(find_mistakes(yaml.safe_load(text), {"steps.yml": text}))


def test_all_mistakes_are_reported_at_once_also_in_other_files():
    steps = yaml.safe_load(f"[{FOUND}, {{{USER}, tags: a}}]")
    first, second = find_mistakes(steps, {"vars/main.yml": "a: '{{ found.exists and found is failed }}'"})
    assert first.startswith("Step 1 (Find): vars/main.yml uses `found is failed`")
    assert second.startswith("Step 2 (User): a step does not support tags.")


@pytest.mark.parametrize("path", sorted(ROOT.glob("roles/*/steps.yml")), ids=lambda path: path.parent.name)
def test_the_steps_of_a_role_are_valid_and_have_a_row(path):
    assert find_mistakes(yaml.safe_load(path.read_text()), {path.name: path.read_text()}) == []
    assert path.parent.name in {component.name for component in COMPONENTS if component.tags}


def test_the_architecture_explains_every_kind_keyword_and_switch():
    named = set(re.findall(r"`(\w+)`", (ROOT / "docs/architecture.md").read_text(encoding="utf-8")))
    plays = (play for path in ROOT.glob("playbooks/**/*.yml") for play in yaml.safe_load(path.read_text()))
    switches = {name for play in plays if "ansible.builtin.import_playbook" in play for name in play.get("vars", {})}
    assert {*KINDS, *KEYWORDS, *LABELS, *switches} - named == set()
