"""One node with logins, but without TLS and without an authorizer."""

from __future__ import annotations

from tests.lab.old_clusters import OF_APP, Audit

CLUSTER = Audit
KAFKA = ("--tags", "host,exporters,kafka")


def test_the_node_is_taken_over_and_gets_a_new_user(takeover):
    old = takeover.old
    old.use_tool("kafka-topics", "--create --topic audit --partitions 1")
    assert old.admin.produce("audit", "1") == ""
    written = takeover.adopt()
    assert written.code == 0, written.output
    takeover.declare(kafka_users={"app": {"password": OF_APP}})
    takeover.run("site", *KAFKA)
    assert takeover.run("site", *KAFKA).total("changed") == 0
    assert old.log_in("app", OF_APP).read_numbers("audit") == [1]
    assert "Authentication failed" in old.log_in("app", "wrong").produce("audit")


def test_the_login_of_the_nodes_cannot_be_changed_by_mistake(takeover):
    takeover.declare(kafka_users={"admin": {"state": "absent"}})
    assert "the nodes log in to each other as admin" in takeover.refuse("users")
    takeover.declare(kafka_users={})


def test_an_uninstall_keeps_the_secrets(takeover):
    takeover.run("uninstall", "-e", "kafka_uninstall=audit")
    takeover.run("site", "--tags", "host,kafka")
    assert takeover.old.admin.read_numbers("audit") == [1]
