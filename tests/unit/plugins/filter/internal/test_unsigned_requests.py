"""What a person has to sign, and whether the run can go on without."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.filter.internal.security import requesting_hosts, unsigned_requests

HOSTS = ["node-1", "node-2", "monitor-1"]


def answer(host: str, reason: str = "", usable: bool = True) -> dict[str, Any]:
    result = {"file": f"/pki/{host}.csr", "reason": reason, "usable": usable}
    return {"__kafka_requested": {"results": [result]}}


def test_nothing_to_sign() -> None:
    assert unsigned_requests(HOSTS, {host: answer(host) for host in HOSTS[:2]}) == {"lines": [], "needed": False}


def test_hosts_without_a_certificate() -> None:
    found = unsigned_requests(HOSTS, {host: answer(host, "missing", usable=False) for host in HOSTS})
    assert found["needed"]
    assert found["lines"][:2] == [
        "3 certificate requests are waiting for a signature in /pki: sign them, put each certificate beside its request as <name>.crt, "
        "and run again.",
        "  node-1.csr: certificate missing",
    ]


def test_a_renewal_does_not_stop_other_changes() -> None:
    found = unsigned_requests(HOSTS, {"node-1": answer("node-1", "expires in 90 days"), "node-2": answer("node-2")})
    assert not found["needed"]
    assert found["lines"][0].startswith("1 certificate request is waiting for a signature in /pki: ")
    assert found["lines"][0].endswith("and run again; until then, the current certificates remain in use.")


def test_only_hosts_that_create_their_keys_request_certificates() -> None:
    reports = {mode: {"report": {"certificates": [{"mode": mode}]}} for mode in ("csr", "files")}
    hostvars: dict[str, Any] = {
        "node-1": {"__kafka_report": reports["csr"]},
        "node-2": {"__kafka_report": reports["files"]},
        "monitor-1": {"__kafka_monitoring_report": reports["csr"]},
        "broker-1": {"__kafka_report": {"report": {"certificates": []}}},
        "broker-2": {},
    }
    assert requesting_hosts(list(hostvars), hostvars) == ["node-1", "monitor-1"]
