"""Kafka 3.9 on combined nodes, with JKS stores in a home folder, a JAAS file in /etc/kafka, and clients behind a port forwarder."""

from __future__ import annotations

import re

from tests.lab.applications import run_applications
from tests.lab.certificates import probe_metric
from tests.lab.change import Background, words
from tests.lab.lived_in import check_neighbors, delete_old_installation
from tests.lab.old_clusters import CLIENTS, HOME, OF_APP, UNIT, Bus

CLUSTER = Bus
KAFKA = ("--tags", "host,exporters,kafka")
DYNAMIC = "listener.name.external.ssl.keystore.location"


def write_the_inventory_once_no_store_is_newer_than_its_process(takeover):
    old = takeover.old
    takeover.create_topics()
    old.use_tool(
        "kafka-acls", "--add --allow-principal User:payroll --operation all --topic salaries --group '{{ pay }}'"
    )
    old.use_tool(
        "kafka-configs", "--alter --entity-type users --entity-name payroll --add-config producer_byte_rate=1024"
    )
    old.run("bus-2", f"touch {HOME}/trust.jks")
    refused = takeover.adopt()
    assert (refused.code, takeover.folder.exists()) == (2, False)
    assert f"bus-2: {HOME}/trust.jks: has changed since Kafka was started" in words(refused.output)
    old.run("bus-2", f"systemctl restart {UNIT}")
    old.wait_until_whole()
    written = takeover.adopt()
    assert written.code == 0, written.output
    assert "listener EXTERNAL on port 9094: SASL_SSL with PLAIN" in words(written.output)


def check_that_the_plan_and_check_mode_change_nothing(takeover):
    before = takeover.old.list_processes()
    assert "bus: 3 nodes to restart, one at a time" in words(takeover.run("plan").output)
    takeover.run("site", *KAFKA, "--check", "--diff")
    assert takeover.old.list_processes() == before
    assert set(takeover.old.everywhere("stat --format=%a /etc/kafka /etc/kafka/*").values()) == {"750\n644\n644\n"}


def check_that_an_inventory_without_the_security_is_refused(takeover):
    assert "a takeover would remove TLS and logins" in takeover.refuse(
        "plan",
        kafka_security="plaintext",
        kafka_properties={},
        kafka_host_properties={},
        kafka_acls=[],
        kafka_quotas=[],
    )


def check_that_a_dynamic_store_is_refused_before_any_stop(takeover):
    entity = "--alter --entity-type brokers --entity-name 3"
    takeover.old.use_tool("kafka-configs", f"{entity} --add-config {DYNAMIC}={HOME}/bus-3.jks")
    assert f"bus-3: {DYNAMIC}: has a dynamic value" in takeover.refuse("site", *KAFKA, "-vvv", "--diff")
    takeover.old.use_tool("kafka-configs", f"{entity} --delete-config {DYNAMIC}")


def take_over_and_upgrade_while_messages_flow(takeover):
    old = takeover.old
    access = takeover.list_access()
    with run_applications(old.app, "app", place=CLIENTS):
        broken = takeover.run("site", *KAFKA, code=2, kafka_gc_options=["-javaagent:/etc/os-release"])
        assert re.search(r"Rolled back \S+ to its previous files; the node is serving again.", words(broken.output))
        assert {process.split()[1] for process in old.list_processes().values()} == {"bus"}
        old.wait_until_whole()

        killed = Background(tags=KAFKA[1], env=takeover.inventory)
        killed.until("Restart | Wait until the node is ready")
        killed.kill()
        users = sorted(process.split()[1] for process in old.list_processes().values())
        assert users == ["bus", "bus", "kafka"], killed.output[-12000:]
        takeover.run("site", *KAFKA)
        assert {process.split()[1] for process in old.list_processes().values()} == {"kafka"}

        check_neighbors(old)
        delete_old_installation(old, HOME)
        takeover.run("upgrade", "--tags", "kafka", kafka_version="4.3.2")
        path = takeover.folder / "group_vars/kafka.yml"
        path.write_text(path.read_text(encoding="utf-8").replace("3.9.2", "4.3.2"), encoding="utf-8")
        old.wait_until_whole()
    takeover.apply_export("name: salaries", "group: !unsafe '{{ pay }}'", "producer_byte_rate: 1024")
    assert takeover.list_access() == access
    assert "authorization failed" in old.app.produce("salaries")
    assert set(old.everywhere("ps -e -o args= | grep -c 'planted-passw[0]rd' || true").values()) == {"0\n"}
    assert set(old.everywhere("find /etc/kafka/found -perm /o=rwx").values()) == {""}


def check_that_the_lag_exporter_gets_no_acl_that_would_close_the_topics(takeover):
    takeover.monitor(19094, "PLAIN", OF_APP)
    assert "User:lag" not in takeover.old.run("bus-1", "kafka-acls --list")
    assert len(probe_metric(takeover.old, "bus-1", "kafka_tls_certificate_expiry_timestamp_seconds")) == 2


def run_the_daily_playbooks(takeover):
    takeover.declare(kafka_topics=[{"name": "new", "partitions": 3}], kafka_log_levels={"kafka.server": "WARN"})
    before = takeover.old.list_processes()
    for book in ("topics", "log_levels", "status", "doctor", "balance", "certificates", "backup"):
        takeover.run(book)
    assert takeover.old.list_processes() == before
    assert "new" in takeover.old.run("bus-1", "kafka-topics --list").split()
    assert "kafka.server=WARN" in takeover.old.run("bus-1", "kafka-configs --describe --broker-logger 1")
    assert "has no steps towards the collection's" in takeover.refuse("security")


def check_that_the_first_acl_on_a_topic_needs_a_confirmation(takeover):
    takeover.declare(kafka_acls=[{"principal": "payroll", "operation": "write", "topic": "new"}])
    assert "-e kafka_confirm_security=bus" in takeover.refuse("users")
    assert takeover.old.app.produce("new") == ""
    takeover.run("users", "-e", "kafka_confirm_security=bus")
    assert "authorization failed" in takeover.old.app.produce("new")


def test_a_cluster_with_jks_stores_is_taken_over_and_operated(takeover):
    """One test, because a takeover cannot be undone."""
    write_the_inventory_once_no_store_is_newer_than_its_process(takeover)
    check_that_the_plan_and_check_mode_change_nothing(takeover)
    check_that_an_inventory_without_the_security_is_refused(takeover)
    check_that_a_dynamic_store_is_refused_before_any_stop(takeover)
    take_over_and_upgrade_while_messages_flow(takeover)
    check_that_the_lag_exporter_gets_no_acl_that_would_close_the_topics(takeover)
    run_the_daily_playbooks(takeover)
    check_that_the_first_acl_on_a_topic_needs_a_confirmation(takeover)
