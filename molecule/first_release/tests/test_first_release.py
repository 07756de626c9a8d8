"""Today's site.yml on a cluster that the first release has set up."""

from __future__ import annotations

import os

import yaml

from tests.lab.change import words
from tests.lab.live import ROOT, playbook
from tests.lab.releases import check_upgrade, needs_release

RELEASE = "66ae3f4"
pytestmark = needs_release(RELEASE)


def test_an_inventory_that_relies_on_the_old_default_is_told_what_to_set(live, tmp_path):
    inventory = yaml.safe_load((ROOT / "molecule/first_release/inventory/hosts.yml").read_text(encoding="utf-8"))
    del inventory["kafka"]["vars"]["kafka_security"]
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    sources = [str(tmp_path / "hosts.yml"), *os.environ["ANSIBLE_INVENTORY"].split(",")[1:]]
    before = live.processes()
    done = playbook("site.yml", env={"ANSIBLE_INVENTORY": ",".join(sources)})
    assert (done.code != 0, done.total("changed"), live.processes()) == (True, 0, before), done.output
    assert "kafka_security: plaintext" in words(done.output), done.output


def test_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path):
    check_upgrade(live, tmp_path, RELEASE)
