"""One node with logins, but without TLS and without an authorizer."""

from __future__ import annotations

from tests.lab.old_clusters import OF_APP, Audit

CLUSTER = Audit
KAFKA = ("--tags", "host,exporters,kafka")


def take_over_with_a_new_user(takeover):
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


def check_that_the_login_of_the_nodes_cannot_be_changed_by_mistake(takeover):
    takeover.declare(kafka_users={"admin": {"state": "absent"}})
    assert "the nodes log in to each other as admin" in takeover.refuse("users")
    takeover.declare(kafka_users={})


def check_that_an_uninstall_keeps_the_secrets(takeover):
    takeover.run("uninstall", "-e", "kafka_uninstall=audit")
    takeover.run("site", "--tags", "host,kafka")
    assert takeover.old.admin.read_numbers("audit") == [1]


def test_a_node_without_tls_is_taken_over_and_operated(takeover):
    """One test, because a takeover cannot be undone."""
    take_over_with_a_new_user(takeover)
    check_that_the_login_of_the_nodes_cannot_be_changed_by_mistake(takeover)
    check_that_an_uninstall_keeps_the_secrets(takeover)
