"""Certificates as companies deliver them, made by openssl: each is installed so that Java and OpenSSL accept it, or named."""

from __future__ import annotations

import datetime
import os
import shutil
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import list_certificates
from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import find_expiry
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_certificates
from ansible_collections.kraftops.kafka.plugins.plugin_utils._pem import LARGEST_FILE, read_pem
from ansible_collections.kraftops.kafka.plugins.plugin_utils._supplied import inspect_certificate, read_key, read_public

CA = "-addext basicConstraints=critical,CA:true"
LEAF = "-addext subjectAltName=DNS:b1.example.test"


class Folder:
    """A root, an issuer and a host's certificate; `issuer` and `leaf` are further options of openssl req."""

    def __init__(self, path: Path, issuer: str = CA, leaf: str = "", root: str = CA) -> None:
        self.path = path
        self.make("root", root)
        self.make("issuer", f"-CA root.crt -CAkey root.key {issuer}")
        self.make("b1", f"-CA issuer.crt -CAkey issuer.key {LEAF} {leaf}")
        self.good = [self.text("b1"), self.text("issuer")]
        self.write("b1.crt", "".join(self.good))
        self.write("ca.crt", self.text("root"))
        self.owner = {"mode": "files", "folder": str(path), "file": "b1", "names": ["b1.example.test"]}

    def openssl(self, words: str) -> None:
        subprocess.run(["openssl", *words.split()], cwd=self.path, check=True, capture_output=True)

    def make(self, name: str, options: str) -> None:
        key = "" if "-newkey" in options or "-key " in options else "-newkey ec -pkeyopt ec_paramgen_curve:P-256"
        usual = f"-nodes -keyout {name}.key -out {name}.crt -subj /CN={name} -days 300"
        self.openssl(f"req -x509 -config /dev/null {key} {usual} {options}")

    def text(self, name: str) -> str:
        return (self.path / f"{name}.crt").read_text()

    def write(self, name: str, text: str, encoding: str = "utf-8") -> None:
        (self.path / name).write_bytes(text.encode(encoding))

    def inspect(self, **more: Any) -> str:
        now = datetime.datetime.now(datetime.timezone.utc)
        found = inspect_certificate({**self.owner, "principals": ["CN=b1"], **more}, read_pem, now)["findings"]
        return " ".join(f"{Path(path).name} {why}. {fix}." for path, why, fix in found)

    def install(self, run_module: Any, **more: str) -> dict[str, Any]:
        arguments = {"mode": "files", "folder": str(self.path), "owner": "b1"}
        arguments |= {**read_public(arguments, read_pem), "private_key": read_key(self.owner, read_pem), **more}
        places = {"trust": f"{self.path}/host/trust.pem", "certificates": [{"path": self.node, "name": "b1"}]}
        names = {"cluster": "orders", "names": self.owner["names"]}
        result: dict[str, Any] = run_module(kafka_certificates.main, {**arguments, **places, **names})
        return result

    @property
    def node(self) -> str:
        return f"{self.path}/host/node.pem"


def out_of_order(folder: Folder) -> None:
    folder.make("other", CA)
    folder.write("b1.crt", "".join([folder.text("other"), *reversed(folder.good), folder.good[1]]))


def cross_signed(folder: Folder) -> None:
    folder.make("other", CA)
    folder.make("cross", f"{CA} -key root.key -subj /CN=root -CA other.crt -CAkey other.key")
    folder.write("b1.crt", "".join([*folder.good, folder.text("cross")]))


def binary(folder: Folder) -> None:
    folder.openssl("x509 -in root.crt -outform der -out ca.crt")
    folder.openssl("crl2pkcs7 -nocrl -certfile b1.crt -outform der -out b1.p7")
    folder.openssl("pkey -in b1.key -outform der -out b1.k")
    shutil.move(folder.path / "b1.p7", folder.path / "b1.crt")
    shutil.move(folder.path / "b1.k", folder.path / "b1.key")


def from_windows(folder: Folder) -> None:
    folder.write("ca.crt", folder.text("root").replace("\n", "\r\n"), "utf-16")
    folder.write("b1.crt", folder.text("b1"), "utf-16-le")
    folder.write("b1.key", (folder.path / "b1.key").read_text(), "utf-8-sig")


FORMS = {
    "out of order": out_of_order,
    "cross-signed": cross_signed,
    "binary": binary,
    "from Windows": from_windows,
    "joined": lambda folder: folder.write("ca.crt", folder.text("root").strip() + folder.text("root")),
    "with the key": lambda folder: folder.write("ca.crt", folder.text("root") + (folder.path / "root.key").read_text()),
    "pem and key": lambda folder: (folder.path / "b1.crt").rename(folder.path / "b1.pem"),
}
as_root = pytest.mark.skipif(os.geteuid() != 0, reason="private keys belong to root")


@as_root
@pytest.mark.parametrize("form", FORMS)
def test_installed_as_parsed(tmp_path: Path, run_module: Any, form: str) -> None:
    folder = Folder(tmp_path)
    FORMS[form](folder)
    assert folder.inspect() == ""
    assert [folder.install(run_module)["changed"] for _run in range(2)] == [True, False]
    assert list_certificates(Path(folder.node).read_text()) == [text.strip() for text in folder.good]
    assert (tmp_path / "host/trust.pem").read_text() == folder.text("root")


@as_root
def test_what_was_installed_as_given_is_corrected(tmp_path: Path, run_module: Any) -> None:
    folder = Folder(tmp_path)
    root, trust = folder.text("root"), tmp_path / "host/trust.pem"
    folder.write("b1.crt", "".join([*folder.good, root]))
    assert folder.install(run_module, supplied="".join([folder.good[0], root, folder.good[1]]))["changed"]
    assert folder.install(run_module)["installed"] == [folder.node]
    for text in (root + (tmp_path / "root.key").read_text(), root.strip() + root, f"\ufeff{root}"):
        trust.write_text(text)
        assert folder.install(run_module)["trusted"]
        assert trust.read_text() == root
    # This one works, and another file would restart Kafka.
    trust.write_text(f"subject=root\n{root[:40]}\n{root[40:]}")
    assert not folder.install(run_module)["changed"]


@pytest.mark.parametrize(
    ("options", "finding"),
    [
        ({"issuer": f"{CA} -addext extendedKeyUsage=serverAuth"}, "its CA CN=issuer may sign only for servers or only"),
        ({"issuer": "-addext basicConstraints=CA:false"}, "its CA CN=issuer may not sign certificates"),
        ({"issuer": f"{CA} -addext keyUsage=digitalSignature"}, "its CA CN=issuer may not sign certificates"),
        ({"issuer": f"{CA} -newkey rsa:1024"}, "its CA CN=issuer has an RSA key of fewer than 2048 bits"),
        ({"issuer": f"{CA} -sha1"}, "its CA CN=issuer is signed with SHA1"),
        ({"issuer": f"{CA} -addext nameConstraints=permitted;DNS:ample.test"}, "may not sign for b1.example.test"),
        ({"issuer": f"{CA} -addext nameConstraints=excluded;DNS:example.test"}, "may not sign for b1.example.test"),
        ({"issuer": f"{CA} -addext nameConstraints=permitted;DNS:.example.test"}, ""),
        ({"root": f"{CA},pathlen:0"}, "its CA CN=root allows 0 intermediate CAs below it, but the chain has 1"),
        ({"root": f"{CA},pathlen:1 -sha1"}, ""),
        ({"leaf": "-addext 1.2.3.4=critical,DER:0500"}, "has the unknown critical extension 1.2.3.4"),
        ({"leaf": "-addext keyUsage=keyEncipherment"}, "may not be used to sign a handshake"),
    ],
)
def test_refused_if_and_only_if_openssl_refuses(tmp_path: Path, options: dict[str, str], finding: str) -> None:
    folder = Folder(tmp_path, **options)
    assert finding in folder.inspect() if finding else folder.inspect() == ""
    command = "openssl verify -auth_level 2 -purpose sslclient -CAfile ca.crt -untrusted issuer.crt b1.crt"
    assert bool(subprocess.run(command.split(), cwd=tmp_path, capture_output=True, check=False).returncode) == bool(
        finding
    )


@as_root
def test_a_chain_expires_with_its_first_certificate(tmp_path: Path, run_module: Any) -> None:
    folder = Folder(tmp_path, issuer=f"{CA} -days 2")
    assert "b1.crt its CA CN=issuer expires in " in folder.inspect()
    folder.install(run_module)
    ends = find_expiry(folder.node, f"{tmp_path}/host/trust.pem", "b1.example.test")[folder.node]
    assert round((ends - time.time()) / 86400) == 2


def test_files_that_are_named(tmp_path: Path) -> None:
    folder = Folder(tmp_path)
    folder.openssl("pkcs12 -export -in b1.crt -inkey b1.key -passout pass: -out b1.p12")
    (tmp_path / "b1.crt").unlink()
    assert "openssl pkcs12 -nodes -in b1.p12 -out b1.pem" in folder.inspect()
    (tmp_path / "b1.p12").rename(tmp_path / "b1.crt")
    assert "b1.crt cannot be read: it is a binary file" in folder.inspect()
    folder.write("b1.crt", "x" * (LARGEST_FILE + 1))
    assert "b1.crt cannot be read: it is larger than 1" in folder.inspect()
    folder.write("b1.pem", "".join(folder.good))
    folder.make("b1", f"-key b1.key -keyout unused -CA issuer.crt -CAkey issuer.key {LEAF} -days 400")
    assert "b1.crt is newer than b1.pem, but is ignored in favour of that file" in folder.inspect()


def test_an_own_authority_below_a_root(tmp_path: Path) -> None:
    folder = Folder(tmp_path)
    shutil.copy(tmp_path / "issuer.key", tmp_path / "ca.key")
    for names, finding in (
        (["issuer", "root"], ""),
        (["root", "issuer"], "which does not match ca.key"),
        (["issuer"], "was signed by"),
    ):
        folder.write("ca.crt", "".join(map(folder.text, names)))
        assert finding in folder.inspect(mode="own") if finding else folder.inspect(mode="own") == ""
