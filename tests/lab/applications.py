"""Clients of three libraries at once: librdkafka, Java's with transactions, and kafka-python with a consumer group."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import LIBRARY
from ansible_collections.kraftops.kafka.plugins.module_utils._base.mechanisms import LOGIN_MODULES
from ansible_collections.kraftops.kafka.plugins.module_utils._config.jaas import format_entry
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth import PACKAGE as OAUTH_PACKAGE
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import write_properties
from tests.lab.clients import AUTHORITY, Client, Stream, write
from tests.lab.live import figure
from tests.lab.wire import Wire

PROGRAMS = Path(__file__).with_name("programs")
JAVA = 'java -Xmx128m -XX:TieredStopAtLevel=1 -cp "{}/libs/*"'
KINDS = ("kcat", "java", "python")
TOKEN_URL = "sasl.oauthbearer.token.endpoint.url"


class Place(NamedTuple):
    """The host of the Java and Python clients, and where their libraries are."""

    host: str
    kafka: str = "$(ls -d /opt/kafka/kafka-* | tail -n 1)"
    kafka_python: str = LIBRARY


def create_topics(wire: Wire, name: str) -> None:
    """Create the topics of applications with this name."""
    for kind in KINDS:
        wire.create_topic(f"{name}-{kind}", 6)


@contextmanager
def run_applications(
    client: Client, name: str, java: Client | None = None, python: Client | None = None, place: Place | None = None
) -> Iterator[None]:
    """Send while the context lasts; then check that no client had an error, and that each message is there exactly once.

    Topics, group and transactional id begin with `name`. Unless told otherwise, Java and Python log in as kcat does, and run on the
    host of a broker, which has their libraries.
    """
    live, flag, java, python = client.live, f"/run/{name}.applications", java or client, python or client
    host, kafka, kafka_python = place or Place(live.brokers[0].name)
    files = {f"/root/{name}.properties": describe_java(java), f"/root/{name}.json": describe_python(python), flag: ""}
    for path, text in files.items():
        write(live, path, text, host)
    for program in ("Transactions.java", "group.py"):
        write(live, f"/root/{program}", (PROGRAMS / program).read_text(encoding="utf-8"), host)
    allowed = f"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={java.settings.get(TOKEN_URL, '')}"
    commands = {
        "java": f"{JAVA.format(kafka)} {allowed} /root/Transactions.java /root/{name}.properties",
        "python": f"PYTHONPATH={kafka_python} python3 /root/group.py /root/{name}.json",
    }
    with ThreadPoolExecutor() as pool, Stream(client, f"{name}-kcat") as stream:
        running = {
            kind: pool.submit(live.run, host, f"{command} {name}-{kind} {flag}") for kind, command in commands.items()
        }
        try:
            yield
        finally:
            live.run(host, f"rm {flag}")
    sent = {"kcat": stream.count(), **{kind: int(done.result().split()[-1]) for kind, done in running.items()}}
    for kind, count in sent.items():
        assert count, f"{kind} has sent nothing"
        assert client.read_numbers(f"{name}-{kind}") == list(range(count)), kind
    figure(f"port {client.port}: messages sent: {sent}; 0 lost, 0 errors; longest gap of kcat {stream.longest_gap} ms")


def describe_java(client: Client) -> str:
    """Return the properties of a Java client that connects in the same way."""
    given = client.settings
    java = {"bootstrap.servers": client.servers}
    java |= {key: given[key] for key in ("security.protocol", "sasl.mechanism", TOKEN_URL) if key in given}
    if given.get("security.protocol", "").endswith("SSL"):
        java |= {"ssl.truststore.type": "PEM", "ssl.truststore.location": AUTHORITY}
    if "ssl.key.location" in given:
        java |= {"ssl.keystore.type": "PEM", "ssl.keystore.location": given["ssl.key.location"]}
    if TOKEN_URL in given:
        java["sasl.login.callback.handler.class"] = f"{OAUTH_PACKAGE}.OAuthBearerLoginCallbackHandler"
        login = {"clientId": given["sasl.oauthbearer.client.id"], "clientSecret": "any"}
    else:
        login = {key: given.get(f"sasl.{key}", "") for key in ("username", "password")}
    if "sasl.mechanism" in given:
        java["sasl.jaas.config"] = format_entry(LOGIN_MODULES[given["sasl.mechanism"]], login)
    return write_properties(java)


def describe_python(client: Client) -> str:
    """Return the arguments of a kafka-python client that connects in the same way, as JSON."""
    names = {
        "security.protocol": "security_protocol",
        "sasl.mechanism": "sasl_mechanism",
        "sasl.username": "sasl_plain_username",
        "sasl.password": "sasl_plain_password",
        "ssl.key.location": "ssl_keyfile",
        "ssl.certificate.location": "ssl_certfile",
    }
    own = {names[key]: value for key, value in client.settings.items()}
    return json.dumps({"bootstrap_servers": client.servers, **own, **({"ssl_cafile": AUTHORITY} if own else {})})
