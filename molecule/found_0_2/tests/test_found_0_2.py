"""Today's site.yml on a secured cluster that version 0.2.0 has taken over, with the inventory that this version wrote."""

from __future__ import annotations

import pytest

from tests.lab.applications import run_applications
from tests.lab.change import words
from tests.lab.live import figure
from tests.lab.lived_in import AGENT, delete_old_installation
from tests.lab.old_clusters import CLIENTS, HOME, Bus
from tests.lab.releases import needs_release, read_restarts, run_release
from tests.lab.takeover import Takeover
from tools.record.releases import VERSIONS

RELEASE = VERSIONS["0.2.0"]
STORED = "grep -v '^#' /srv/messages/meta.properties | sort; find /etc/kafka/found -maxdepth 1 -type f | sort | xargs sha256sum"
APART = "/opt/kraftops_kafka/kafka"
WARNINGS = (f"Set kafka_program_dir: {APART}", "every user of the host can read them")


@pytest.fixture
def takeover(tmp_path):
    old = Bus()
    # Version 0.2.0 cannot take over a host that has a JMX agent or a node exporter.
    old.options = old.options.replace(AGENT, "")
    old.everywhere("systemctl stop host-metrics")
    old.start()
    takeover = Takeover(old, tmp_path / old.group)
    takeover.create_topics()
    old.use_tool("kafka-acls", "--add --allow-principal User:payroll --operation all --topic salaries")
    run_release(RELEASE, "adopt", "-e", f"kafka_adopt_hosts={old.group} kafka_adopt_inventory={takeover.folder}")
    run_release(RELEASE, "site", "-i", takeover.folder, "-i", old.connection)
    assert {process.split()[1] for process in old.list_processes().values()} == {"kafka"}
    old.wait_until_whole()
    return takeover


def apply_plan(takeover):
    """Check that site restarts what the plan names, and that a second run changes nothing. Return what the plan said."""
    old, path = takeover.old, takeover.folder.with_name("plan.json")
    before = old.list_processes()
    plan = takeover.run("plan", kafka_plan_file=str(path))
    takeover.run("site", "--diff")
    restarted = {name for name, process in old.list_processes().items() if process != before[name]}
    assert restarted == {restart["host"] for restart in read_restarts(path, old.group)}, plan.output
    figure(f"{len(restarted)} restarts of Kafka")
    again = takeover.run("site")
    assert again.total("changed") == 0, again.output
    return words(plan.output)


@needs_release(RELEASE)
def test_nothing_is_lost_in_the_upgrade_or_by_following_its_warnings(takeover):
    old = takeover.old
    stored, access = old.everywhere(STORED), takeover.list_access()
    assert "secrets.properties" in stored["bus-1"]
    with run_applications(old.app, "app", place=CLIENTS):
        said = apply_plan(takeover)
        assert [warning for warning in WARNINGS if warning not in said] == [], said
        takeover.declare(kafka_program_dir=APART)
        apply_plan(takeover)
        delete_old_installation(old, HOME)
        takeover.run("rolling_restart", "--limit", "bus-1")
        old.wait_until_whole()
    said = words(takeover.run("plan").output)
    assert [warning for warning in WARNINGS if warning in said] == [], said
    assert (old.everywhere(STORED), takeover.list_access()) == (stored, access)
    assert "authorization failed" in old.app.produce("salaries")
