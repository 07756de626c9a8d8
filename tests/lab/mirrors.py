"""An application on either side of a mirror."""

from __future__ import annotations

from dataclasses import dataclass

from tests.lab.clients import write
from tests.lab.connect import find_private_folder, read_passwords
from tests.lab.live import Live, wait_for

CLIENTS = "monitor-1"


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
