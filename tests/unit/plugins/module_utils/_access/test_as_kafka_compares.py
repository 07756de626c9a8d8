"""Subjects, addresses and mapping rules, held against the authorizer and the principal mapper of the staged Kafka."""

from __future__ import annotations

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from cryptography import x509

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import find_problems, parse_acl
from ansible_collections.kraftops.kafka.plugins.module_utils._base.mapping_rules import map_subject
from ansible_collections.kraftops.kafka.plugins.plugin_utils._chain import format_subject
from tests.lab.java_properties import SOURCE
from tests.unit.plugins.java import find_jars, java_command

Ask = Callable[[list[tuple[str, ...]]], list[str]]
LIBRARIES = ("kafka-clients", "kafka-metadata", "kafka-server-common", "slf4j-api", "pcollections")


@pytest.fixture(scope="module")
def ask() -> Ask:
    command = java_command(SOURCE.with_name("KafkaNames.java"), find_jars(LIBRARIES))

    def run(questions: list[tuple[str, ...]]) -> list[str]:
        text = "".join("\t".join(question) + "\n" for question in questions)
        done = subprocess.run(command, input=text, capture_output=True, encoding="utf-8", check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout.splitlines()

    return run


def openssl(*words: str) -> str:
    return subprocess.run(["openssl", *words], capture_output=True, encoding="utf-8", check=True).stdout


SUBJECTS = [
    "/CN=app/emailAddress=ops@example.test",
    "/O=Müller GmbH/CN=app/serialNumber=4711",
    "/CN=*.example.test",
    '/DC=com/street=S 1/O=ACME, Inc./OU=a=b#c;d"e/CN=  x\\+y  ',
    "/O=Example/CN=app+UID=7",
    f"/CN=app/emailAddress={'a' * 110}@example.test",
]
# OpenSSL's usual output does not say how these are encoded.
AMBIGUOUS = ["/CN=app/title=Bot/GN=Zoë", f"/CN=app/description={'x' * 200}"]
ADDRESSES = ["2001:db8::7", "2001:DB8:0:0:1::", "::ffff:192.0.2.7", "192.0.2.7"]


def test_a_denial_denies(ask: Ask, tmp_path: Path) -> None:
    questions = []
    for number, subject in enumerate([*SUBJECTS, *AMBIGUOUS]):
        file, key = str(tmp_path / f"{number}.crt"), ("-newkey", "ed25519", "-nodes", "-keyout", str(tmp_path / "key"))
        openssl("req", "-x509", *key, "-utf8", "-subj", subject, "-out", file)
        usual, encoded = (
            openssl("x509", "-noout", "-subject", "-nameopt", option, "-in", file).removeprefix("subject=").rstrip("\n")
            for option in ("RFC2253", "RFC2253,oid,dump_all")
        )
        ours = format_subject(x509.load_pem_x509_certificate(Path(file).read_bytes()).subject)
        for name, address in zip((usual, encoded, ours, ours), ADDRESSES):
            denial = {"principal": name, "operation": "read", "topic": "pay", "permission": "deny", "host": address}
            is_refused = name == usual and subject in AMBIGUOUS
            assert bool(find_problems({}, [denial])) == is_refused, name
            if not is_refused:
                questions.append(("deny", parse_acl(denial).principal, parse_acl(denial).host, file, address))
    as_given = ("deny", "User:*", ADDRESSES[0], questions[0][3], ADDRESSES[0])
    *answers, last = ask([*questions, as_given])
    assert [question for question, answer in zip(questions, answers, strict=True) if answer != "DENIED"] == []
    assert last == "ALLOWED"


RULES = [
    "DEFAULT",
    "RULE:^CN=([^,]+).*$/$1/,DEFAULT",
    "RULE:^CN=(.*?),OU=Service.*$/$1/L, RULE:^CN=(.*?),O=(.*)$/$1@$2/U",
    "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/L,DEFAULT",
    r"RULE:^CN=(?<name>\w+),.*/team\/${name}/,DEFAULT",
    "RULE:(.*)/x$1/",
    "RULE:CN=app/$3/,DEFAULT",
]
NAMES = ["CN=kafka-node,O=orders", "CN=App,OU=Service,O=x", "CN=app"]


def test_rules_map_as_in_kafka(ask: Ask) -> None:
    questions = [("map", rules, name) for rules in RULES for name in NAMES]
    assert [str(map_subject(rules, name)) for _map, rules, name in questions] == ask(questions)
