"""Clients of a secured cluster: kcat on the monitoring host, with a user, a certificate or nothing."""

from __future__ import annotations

import base64
import json
import shlex
import threading
from collections.abc import Mapping
from dataclasses import dataclass, field
from types import TracebackType
from typing import Any

from tests.lab.live import Live
from tests.lab.traffic import DELIVERY_MS, SENDER, find_longest_gap

CLIENTS, NODES, CONTROLLERS = 9094, 9096, 9095
AUTHORITY = "/root/ca.crt"
# librdkafka tries again for as long as a message may take.
GIVE_UP_MS = 5000


def write(live: Live, path: str, text: str | bytes, host: str = "") -> None:
    """Write a file on the monitoring host, or another; nothing in it is special to a shell."""
    code = base64.b64encode(text if isinstance(text, bytes) else text.encode()).decode()
    live.run(host or live.monitors[0], f"sh -c 'umask 077; echo {code} | base64 -d > {path}'")


@dataclass(frozen=True)
class Client:
    """How somebody connects; `settings` are librdkafka's."""

    live: Live
    port: int = CLIENTS
    settings: Mapping[str, str] = field(default_factory=dict)

    @property
    def servers(self) -> str:
        """Its bootstrap servers."""
        return ",".join(f"{node.name}:{self.port}" for node in self.live.brokers)

    @property
    def command(self) -> str:
        """kcat with its connection."""
        settings = {"ssl.ca.location": AUTHORITY, "message.timeout.ms": str(GIVE_UP_MS), **self.settings}
        return " ".join(
            ["kcat", "-b", self.servers, *(f"-X {shlex.quote(f'{key}={value}')}" for key, value in settings.items())]
        )

    def produce(self, topic: str, text: str = "hello") -> str:
        """Write one line to a topic; return what went wrong, empty if it was stored."""
        host = self.live.hosts[self.live.monitors[0]]
        script = f"echo {shlex.quote(text)} | timeout 30 {self.command} -X acks=all -P -t {topic} 2>&1"
        done = host.run(f"bash -o pipefail -c {shlex.quote(script)}")
        return "" if done.rc == 0 else str(done.stdout) or f"exit code {done.rc}"

    def read_numbers(self, topic: str) -> list[int]:
        """Return the committed messages of a topic, sorted."""
        command = f"timeout 300 {self.command} -C -q -e -t {topic} -o beginning"
        return sorted(map(int, self.live.run(self.live.monitors[0], command).split()))

    def consume(self, topic: str, group: str, count: int) -> list[str]:
        """Read lines of a topic as a member of a group."""
        options = f"-X auto.offset.reset=earliest -c {count} -G {group} {topic}"
        command = f"timeout 60 {self.command} {options} 2>/dev/null"
        return self.live.run(self.live.monitors[0], f"sh -c {shlex.quote(command)}").splitlines()


def log_in(live: Live, user: str, password: str, mechanism: str = "SCRAM-SHA-512") -> Client:
    """Return a client with a user and a password."""
    login = {"sasl.mechanism": mechanism, "sasl.username": user, "sasl.password": password}
    return Client(live, settings={"security.protocol": "SASL_SSL", **login})


class Stream:
    """Numbered messages of one client to a topic, one every 10 ms, while the context lasts."""

    def __init__(self, client: Client, topic: str) -> None:
        """Prepare; the topic exists."""
        self.client, self.topic = client, topic
        self.flag = f"/run/{topic}.stream"
        self.result: dict[str, Any] = {}
        self._sender = threading.Thread(target=self._send, daemon=True)

    def _run(self, command: str) -> str:
        return self.client.live.run(self.client.live.monitors[0], command)

    def _send(self) -> None:
        safe = f"-X acks=all -X enable.idempotence=true -X message.timeout.ms={DELIVERY_MS}"
        command = shlex.split(f"{self.client.command} {safe} -P -vv -t {self.topic}")
        self.result.update(json.loads(self._run(shlex.join(["python3", "-c", SENDER, *command, self.flag]))))

    def __enter__(self) -> Stream:
        """Start."""
        self._run(f"touch {self.flag}")
        self._sender.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, problem: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Stop, and wait for the last acknowledgement."""
        self._run(f"rm -f {self.flag}")
        self._sender.join()

    def count(self) -> int:
        """Return how many messages were sent, if each was acknowledged."""
        assert (self.result["code"], len(self.result["acks"])) == (0, self.result["sent"]), self.result["said"][-9:]
        return int(self.result["sent"])

    @property
    def longest_gap(self) -> int:
        """The longest time without an acknowledgement, in ms."""
        return find_longest_gap(self.result["acks"])
