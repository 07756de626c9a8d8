"""Messages that must all arrive: acks=all, one every 10 ms, while something is done to the cluster.

Each message is an id. kcat says where each acknowledged one lies; read back with the moment it was made, that gives the
set of acknowledged ids and how long each took.
"""

from __future__ import annotations

import json
import threading
import time
from contextlib import suppress
from functools import partial
from types import TracebackType
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from tests.lab.live import Live, Node, figure, wait_for
from tests.lab.wire import Wire

PARTITIONS = 12
DELIVERY_MS = 120000  # librdkafka and Kafka give a message up after so long unless they are told otherwise
# Writes ids until the file of its last argument is gone; prints how many, kcat's exit code, its acknowledgements
# (partition, offset, moment in ms) and whatever else it said. kcat reads 1,024 bytes at a time and skips empty lines; without the
# padding, it would send every 3 s instead of every 0.3 s.
SENDER = """
import json, os, re, subprocess, sys, threading, time
*command, go_on = sys.argv[1:]
kcat = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
acks, said = [], []
def listen():
    for line in kcat.stderr:
        found = re.match(r"% Message delivered to partition (\\d+) \\(offset (\\d+)\\)", line)
        if found:
            acks.append((int(found[1]), int(found[2]), int(time.time() * 1000)))
        else:
            said.append(line.rstrip())
ear = threading.Thread(target=listen)
ear.start()
sent = 0
while os.path.exists(go_on) and kcat.poll() is None:
    kcat.stdin.write(str(sent).ljust(32, "\\n"))
    kcat.stdin.flush()
    sent += 1
    time.sleep(0.01)
kcat.stdin.close()
code = kcat.wait()
ear.join()
print(json.dumps({"sent": sent, "code": code, "acks": acks, "said": said}))
"""


def find_longest_gap(acks: list[list[int]]) -> int:
    """Return the longest time between two of the sender's acknowledgements, in ms."""
    return max(later[2] - earlier[2] for earlier, later in zip(acks, acks[1:]))


class Traffic:
    """Runs on the monitoring host, or another, while the context lasts; `check` compares what was sent, acknowledged and read."""

    def __init__(self, live: Live, host: str = "", delivery_ms: int = DELIVERY_MS) -> None:
        """Prepare; the topic is new each time. The sender gives a message up after `delivery_ms`."""
        self.live, self.delivery_ms = live, delivery_ms
        self.host = host or live.monitors[0]
        self.topic = f"change-{int(time.time())}"
        self.flag = f"/run/{self.topic}"
        self.sender = threading.Thread(target=self._send, daemon=True)
        self.result: dict[str, Any] = {}

    def __enter__(self) -> Traffic:
        """Start, and return once every partition has taken a message."""
        wait_for("the new topic", 60, self._create)
        for broker in self.live.brokers:
            wait_for(f"the topic on {broker.name}", 120, partial(self._known, broker))
        self.live.run(self.host, f"touch {self.flag}")
        self.sender.start()
        wait_for("messages in every partition", 90, self._everywhere)
        return self

    def __exit__(
        self, kind: type[BaseException] | None, problem: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Stop, and wait for the last acknowledgement."""
        self.live.run(self.host, f"rm -f {self.flag}")
        self.sender.join(2 * self.delivery_ms / 1000)

    def _send(self) -> None:
        # -E: go on while no broker answers.
        options = f"-P -E -vv -t {self.topic} -X acks=all -X delivery.timeout.ms={self.delivery_ms}"
        kcat = f"{self.live.kcat} {options} -X sticky.partitioning.linger.ms=0 -X linger.ms=0"
        self.result = json.loads(self.live.run(self.host, f"python3 -c '{SENDER}' {kcat} {self.flag}"))

    def _create(self) -> bool:
        """Create the topic unless it is there. During an election, that happens without an answer in time, or not at all."""
        with suppress(AdminError), Wire(self.live.brokers[0].endpoint) as wire:
            if self.topic not in wire.replicas():
                wire.create_topic(self.topic, PARTITIONS)
            return True
        return False

    def _known(self, broker: Node) -> bool:
        with Wire(broker.endpoint) as wire:
            return self.topic in wire.replicas()

    def _everywhere(self) -> bool:
        return len({part for (part, _offset), _id, _made in self._read()}) == PARTITIONS

    def _read(self) -> list[tuple[tuple[int, int], int, int]]:
        """What lies in the topic: ((partition, offset), id, moment of making in ms)."""
        command = f"{self.live.kcat} -C -q -e -t {self.topic} -o beginning -f '%p %o %s %T\\n'"
        rows = [line.split() for line in self.live.run(self.host, f"timeout 300 {command}").splitlines()]
        return [((int(row[0]), int(row[1])), int(row[2]), int(row[3])) for row in rows]

    def check(self, what: str, worst_ms: float = DELIVERY_MS) -> None:
        """No message failed, every acknowledged one is there, and none waited longer; says the figures."""
        assert self.result, "the sender has not ended"
        assert self.result["code"] == 0, self.result["said"]
        # Of a message; that a connection failed is no wonder while a broker is down.
        assert [line for line in self.result["said"] if "Delivery failed" in line] == []
        read = self._read()
        lies = {where: (number, made) for where, number, made in read}
        acked = {(part, offset): moment for part, offset, moment in self.result["acks"]}
        lost = [where for where in acked if where not in lies]
        assert not lost, f"{what}: acknowledged messages are lost, by partition and offset: {lost}"
        ids = {lies[where][0] for where in acked}
        assert ids == set(range(self.result["sent"]))
        assert ids <= {number for _where, number, _made in read}
        waits = sorted(moment - lies[where][1] for where, moment in acked.items())
        p99, worst = waits[len(waits) * 99 // 100], waits[-1]
        figure(f"{what}: {self.result['sent']} messages sent, {len(ids)} acknowledged, {len(read)} read back")
        gap = find_longest_gap(self.result["acks"])
        figure(f"{what}: acknowledged within {p99} ms (p99), {worst} ms (worst); longest gap {gap} ms")
        assert worst <= worst_ms, f"{what}: a message waited {worst} ms, more than {worst_ms:.0f} ms"

    def remove(self) -> None:
        """Delete the topic, where a test has come as far as to make it."""
        with Wire(self.live.brokers[0].endpoint) as wire:
            if self.topic in wire.replicas():
                wire.delete_topic(self.topic)
