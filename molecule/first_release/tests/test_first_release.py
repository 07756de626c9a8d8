"""Today's site.yml on a cluster that the first release has set up."""

from __future__ import annotations

import os

import yaml

from tests.lab.change import words
from tests.lab.live import ROOT
from tests.lab.releases import check_upgrade, needs_release

RELEASE = "66ae3f4"


@needs_release(RELEASE)
def test_an_inventory_that_relies_on_the_old_defaults_works_unchanged(live, tmp_path, monkeypatch):
    """The cluster stays without TLS, and gets the newer patch release of Kafka in a rolling restart."""
    inventory = yaml.safe_load((ROOT / "molecule/first_release/inventory/hosts.yml").read_text(encoding="utf-8"))
    del inventory["kafka"]["vars"]["kafka_security"]
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    others = os.environ["ANSIBLE_INVENTORY"].partition(",")[2]
    monkeypatch.setenv("ANSIBLE_INVENTORY", f"{tmp_path}/hosts.yml,{others}")
    done, restarted = check_upgrade(live, tmp_path, RELEASE)
    assert "Run kraftops.kafka.security to change that, or set kafka_security: plaintext." in words(done.output)
    assert restarted == set(live.nodes)
