"""An application on either side of a mirror."""

from __future__ import annotations

import base64
import json
import shlex
from dataclasses import dataclass

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import LIBRARY
from tests.lab.clients import write
from tests.lab.connect import find_private_folder, read_passwords
from tests.lab.live import Live, figure, wait_for
from tests.lab.next_steps import read_commands

CLIENTS, WORKER = "monitor-1", "west-1"
FILL = f"""
import sys
sys.path.insert(0, "{LIBRARY}")
from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
password, group, *topics = open("/root/fill").read().split()
login = dict(
    bootstrap_servers="east-1:9094", security_protocol="SASL_SSL", ssl_cafile="/root/east.crt",
    sasl_mechanism="SCRAM-SHA-512", sasl_plain_username="shop", sasl_plain_password=password,
)
producer = KafkaProducer(**login, linger_ms=200, compression_type="gzip", enable_idempotence=False)
for topic in topics:
    for number in range(1, 101):
        producer.send(topic, b"%d" % number, headers=[("padding", bytes(200))])
producer.close()
consumer = KafkaConsumer(**login, group_id=group, enable_auto_commit=False)
consumer.commit(dict((TopicPartition(topic, 0), OffsetAndMetadata(50, "", -1)) for topic in topics))
"""


@dataclass
class Application:
    """A client of one cluster. Its topic, its groups and the mirror have the same name."""

    live: Live
    kcat: str
    name: str
    prefix: str = ""

    def send(self, first, last, options=""):
        """Write numbers, each with itself as its key; return whether all were acknowledged."""
        command = f"seq {first} {last} | sed 's/.*/&:&/' | {self.kcat} -P -K: -X message.timeout.ms=20000 -t {self.prefix}{self.name}"
        return self.live.hosts[CLIENTS].run(f"{command} {options}").rc == 0

    def read(self, options=""):
        """Return all committed numbers; none if the topic does not exist."""
        return sorted(
            map(
                int,
                self.live.run(CLIENTS, f"{self.kcat} -C -q -e -t {self.prefix}{self.name} {options} || true").split(),
            )
        )

    def consume(self, group, options="", reset="earliest"):
        """Return the next numbers of a group, and commit."""
        command = (
            f"{self.kcat} -q -e -X auto.offset.reset={reset} {options} -G {self.name}-{group} {self.prefix}{self.name}"
        )
        return list(map(int, self.live.run(CLIENTS, f"timeout 200 {command}").split()))


def connect(live, cluster, name):
    """Return a client that trusts the cluster's present authorities."""
    write(live, f"/root/{cluster}.crt", (find_private_folder() / cluster / "ca.crt").read_bytes())
    settings = ["security.protocol=SASL_SSL", "sasl.mechanism=SCRAM-SHA-512", f"ssl.ca.location=/root/{cluster}.crt"]
    settings += ["sasl.username=shop", f"sasl.password={read_passwords()['shop']}"]
    write(live, f"/root/{cluster}.conf", "\n".join(settings) + "\n")
    return Application(live, f"kcat -F /root/{cluster}.conf -b {cluster}-1:9094", name)


def wait_for_copy(target, last):
    """Return when the target has exactly the numbers from 1 to `last`."""
    wait_for("the copy", 30, lambda: set(target.read()) == set(range(1, last + 1)))


def delete_records(live, host, topic, offset):
    """Delete the messages before an offset in the first partition."""
    wanted = json.dumps({"version": 1, "partitions": [{"topic": topic, "partition": 0, "offset": offset}]})
    live.run(host, shlex.join(["sh", "-c", f"echo '{wanted}' > /tmp/records.json"]))
    assert f"low_watermark: {offset}" in live.run(host, "kafka-delete-records --offset-json-file /tmp/records.json")


def check_group(what, target, group, seen, wanted):
    """Let a group go on, and return how many messages it gets twice. Without an offset, it would skip to the end."""
    wanted = set(range(1, wanted + 1)) if isinstance(wanted, int) else wanted
    seen = seen + target.consume(group, reset="latest")
    assert set(seen) == wanted
    figure(f"{what}, group {group}: {len(wanted)} messages due, none missed, {len(seen) - len(wanted)} repeated")
    return len(seen) - len(wanted)


def read_advice(play, number=0):
    """Return one of the commands that a run has printed, as arguments for run_book."""
    command = read_commands(play.output)[number][1:]
    [book] = [word for word in command if word.startswith("kraftops.kafka.")]
    return [book.rpartition(".")[2], *(word for word in command if word != book)]


def fill_topics(live, topics, group):
    """Write the numbers up to 100 to many topics of east, and let a group have read half of each."""
    files = {
        "east.crt": (find_private_folder() / "east/ca.crt").read_bytes(),
        "fill": " ".join([read_passwords()["shop"], group, *topics]).encode(),
    }
    for name, content in files.items():
        live.run(WORKER, f"sh -c 'echo {base64.b64encode(content).decode()} | base64 -d > /root/{name}'")
    live.run(WORKER, shlex.join(["python3", "-c", FILL]))
