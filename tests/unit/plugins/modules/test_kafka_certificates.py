"""Certificates on a host: keys are made there, and a file is replaced only by one that works."""

from __future__ import annotations

import grp
import os
import time
from datetime import datetime, timezone
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.errors import AnsibleActionFail
from cryptography import x509

from ansible_collections.kraftops.kafka.plugins.action.internal.kafka_certificates import ActionModule
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_certificate_request, kafka_certificates
from tests.unit.plugins.authority import NAMES, Authority
from tests.unit.plugins.company import Company

GROUP = grp.getgrgid(os.getgid()).gr_name
pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="private keys belong to root")


@pytest.fixture
def authority(tmp_path: Path) -> Authority:
    return Authority(tmp_path / "ca")


@pytest.fixture
def keep(run_module: Any, authority: Authority, tmp_path: Path) -> Any:
    """Return a function that runs the module; `signed` are requests that the authority answers."""

    def run(check: bool = False, **more: Any) -> dict[str, Any]:
        arguments = {
            "folder": str(authority.folder),
            "cluster": "orders",
            "names": list(NAMES),
            "certificates": [{"path": str(tmp_path / "tls/node.pem"), "name": "kafka-node", "group": GROUP}],
            "trust": str(tmp_path / "tls/trust.pem"),
            "authority": authority.certificate,
        }
        found: dict[str, Any] = run_module(kafka_certificates.main, {**arguments, **more}, check)
        return found

    return run


@pytest.fixture
def issue(keep: Any, authority: Authority) -> Any:
    """Return a function that requests what is needed and has it signed, as the action plugin does."""

    def run(**more: Any) -> dict[str, Any]:
        signing = {key: more.pop(key) for key in ("days", "sign_names") if key in more}
        requests = keep(**more)["requests"]
        names = signing.get("sign_names", more.get("names", NAMES))
        signed = {
            path: authority.sign(text, names=names, days=signing.get("days", 0)) for path, text in requests.items()
        }
        found: dict[str, Any] = keep(signed=signed, **more)
        return found

    return run


def test_issued_once(keep: Any, issue: Any, tmp_path: Path) -> None:
    path = tmp_path / "tls/node.pem"
    predicted = keep(check=True)
    assert (predicted["changed"], predicted["reasons"], predicted["requests"]) == (True, {str(path): "missing"}, {})
    assert not path.parent.exists()
    assert issue()["changed"]
    assert oct(path.stat().st_mode & 0o777) == ("0o600" if GROUP == "root" else "0o640")
    assert sorted(item.name for item in path.parent.iterdir()) == ["node.pem", "trust.pem"]
    again = keep()
    assert (again["changed"], again["reasons"], again["requests"]) == (False, {}, {})


def test_node_exporter_knows_when_it_expires(keep: Any, issue: Any, tmp_path: Path) -> None:
    path = tmp_path / "textfile/tls.prom"
    assert issue(metrics=str(path))["changed"]
    [certificate, trust] = [line for line in path.read_text().splitlines() if not line.startswith("#")]
    name, ends = certificate.split(" ")
    assert name == f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{tmp_path / "tls/node.pem"}"}}'
    assert 396 < (float(ends) - time.time()) / 86400 < 398
    assert float(trust.split(" ")[1]) > float(ends)
    assert not keep(metrics=str(path))["changed"]
    path.unlink()
    assert keep(check=True, metrics=str(path))["changed"]


def test_renewed_for_another_name_with_a_new_key(keep: Any, issue: Any, tmp_path: Path) -> None:
    issue()
    path = tmp_path / "tls/node.pem"
    before = path.read_text()
    names = [*NAMES, "kafka.example.com"]
    assert keep(check=True, names=names)["reasons"] == {str(path): "does not cover kafka.example.com"}
    assert path.read_text() == before
    issue(names=names)
    assert path.read_text().split("-----BEGIN CERT")[0] != before.split("-----BEGIN CERT")[0]
    assert not keep(names=names)["changed"]


def test_a_certificate_that_peers_refuse_replaces_nothing(issue: Any, tmp_path: Path) -> None:
    issue()
    path = tmp_path / "tls/node.pem"
    before = path.read_text()
    result = issue(names=["10.0.0.9"], sign_names=["10.0.0.8"])
    assert result["failed"]
    assert result["msg"].startswith(f"The new certificate for {path} is not valid: ")
    assert path.read_text() == before


def test_an_authority_that_others_need_is_not_dropped(keep: Any, issue: Any, tmp_path: Path) -> None:
    """As when a run begins on a control node without the cluster's authority."""
    issue()
    before = (tmp_path / "tls/trust.pem").read_text()
    for authority in ("", Authority(tmp_path / "other").certificate):
        result = keep(authority=authority)
        assert "trusts a certificate authority that the control node does not have" in result["msg"]
    assert not keep(authority=before + Authority(tmp_path / "next").certificate).get("failed")


def test_others_cannot_read_a_key(keep: Any, issue: Any, tmp_path: Path) -> None:
    issue()
    path = tmp_path / "tls/node.pem"
    path.chmod(0o644)
    assert keep(check=True)["changed"]
    assert keep()["changed"]
    assert oct(path.stat().st_mode & 0o077) in ("0o0", "0o40")


@pytest.fixture
def company() -> Company:
    return Company(now=datetime.now(timezone.utc))


def test_files_from_another_authority(keep: Any, company: Company, tmp_path: Path) -> None:
    """The private key is sent only to a host that needs it, and all files get the same certificate."""
    paths = [tmp_path / "tls/node.pem", tmp_path / "tls/admin.pem"]
    certificates = [{"path": str(path), "name": "x", "group": GROUP} for path in paths]
    more = {"mode": "files", "owner": "broker-1", "authority": company.root, "certificates": certificates}

    def supply() -> tuple[str, str]:
        company.supply(tmp_path, "b", names=NAMES)
        return (tmp_path / "b.crt").read_text(), (tmp_path / "b.key").read_text()

    chain, key = supply()
    assert keep(supplied=chain, **more)["reasons"] == {str(path): "missing" for path in paths}
    done = keep(supplied=chain, private_key=key, **more)
    assert (done["reasons"], done["installed"]) == ({}, [str(path) for path in paths])
    assert [path.read_text() for path in paths] == [key + chain] * 2
    assert not keep(supplied=chain, **more)["changed"]
    paths[1].unlink()
    assert keep(supplied=chain, **more)["installed"] == [str(paths[1])]
    chain, _key = supply()
    expected = {str(path): f"a different certificate is in {tmp_path / 'ca'}" for path in paths}
    assert keep(check=True, supplied=chain, **more)["reasons"] == expected
    assert "KEY_VALUES_MISMATCH" in keep(supplied=chain, private_key=key, **more)["msg"]


@pytest.fixture
def request_one(run_module: Any, tmp_path: Path) -> Any:
    """Return a function that asks whether a host needs a signature."""

    def run(check: bool = False, **more: Any) -> dict[str, Any]:
        paths = {"path": str(tmp_path / "tls/node.pem"), "trust": str(tmp_path / "tls/trust.pem")}
        arguments = {**paths, "subject": "/O=orders/CN=kafka-node", "names": list(NAMES), **more}
        found: dict[str, Any] = run_module(kafka_certificate_request.main, arguments, check)
        return found

    return run


def test_requested_signed_and_renewed(request_one: Any, keep: Any, company: Company, tmp_path: Path) -> None:
    path = tmp_path / "tls/node.pem"
    predicted = request_one(check=True)
    assert (predicted["reason"], predicted["usable"], predicted["request"]) == ("missing", False, "")
    assert not path.parent.exists()
    first = request_one()
    assert oct((tmp_path / "tls/node.pem.key").stat().st_mode & 0o777) == "0o600"
    second = request_one()
    assert (second["changed"], second["reason"]) == (False, "missing")
    wanted = [x509.load_pem_x509_csr(answer["request"].encode()) for answer in (first, second)]
    assert wanted[0].public_key() == wanted[1].public_key()
    assert wanted[0].subject.rfc4514_string() == "CN=kafka-node,O=orders"
    names = wanted[0].extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    assert [str(name.value) for name in names] == list(NAMES)

    def sign(request: str, days: int) -> str:
        key = x509.load_pem_x509_csr(request.encode()).public_key()
        return company.sign("CN=changed", key, names=NAMES, days=(-100, days)) + company.chain

    chain = sign(first["request"], 40)
    assert request_one(supplied=chain)["reason"] == ""
    more = {"mode": "csr", "owner": "broker-1", "authority": company.root}
    assert keep(supplied=chain, **more)["installed"] == [str(path)]
    assert sorted(item.name for item in path.parent.iterdir()) == ["node.pem", "trust.pem"]
    again = sign(first["request"], 41)
    assert request_one(supplied=again)["reason"] == ""
    assert keep(supplied=again, **more)["installed"] == [str(path)]
    assert keep(supplied=chain, **more)["installed"] == [str(path)]
    renewal = request_one(supplied=chain)
    assert (renewal["reason"].startswith("expires in 39 days"), renewal["usable"]) == (True, True)
    assert not keep(supplied="", **more)["changed"]  # the present one stays
    chain = sign(renewal["request"], 300)
    assert keep(supplied=chain, **more)["installed"] == [str(path)]
    assert request_one(supplied=chain)["reason"] == ""
    path.unlink()  # a new disk: the old signature is of no use
    assert request_one(supplied=chain)["reason"] == "missing"


def test_a_company_s_certificate_stays_when_the_mode_is_taken_out(keep: Any, company: Company, tmp_path: Path) -> None:
    company.supply(tmp_path, "b", names=NAMES)
    chain, key = (tmp_path / "b.crt").read_text(), (tmp_path / "b.key").read_text()
    keep(mode="files", owner="b", authority=company.root, supplied=chain, private_key=key)
    (tmp_path / "ca.crt").write_text(company.root)
    action = object.__new__(ActionModule)
    action._task = SimpleNamespace(check_mode=False)
    action._execute_module = lambda _name, module_args, **_more: keep(authority=module_args["authority"])
    with pytest.raises(AnsibleActionFail, match="set kafka_tls_mode to csr or files again"):
        action._keep_own({"folder": str(tmp_path), "certificates": []}, {})
    assert (tmp_path / "tls/node.pem").read_text() == key + chain
