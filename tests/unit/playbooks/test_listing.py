"""`ansible-doc -l` shows which roles and plugins are for users. The tests of this folder run on every supported ansible-core."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.unit.playbooks.conftest import ROOT

SURFACE = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("kind", ["module", "filter", "lookup", "role"])
def test_only_public_names_are_listed_without_a_label(environment, kind):
    command = [Path(sys.executable).with_name("ansible-doc"), "--type", kind, "--list", "--json", "kraftops.kafka"]
    done = subprocess.run(
        command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True
    )
    assert "[WARNING]" not in done.stderr
    listed = {"public": set(), "internal": set()}
    for full_name, entry in json.loads(done.stdout).items():
        [description] = entry["entry_points"].values() if kind == "role" else [entry]
        name = full_name.rpartition(".")[2].removeprefix("_")
        if ".internal." in full_name or description.startswith("(Internal) "):
            listed["internal"].add(name)
        elif not description.startswith("(Deprecated) "):
            listed["public"].add(name)
    assert listed == {audience: set(SURFACE[audience].get(kind, [])) for audience in listed}
