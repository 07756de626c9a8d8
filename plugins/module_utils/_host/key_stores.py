# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read certificates and private keys from the stores that Kafka accepts, as PEM. Python's ssl module reads no other format.

Passwords reach keytool and openssl in files that only this user can read, never on a command line.
"""

from __future__ import annotations

import os
import re
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from .._base.identity import list_certificates
from .._base.programs import run_program
from .._base.subjects import spell_name

TIMEOUT = 60
# A PEM text in a property has spaces in place of its line breaks.
_PRIVATE_KEY = re.compile(r"-----BEGIN ((?:ENCRYPTED )?PRIVATE KEY)-----(.+?)-----END", re.DOTALL)
_ALIAS = re.compile(r"^Alias name: (.*)$", re.MULTILINE)


class StoreError(OSError):
    """A store cannot be read. The message has no secret."""


@dataclass(frozen=True)
class Store:
    """A key store or a trust store: a file, or PEM text from properties."""

    path: str = ""
    is_pem: bool = False
    text: str = field(default="", repr=False)
    password: str = field(default="", repr=False)
    key_password: str = field(default="", repr=False)


def read_trusted(store: Store, java_home: str) -> list[str]:
    """Return all certificates of a store."""
    return _require(list_certificates(_read_pem(store) if store.is_pem else _list_entries(store, java_home)))


def read_chain(store: Store, java_home: str) -> list[str]:
    """Return the certificate of the first private key, followed by its issuers."""
    return _require(list_certificates(_read_pem(store) if store.is_pem else _find_key_entry(store, java_home)[1]))


def read_identity(store: Store, java_home: str) -> str:
    """Return the first private key, unencrypted and in PKCS#8, followed by its chain."""
    secret = store.key_password or store.password
    with _keep_passwords(store.password, secret) as (folder, of_store, of_key):
        if store.is_pem:
            text = _read_pem(store)
        else:
            # A new store has algorithms that OpenSSL 3 can read, which an old one may lack.
            (alias, text), copy = _find_key_entry(store, java_home), os.path.join(folder, "key.p12")
            source = (
                "-srckeystore",
                store.path,
                "-srcstorepass:file",
                of_store,
                "-srcalias",
                alias,
                "-srckeypass:file",
                of_key,
            )
            with _keep_passwords(os.urandom(16).hex()) as (_folder, new):
                target = (
                    "-destkeystore",
                    copy,
                    "-deststoretype",
                    "PKCS12",
                    "-deststorepass:file",
                    new,
                    "-destkeypass:file",
                    new,
                )
                _run_keytool(java_home, "-importkeystore", "-noprompt", *source, *target)
                text += _run("openssl", "pkcs12", "-in", copy, "-nocerts", "-nodes", "-passin", f"file:{new}")
        found = _PRIVATE_KEY.search(text)
        if not found:
            raise StoreError("it has no private key in the format PKCS#8")
        body = "\n".join(re.findall(".{1,64}", "".join(found.group(2).split())))
        block = f"-----BEGIN {found.group(1)}-----\n{body}\n-----END {found.group(1)}-----\n"
        key = _run("openssl", "pkey", "-passin", f"file:{of_key}", data=block)
    return key + "".join(f"{certificate}\n" for certificate in _require(list_certificates(text)))


def describe_leaf(certificate: str) -> tuple[str, float]:
    """Return the subject of a certificate as Kafka spells it, and when it expires in seconds since 1970."""
    options = "-noout", "-subject", "-enddate", "-nameopt", "RFC2253,oid,dump_all"
    fields = dict(line.split("=", 1) for line in _run("openssl", "x509", *options, data=certificate).splitlines())
    return spell_name(fields["subject"].strip()), ssl.cert_time_to_seconds(fields["notAfter"])


def _require(certificates: list[str]) -> list[str]:
    if not certificates:
        raise StoreError("it has no certificate")
    return certificates


def _read_pem(store: Store) -> str:
    if not store.path:
        return store.text
    try:
        with open(store.path, encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError as problem:
        raise StoreError(problem.strerror) from problem


def _list_entries(store: Store, java_home: str) -> str:
    with _keep_passwords(store.password) as (_folder, password):
        given = ("-storepass:file", password) if store.password else ("-protected",)
        return _run_keytool(java_home, "-list", "-rfc", "-keystore", store.path, *given)


def _find_key_entry(store: Store, java_home: str) -> tuple[str, str]:
    """Return the alias of the first private key, and the text that has its chain."""
    parts = _ALIAS.split(_list_entries(store, java_home))
    for alias, text in zip(parts[1::2], parts[2::2]):
        if "Entry type: PrivateKeyEntry" in text:
            return alias, text
    raise StoreError("it has no private key")


@contextmanager
def _keep_passwords(*passwords: str) -> Iterator[tuple[str, ...]]:
    """Yield a private folder, followed by a file in it for each password."""
    with tempfile.TemporaryDirectory() as folder:
        paths = [os.path.join(folder, str(number)) for number in range(len(passwords))]
        for path, password in zip(paths, passwords):
            with open(path, "w", encoding="utf-8") as stream:
                stream.write(f"{password}\n")
        yield (folder, *paths)


def _run_keytool(java_home: str, *arguments: str) -> str:
    options = "-J-Duser.language=en", "-J-Xmx64m", "-J-XX:TieredStopAtLevel=1"
    return _run(os.path.join(java_home, "bin", "keytool"), *options, *arguments)


def _run(program: str, *arguments: str, data: str = "") -> str:
    try:
        done = run_program(program, *arguments, data=data, timeout=TIMEOUT)
    except FileNotFoundError as problem:
        raise StoreError(f"reading it needs {program}, which is not installed") from problem
    if done.code:
        lines = done.text.strip().splitlines()
        reason = next((line for line in lines if line.startswith("keytool error")), "".join(lines[:1]))
        raise StoreError(f"{os.path.basename(program)} failed: {reason}")
    return done.out
