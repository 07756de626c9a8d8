"""Certificates from another authority are checked together, before any host is changed."""

from __future__ import annotations

from typing import Any

SUBJECT = "CN=kafka-node,O=orders"
FINDING = ["/pki/broker-1.crt", "expired on 2026-05-31", "Replace it"]


def supply(fleet: Any, name: str, **more: Any) -> None:
    """Let a node have a certificate on the control node."""
    own = {"cluster": "orders", "folder": "/pki", "file": name, "findings": [], "key": name, "subject": SUBJECT}
    has = {"mode": "files", "path": "cert", "trust": "trust", "installed": {}, "trusted": [], "changed": []}
    fleet.reports[name]["certificates"] = [{**own, **has, "root": "", "authorities": [], **more}]


def test_all_findings_of_all_hosts(fleet: Any) -> None:
    supply(fleet, "broker-1", findings=[FINDING])
    supply(fleet, "broker-2", findings=[["/pki/broker-2.crt", "is missing", "Put it there"]])
    assert fleet.problems() == [
        "broker-1: /pki/broker-1.crt: expired on 2026-05-31. Replace it.",
        "broker-2: /pki/broker-2.crt: is missing. Put it there.",
    ]


def test_a_private_key_belongs_to_one_host(fleet: Any) -> None:
    for name in ("broker-1", "broker-2", "broker-3"):
        supply(fleet, name, key="same" if name != "broker-3" else "")
    supply(fleet, "controller-1", key="")  # not signed yet
    assert fleet.problems() == [
        "broker-2: /pki/broker-2: has the same private key as /pki/broker-1. Use separate keys."
    ]


def test_running_nodes_accept_a_new_subject_only_after_a_restart(running: Any) -> None:
    for name in running.reports:
        supply(running, name)
        running.reports[name]["super_users"] = [f"User:{SUBJECT}"]
    assert running.problems() == []
    supply(running, "broker-1", subject="CN=broker-1")
    (line,) = running.problems()
    assert (
        "broker-1: has the subject CN=broker-1, which controller-1, controller-2, controller-3 and 3 more will" in line
    )
    running.limit = {"broker-2"}
    assert running.problems() == []


def test_a_subject_is_free_before_the_first_start(fleet: Any) -> None:
    supply(fleet, "broker-1", subject="CN=broker-1")
    assert fleet.problems() == []
