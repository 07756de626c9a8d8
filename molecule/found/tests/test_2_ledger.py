"""Kafka 4 with a dedicated controller, client certificates, mapping rules, SCRAM between brokers, and ACLs."""

from __future__ import annotations

import json
import time

import pytest
import testinfra

from tests.lab.applications import run_applications
from tests.lab.certificates import probe_metric
from tests.lab.clients import write
from tests.lab.live import wait_for
from tests.lab.lived_in import check_neighbors, delete_old_installation
from tests.lab.old_clusters import CLIENTS, HOME, OF_APP, Ledger

pytestmark = pytest.mark.long

CLUSTER = Ledger
KAFKA = ("--tags", "host,exporters,kafka")
STORE = "/etc/kafka/found/key.p12"
HAS_NEW_LEADER = """grep -E '"leaderId":[45],' /srv/messages/__cluster_metadata-0/quorum-state"""


def take_over_while_messages_flow(takeover):
    old = takeover.old
    takeover.create_topics()
    resources = "--resource-pattern-type prefixed --topic app- --group app- --transactional-id app-"
    old.use_tool("kafka-acls", f"--add --allow-principal User:app --operation all {resources}")
    old.use_tool(
        "kafka-configs", "--alter --entity-type users --entity-name payroll --add-config producer_byte_rate=1024"
    )
    access = takeover.list_access()
    written = takeover.adopt()
    assert written.code == 0, written.output
    with run_applications(old.app, "app", place=CLIENTS):
        takeover.run("site", *KAFKA, "-vvv", "--diff", kafka_roll_max_nodes=1)
        assert sorted(process.split()[1] for process in old.list_processes().values()) == ["bus", "bus", "kafka"]
        takeover.run("site", *KAFKA)
        assert {process.split()[1] for process in old.list_processes().values()} == {"kafka"}
        old.wait_until_whole()
    check_neighbors(old)
    takeover.apply_export(
        "name: salaries", "keep_password: true", "transactional_id: app-*", "producer_byte_rate: 1024"
    )
    assert takeover.list_access() == access
    assert "authorization failed" in old.app.produce("salaries")


def check_that_the_lag_exporter_gets_a_user_and_its_permissions(takeover):
    takeover.declare(kafka_users={"lag": {"password": OF_APP}})
    takeover.monitor(9092, "SCRAM-SHA-512", OF_APP)
    assert "authorization failed" in takeover.old.app.produce("salaries")


def check_that_the_tools_work_on_the_dedicated_controller(takeover):
    takeover.declare(kafka_log_levels={"kafka.server": "WARN"})
    for book in ("log_levels", "status", "doctor"):
        takeover.run(book)
    assert "LeaderId" in takeover.old.run("ledger-1", "kafka-metadata-quorum describe --status")


def check_that_a_renewed_store_restarts_only_its_node(takeover):
    old, before = takeover.old, takeover.old.list_processes()
    delete_old_installation(old, HOME)
    old.run("ledger-1", f"rm {STORE}")
    assert f"ledger-1: {STORE}: is missing" in takeover.refuse("site", *KAFKA)
    write(old, STORE, old.make_key_store("ledger-1", days=400), "ledger-1")
    takeover.run("site", *KAFKA, "--limit", "ledger-1")
    assert [name for name, process in old.list_processes().items() if process != before[name]] == ["ledger-1"]
    [ends] = probe_metric(old, "ledger-1", f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{STORE}"')
    assert ends > time.time() + 399 * 86400


def change_a_property_live(takeover):
    before = takeover.old.list_processes()
    path = takeover.folder / "group_vars/kafka.yml"
    path.write_text(
        path.read_text(encoding="utf-8").replace("kafka_properties:\n", "kafka_properties:\n  max.connections: 5000\n"),
        encoding="utf-8",
    )
    assert "max.connections set live" in takeover.run("site", *KAFKA).output
    assert takeover.run("site", *KAFKA).total("changed") == 0
    assert takeover.old.list_processes() == before


def replace_a_lost_broker_once_its_secrets_are_back(takeover):
    old = takeover.old
    kept = old.app.read_numbers("app-kcat")
    old.run(
        "ledger-3",
        "systemctl stop kafka; mv /etc/kafka/found /root; rm -r /etc/kafka /srv/messages/* /root/found/tools",
    )
    replace = "-e", "kafka_replace=ledger-3"
    assert "secrets.properties: has no value for" in takeover.refuse("replace", *replace)
    old.run("ledger-3", "mkdir /etc/kafka; cp -r /root/found /etc/kafka")
    takeover.run("replace", *replace)
    old.wait_until_whole()
    assert old.app.read_numbers("app-kcat") == kept


def add_controllers_with_stores_of_their_own(takeover):
    old, spare = takeover.old, {"ledger-4": "b", "ledger-5": "c"}
    hosts = {
        name: {
            "kafka_node_id": int(name[-1]),
            "kafka_rack": rack,
            "kafka_host_properties": {"listeners": f"CONTROLLER://{name}:9093"},
        }
        for name, rack in spare.items()
    }
    (takeover.folder / "more.yml").write_text(json.dumps({"kafka_controllers": {"hosts": hosts}}), encoding="utf-8")
    old.hosts.update({name: testinfra.get_host(f"ansible://{name}") for name in spare})
    assert f"ledger-5: {STORE}: is missing" in takeover.refuse("site", *KAFKA, kafka_quorum_sizes=[3])
    secrets = old.run("ledger-1", "cat /etc/kafka/found/secrets.properties")
    for name in spare:
        old.run(name, "mkdir -p /etc/kafka/found")
        write(old, "/etc/kafka/found/secrets.properties", secrets, name)
        for file, content in old.make_files(name).items():
            write(old, f"/etc/kafka/found/{file}", content, name)
    before = old.list_processes()
    takeover.run("site", *KAFKA, kafka_quorum_sizes=[3])
    assert old.list_processes() == before
    old.run("ledger-1", "systemctl stop kafka")
    wait_for("a new leader", 60, lambda: old.run("ledger-4", f"{HAS_NEW_LEADER} || true"))
    # The brokers ask the only controller that they were started with for the new leader.
    old.run("ledger-1", "systemctl start kafka")
    old.use_tool("kafka-topics", "--create --topic through-the-new-leader")
    old.everywhere("systemctl stop kafka", spare)


def test_a_cluster_with_client_certificates_is_taken_over_and_operated(takeover):
    """One test, because a takeover cannot be undone."""
    take_over_while_messages_flow(takeover)
    check_that_the_lag_exporter_gets_a_user_and_its_permissions(takeover)
    check_that_the_tools_work_on_the_dedicated_controller(takeover)
    check_that_a_renewed_store_restarts_only_its_node(takeover)
    change_a_property_live(takeover)
    replace_a_lost_broker_once_its_secrets_are_back(takeover)
    add_controllers_with_stores_of_their_own(takeover)
