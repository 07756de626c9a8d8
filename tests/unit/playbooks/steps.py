"""The files that roles would write on the monitoring host, from their real steps."""

from __future__ import annotations

import json

from tests.unit.playbooks.conftest import ROOT

SHOW = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: monitoring
  gather_facts: false
  tasks:
    - kraftops.kafka.json_document:
        path: "{{ playbook_dir }}/steps.json"
        content: "{{ lookup('kraftops.kafka.component_steps', *ROLES) }}"
"""


def read_steps(validate, folder, roles, *options):
    """Return the steps of some roles, in one list."""
    (folder / "show.yml").write_text(SHOW.replace("ROLES", str(roles)))
    outcome = validate(ROOT / "inventories/example", *options, playbook=str(folder / "show.yml"))
    assert outcome.code == 0, outcome.output
    return [step for role in json.loads((folder / "steps.json").read_text()).values() for step in role["steps"]]


def read_files(validate, folder, roles, *options):
    """Return the text of each file, by its path."""
    steps = read_steps(validate, folder, roles, *options)
    return {file["path"]: file["content"] for step in steps for file in step.get("config_files", {}).get("files", [])}
