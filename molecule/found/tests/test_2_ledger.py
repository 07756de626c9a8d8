"""Kafka 4 with a dedicated controller, client certificates, mapping rules, SCRAM between brokers, and ACLs."""

from __future__ import annotations

import time

from tests.lab.applications import run_applications
from tests.lab.certificates import probe_metric
from tests.lab.clients import write
from tests.lab.old_clusters import CLIENTS, HOME, OF_APP, Ledger

CLUSTER = Ledger
KAFKA = ("--tags", "host,exporters,kafka")
STORE = "/etc/kafka/found/key.p12"


def test_nodes_are_taken_over_while_messages_flow(takeover):
    old = takeover.old
    takeover.create_topics()
    resources = "--resource-pattern-type prefixed --topic app- --group app- --transactional-id app-"
    old.use_tool("kafka-acls", f"--add --allow-principal User:app --operation all {resources}")
    written = takeover.adopt()
    assert written.code == 0, written.output
    with run_applications(old.app, "app", place=CLIENTS):
        takeover.run("site", *KAFKA, "-vvv", "--diff", kafka_roll_max_nodes=1)
        assert sorted(process.split()[1] for process in old.list_processes().values()) == ["bus", "bus", "kafka"]
        takeover.run("site", *KAFKA)
        assert {process.split()[1] for process in old.list_processes().values()} == {"kafka"}
        old.wait_until_whole()
    assert "authorization failed" in old.app.produce("salaries")


def test_the_lag_exporter_gets_a_user_and_its_permissions(takeover):
    takeover.declare(kafka_users={"lag": {"password": OF_APP}})
    takeover.monitor(9092, "SCRAM-SHA-512", OF_APP)
    assert "authorization failed" in takeover.old.app.produce("salaries")


def test_the_tools_work_on_the_dedicated_controller(takeover):
    takeover.declare(kafka_log_levels={"kafka.server": "WARN"})
    for book in ("log_levels", "status", "doctor"):
        takeover.run(book)
    assert "LeaderId" in takeover.old.run("ledger-1", "kafka-metadata-quorum describe --status")


def test_a_renewed_store_restarts_only_its_node(takeover):
    old, before = takeover.old, takeover.old.list_processes()
    old.everywhere(f"rm -r {HOME}")
    old.run("ledger-1", f"rm {STORE}")
    assert f"ledger-1: {STORE}: is missing" in takeover.refuse("site", *KAFKA)
    write(old, STORE, old.make_key_store("ledger-1", days=400), "ledger-1")
    takeover.run("site", *KAFKA)
    assert [name for name, process in old.list_processes().items() if process != before[name]] == ["ledger-1"]
    [ends] = probe_metric(old, "ledger-1", f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{STORE}"')
    assert ends > time.time() + 399 * 86400
