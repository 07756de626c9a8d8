"""One topic that gets messages with acks=all during every step of a scenario, and is read back whole after each."""

from __future__ import annotations

import json
import threading
from contextlib import contextmanager

import testinfra

from tests.lab.live import wait_for
from tests.lab.traffic import SENDER

CLIENT = "client-1"
FLAG = "/run/ledger"


class Ledger:
    """Knows each message that was acknowledged, by topic, batch and number."""

    def __init__(self, live):
        """Prepare the client's host."""
        self.live, self.acknowledged, self.batches = live, {}, 0
        live.hosts[CLIENT] = testinfra.get_host(f"ansible://{CLIENT}")
        live.names = [*live.names, CLIENT]
        self.kcat = live.kcat
        live.names.remove(CLIENT)

    @property
    def count(self):
        """How many messages were acknowledged."""
        return sum(len(messages) for messages in self.acknowledged.values())

    def create(self, topic, options):
        """Create a topic anew."""
        self.live.run(self.live.brokers[0].name, f"kafka-topics --create --if-not-exists --topic={topic} {options}")
        self.acknowledged[topic] = set()

    def _produce(self, topic):
        """The command for a new batch. It never gives a message up, so if it ends well, all were acknowledged."""
        self.batches += 1
        batch = f"{threading.get_native_id()}.{self.batches}"
        return f"batch={batch}", f"{self.kcat} -P -E -t {topic} -H batch={batch} -X acks=all -X delivery.timeout.ms=0"

    def write(self, topic, count):
        """Write some messages."""
        batch, command = self._produce(topic)
        self.live.run(CLIENT, f"seq 0 {count - 1} | timeout 300 {command}")
        self.acknowledged[topic] |= {f"{batch} {number}" for number in range(count)}

    @contextmanager
    def traffic(self, topic):
        """Write a message every 10 ms while the context lasts."""
        (batch, command), results = self._produce(topic), []
        send = f"python3 -c '{SENDER}' {command} -vv -X sticky.partitioning.linger.ms=0 -X linger.ms=1000 {FLAG}"
        self.live.run(CLIENT, f"pkill kcat; touch {FLAG}")
        sender = threading.Thread(target=lambda: results.append(json.loads(self.live.run(CLIENT, send))), daemon=True)
        sender.start()
        try:
            yield
        finally:
            self.live.run(CLIENT, f"rm -f {FLAG}")
        wait_for("the last acknowledgement", 120, lambda: not sender.is_alive())
        (result,) = results
        assert (result["code"], len(result["acks"])) == (0, result["sent"]), result["said"][-20:]
        self.acknowledged[topic] |= {f"{batch} {number}" for number in range(result["sent"])}

    def find_lost(self):
        """Read every topic; return how many acknowledged messages are missing in each that misses any."""
        lost = {}
        for topic, messages in self.acknowledged.items():
            text = self.live.run(CLIENT, f"timeout 300 {self.kcat} -C -E -q -e -t {topic} -o beginning -f '%h %s\\n'")
            lost[topic] = len(messages - set(text.splitlines()))
        return {topic: count for topic, count in lost.items() if count}
