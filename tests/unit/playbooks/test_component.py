"""One list of steps gives the comparison, check mode, the diff and the run. The steps really run, on this machine."""

from __future__ import annotations

import getpass
import grp
import json
import os
import re
import shutil
import sys

import pytest
import yaml

from tests.unit.playbooks.conftest import ROOT
from tests.unit.playbooks.steps import read_steps

SECRET = "hunter2{{ x }}hunter2"
STEPS = """
- name: Find a group
  group_info: {name: "{{ group }}"}
  register: __shop_group

- name: Write the files
  vars: {__shop_word: "{{ shop_word | upper }}"}
  config_files:
    files:
      - {path: "{{ folder }}/unit", template: unit.j2, owner: "{{ owner }}", group: "{{ group }}", when: __shop_group.exists}
      - {path: "{{ folder }}/never", content: "{{ not_defined }}", when: not __shop_group.exists}
      - loop: [a, b]
        block:
          - {path: "{{ folder }}/{{ item }}", content: "{{ secret }}", owner: "{{ owner }}", group: "{{ group }}", sensitive: true}

- name: Refuse the word
  when: shop_word == 'wrong'
  fail: {msg: "shop_word = wrong: choose another."}

- name: Write the last file
  stage: last
  config_files:
    files: ["{{ [{'path': folder ~ '/last', 'content': 'end', 'owner': owner, 'group': group}] }}"]
"""
AS_IN_A_TASK = """
- name: Write the files
  vars: {shop_line: "{{ item }}={{ shop_word }}", shop_word: "{{ word | upper }}", shop_files: [a, b]}
  loop: "{{ shop_files }}"
  when: [true, shop_word == 'BOTH', item != 'c']
  config_files:
    files: [{path: "{{ folder }}/{{ item }}", content: "{{ shop_line }}", owner: "{{ owner }}", group: "{{ group }}"}]
"""
PLAY = """
- hosts: localhost
  gather_facts: false
  tasks:
    - {kraftops.kafka.component_info: {roles: [shop]}, register: compared}
    - {kraftops.kafka.json_document: {path: compared.json, content: "{{ compared.components.shop }}"}, check_mode: false}
    - kraftops.kafka.component: {role: shop, stage: "{{ stage | default([]) }}"}
"""


@pytest.fixture
def shop(validate, tmp_path, environment):
    """Return a function that runs a role of our own, in a copy of the collection, and returns the outcome and the comparison."""
    collection, folder = tmp_path / "ansible_collections/kraftops/kafka", tmp_path / "host"
    for name in ("plugins", "meta"):
        shutil.copytree(ROOT / name, collection / name)
    files = {
        "meta/main.yml": "dependencies: []",
        "defaults/main.yml": "shop_word: default",
        "templates/unit.j2": "word={{ __shop_word }}\n",
    }
    for name, text in files.items():
        (collection / "roles/shop" / name).parent.mkdir(parents=True, exist_ok=True)
        (collection / "roles/shop" / name).write_text(text)
    folder.mkdir()
    environment["ANSIBLE_COLLECTIONS_PATH"] = str(tmp_path)
    given = {"folder": str(folder), "owner": getpass.getuser(), "group": grp.getgrgid(os.getgid()).gr_name}
    (tmp_path / "vars.yml").write_text(
        yaml.safe_dump({**given, "ansible_python_interpreter": sys.executable}) + f"secret: !unsafe '{SECRET}'\n"
    )
    (tmp_path / "play.yml").write_text(PLAY)

    def run(*options, steps=STEPS):
        (collection / "roles/shop/steps.yml").write_text(steps)
        outcome = validate(None, "-e", "@vars.yml", *options, playbook=str(tmp_path / "play.yml"))
        compared = tmp_path / "compared.json"
        return outcome, json.loads(compared.read_text()) if compared.exists() else None

    return run


def read_folder(tmp_path):
    return {path.name: path.read_text() for path in (tmp_path / "host").iterdir()}


def test_comparison_check_mode_and_run_agree(shop, tmp_path):
    checked, compared = shop("--check", "--diff", "-vvv")
    assert (checked.code, read_folder(tmp_path)) == (0, {}), checked.output
    assert [line.rpartition("/")[2] for line in compared["lines"]] == ["unit", "a", "b", "last"]
    assert "+word=DEFAULT" in checked.output

    done, _compared = shop("--diff", "-vvv")
    assert read_folder(tmp_path) == {"unit": "word=DEFAULT\n", "a": SECRET, "b": SECRET, "last": "end"}
    for outcome in (checked, done):
        assert "ok: [localhost] => (step=Find a group)\n" in outcome.output
        assert "changed: [localhost] => (step=Write the files)\n" in outcome.output
        assert "hunter2" not in outcome.output

    again, compared = shop()
    assert (compared["changed"], "(step=Write the files)" in again.output) == (False, True)
    assert "changed: [localhost] => (step" not in again.output


def test_a_step_that_fails_is_named_and_ends_the_others(shop, tmp_path, environment):
    environment["ANSIBLE_STDOUT_CALLBACK"] = "kraftops.kafka.short"
    outcome, compared = shop("-e", "shop_word=wrong")
    assert "shop_word = wrong: choose another." in compared["lines"]
    assert outcome.code == 2
    assert "Refuse the word: shop_word = wrong: choose another." in outcome.output
    assert sorted(read_folder(tmp_path)) == ["a", "b", "unit"]
    assert "changed localhost: Write the files\n" in outcome.output
    assert '"written"' not in outcome.output
    assert "FAILED (see above): changed localhost." in outcome.output


@pytest.mark.parametrize(("stage", "code", "files"), [("last", 0, ["last"]), ("lats", 2, [])])
def test_a_stage_runs_alone(shop, tmp_path, stage, code, files):
    outcome, _compared = shop("-e", f"stage={stage}")
    assert (outcome.code, list(read_folder(tmp_path))) == (code, files), outcome.output
    assert ("The role shop has no stage lats." in outcome.output) == bool(code)


def test_every_program_comes_from_the_users_source_and_catalogue(validate, tmp_path):
    catalogue = {"prometheus": {"versions": {}}}
    options = (
        "-e",
        json.dumps({"kafka_artifacts_catalogue": catalogue, "kafka_artifacts": "https://mirror.example.com/"}),
    )
    steps = read_steps(validate, tmp_path, ["node_exporter", "alertmanager", "prometheus"], *options)
    given = [step["artifact_install"] for step in steps if "artifact_install" in step]
    assert [(step["source"], step["catalogue"]) for step in given] == [("https://mirror.example.com/", catalogue)] * 3


@pytest.mark.parametrize(("word", "written"), [("both", ["a", "b"]), ("none", [])])
def test_conditions_and_variables_work_as_in_a_task(shop, tmp_path, word, written):
    """All conditions of a list must hold. They and the loop see the step's variables, which see each other and hide the role's."""
    outcome, _compared = shop("-e", f"word={word}", steps=AS_IN_A_TASK)
    assert read_folder(tmp_path) == {name: f"{name}=BOTH" for name in written}, outcome.output
    assert outcome.code == 0


@pytest.mark.parametrize(
    ("keywords", "said"),
    [
        ("tags: [never]", "Block 2: a block does not support tags."),
        ("loop: '{{ shop_word }}'", "`loop: {{ shop_word }}` must evaluate to a list."),
        ("cache: [shop_wrod]", "`cache` lists shop_wrod, which is undefined."),
    ],
)
def test_a_mistake_ends_the_run_before_any_step(shop, tmp_path, keywords, said):
    outcome, _compared = shop(steps=f"{STEPS.partition('- name: Write the files')[0]}- {keywords}\n  block: []\n")
    assert (outcome.code, read_folder(tmp_path)) == (2, {})
    assert "roles/shop/steps.yml" in outcome.output
    assert said in outcome.output


def test_the_tasks_of_kafka_call_every_stage():
    """It is the only role that is never run whole."""
    stages = {step["stage"] for step in yaml.safe_load((ROOT / "roles/kafka/steps.yml").read_text())}
    tasks = "".join(path.read_text() for path in ROOT.glob("roles/kafka/tasks/*.yml"))
    assert set(re.findall(r"\w+", " ".join(re.findall(r"role: kafka\n +stage: (.+)", tasks)))) == stages
