"""Clients of three libraries at once: librdkafka, Java's with transactions, and kafka-python with a consumer group."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import LIBRARY
from tests.lab.clients import AUTHORITY, Client, Stream, write
from tests.lab.live import figure
from tests.lab.wire import Wire

PROGRAMS = Path(__file__).with_name("programs")
JAVA = 'java -Xmx128m -XX:TieredStopAtLevel=1 -cp "$(ls -d /opt/kafka/kafka-* | tail -n 1)/libs/*"'
COMMANDS = {
    "java": f"{JAVA} /root/Transactions.java /root/{{}}.properties",
    "python": f"PYTHONPATH={LIBRARY} python3 /root/group.py /root/{{}}.json",
}


def create_topics(wire: Wire, name: str) -> None:
    """Create the topics of applications with this name."""
    for kind in ("kcat", *COMMANDS):
        wire.create_topic(f"{name}-{kind}", 6)


@contextmanager
def run_applications(client: Client, name: str) -> Iterator[None]:
    """Send while the context lasts; then check that no client had an error, and that each message is there exactly once.

    Topics, group and transactional id begin with `name`. Java and Python run on the host of a broker, which has their libraries.
    """
    live, host, flag = client.live, client.live.brokers[0].name, f"/run/{name}.applications"
    for path, text in {**describe_connection(client, name), flag: ""}.items():
        write(live, path, text, host)
    for program in ("Transactions.java", "group.py"):
        write(live, f"/root/{program}", (PROGRAMS / program).read_text(encoding="utf-8"), host)
    with ThreadPoolExecutor() as pool, Stream(client, f"{name}-kcat") as stream:
        running = {
            kind: pool.submit(live.run, host, f"{command.format(name)} {name}-{kind} {flag}")
            for kind, command in COMMANDS.items()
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


def describe_connection(client: Client, name: str) -> dict[str, str]:
    """Return the files with the client's settings for Java and for Python."""
    java, python = {"bootstrap.servers": client.servers}, {"bootstrap_servers": client.servers}
    if client.settings:
        user, password = client.settings["sasl.username"], client.settings["sasl.password"]
        login = (
            f'org.apache.kafka.common.security.scram.ScramLoginModule required username="{user}" password="{password}";'
        )
        common = {key: client.settings[key] for key in ("security.protocol", "sasl.mechanism")}
        java |= {
            **common,
            "sasl.jaas.config": login,
            "ssl.truststore.type": "PEM",
            "ssl.truststore.location": AUTHORITY,
        }
        python |= {key.replace(".", "_"): value for key, value in common.items()}
        python |= {"sasl_plain_username": user, "sasl_plain_password": password, "ssl_cafile": AUTHORITY}
    properties = "".join(f"{key}={value}\n" for key, value in java.items())
    return {f"/root/{name}.properties": properties, f"/root/{name}.json": json.dumps(python)}
