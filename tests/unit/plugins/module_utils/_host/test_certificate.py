"""A certificate is read as a peer would see it, so that what a peer refuses is found first."""

from __future__ import annotations

import ssl
import subprocess
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import (
    Certificate,
    find_expiry,
    find_flaw,
    find_reload_obstacle,
    read_certificate,
)
from ansible_collections.kraftops.kafka.plugins.plugin_utils import _authority
from tests.unit.plugins.authority import Authority

OWNER = "CN=kafka-node,O=orders"
DAY = 86400


def test_a_valid_certificate(tmp_path: Path) -> None:
    authority = Authority(tmp_path / "ca")
    path = authority.issue(tmp_path / "node.pem", names=["Broker-1", "10.0.0.1", "fd00:0::1"])
    found = read_certificate(str(path), str(authority.folder / "ca.crt"), "broker-1")
    assert found.principal == OWNER
    assert found.names == {"broker-1", "10.0.0.1", "fd00::1"}
    assert round((found.ends - found.begins) / DAY) == 397


@pytest.mark.parametrize(
    ("trusted", "host", "age", "reason"),
    [
        ("other", "broker-1", 0, "CERTIFICATE_VERIFY_FAILED"),
        ("ca", "broker-2", 0, "Hostname mismatch"),
        ("ca", "10.0.0.2", 0, "IP address mismatch"),
        ("ca", "broker-1", 9, "certificate has expired"),
        ("ca", "broker-1", -1, "certificate is not yet valid"),
    ],
)
def test_what_a_peer_would_refuse(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, trusted: str, host: str, age: int, reason: str
) -> None:
    authority = Authority(tmp_path / "ca")
    Authority(tmp_path / "other")
    monkeypatch.setattr(_authority, "CLOCK_TOLERANCE", timedelta(days=age))
    path = authority.issue(tmp_path / "node.pem", days=8)
    with pytest.raises(ssl.SSLError, match=reason):
        read_certificate(str(path), str(tmp_path / trusted / "ca.crt"), host)


def test_an_authority_may_have_an_rsa_key(tmp_path: Path) -> None:
    """As most have that a company issues."""
    authority = Authority(tmp_path / "ca")
    make = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -keyout ca.key -out ca.crt"
    subprocess.run(make.split(), cwd=authority.folder, check=True, capture_output=True)
    path = authority.issue(tmp_path / "node.pem")
    assert read_certificate(str(path), str(authority.folder / "ca.crt"), "broker-1").issuer == "CN=company"


def test_a_key_of_another_certificate(tmp_path: Path) -> None:
    authority = Authority(tmp_path / "ca")
    first, second = (authority.issue(tmp_path / name).read_text() for name in ("a", "b"))
    mixed = tmp_path / "mixed"
    mixed.write_text(first[: first.index("-----BEGIN CERT")] + second[second.index("-----BEGIN CERT") :])
    with pytest.raises(ssl.SSLError, match="KEY_VALUES_MISMATCH"):
        read_certificate(str(mixed), str(authority.folder / "ca.crt"), "broker-1")


def test_expiry_for_the_metrics(tmp_path: Path) -> None:
    """A certificate that peers refuse counts as expired, so that the same alert fires."""
    authority = Authority(tmp_path / "ca")
    path, trust = str(authority.issue(tmp_path / "node.pem")), str(authority.folder / "ca.crt")
    found = find_expiry(path, trust, "broker-1")
    assert round((found[trust] - found[path]) / DAY) == 9 * 397
    assert find_expiry(path, trust, "broker-2") == {path: 0, trust: found[trust]}


VALID = Certificate(OWNER, frozenset({"broker-1", "fd00::1"}), 0, 300 * DAY)


@pytest.mark.parametrize(
    ("owner", "names", "day", "flaw"),
    [
        (OWNER, ["BROKER-1", "FD00:0::1"], 199, ""),
        (OWNER, ["broker-1"], 201, "expires in 99 days"),
        (OWNER, ["broker-1"], 301, "has expired"),
        (OWNER, ["broker-1", "a", "b"], 1, "does not cover a, b"),
        ("CN=x,O=orders", [], 1, f"its subject is {OWNER}, not CN=x,O=orders"),
    ],
)
def test_when_it_is_renewed(owner: str, names: list[str], day: int, flaw: str) -> None:
    assert find_flaw(VALID, owner, names, day * DAY) == flaw


@pytest.mark.parametrize(
    ("change", "why"),
    [
        ({"names": frozenset("abc")}, ""),
        ({"names": frozenset("ac")}, "it no longer covers b"),
        ({"principal": "CN=other"}, f"its subject changes from {OWNER} to CN=other"),
        ({"issuer": "CN=next"}, "it is signed by a different authority: CN=next"),
    ],
)
def test_what_a_running_listener_cannot_change(change: dict[str, Any], why: str) -> None:
    served = Certificate(OWNER, frozenset("ab"), 0, DAY, "CN=ca", "01")
    assert find_reload_obstacle(served, replace(served, ends=2 * DAY, serial="02", **change)) == why
