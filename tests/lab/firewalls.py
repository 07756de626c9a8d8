"""The hosts of the scenario systems: their firewall rules, and which ports they let each other reach."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
from pathlib import Path

FIREWALLD, UFW = ("node-1", "node-2", "monitor-1"), ("node-3", "node-4")
NODES = ("node-1", "node-2", "node-3")
OURS = ('priority="19092"', "# kraftops.kafka")
KNOCK = """
import json, socket, sys
from concurrent.futures import ThreadPoolExecutor

def answers(target):
    with socket.socket() as connection:
        connection.settimeout(5)
        return connection.connect_ex(tuple(target)) == 0

targets = json.loads(sys.argv[1])
with ThreadPoolExecutor(len(targets)) as pool:
    print(json.dumps([target for target, is_open in zip(targets, pool.map(answers, targets)) if is_open]))
"""


class Hosts:
    """All containers of the scenario, also those that are in no cluster."""

    def run(self, name: str, command: str) -> str:
        """Run a command with sudo, and return what it printed; a failure fails the test."""
        config = Path(os.environ["KRAFTOPS_RUN"]) / "systems/ssh_config"
        ssh = ["ssh", "-F", str(config), name, f"sudo sh -c {shlex.quote(command)}"]
        done = subprocess.run(ssh, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{name}: {command}\n{done.stdout}{done.stderr}"
        return done.stdout

    def address(self, name: str) -> str:
        """The IP address of a host."""
        return self.run(name, "hostname -i").split()[0]

    def rules(self, name: str, ours: bool) -> list[str]:
        """The lines of a firewall's listing that are rules of the collection, or all the others."""
        both = "firewall-cmd --list-all-zones && firewall-cmd --permanent --list-all-zones"
        lines = self.run(name, both if name in FIREWALLD else "ufw status verbose").splitlines()
        return [" ".join(line.split()) for line in lines if any(mark in line for mark in OURS) == ours and line.strip()]

    def listening(self, name: str) -> set[int]:
        """The TCP ports of a host that other hosts could reach, were there no firewall; without ssh."""
        places = (line.split()[3].rpartition(":") for line in self.run(name, "ss -Hltn").splitlines())
        return {int(port) for address, _colon, port in places if "127.0.0." not in address and address != "[::1]"} - {
            22
        }

    def reachable(self, source: str, *names: str) -> dict[str, set[int]]:
        """The listening ports of other hosts that one host can connect to."""
        targets = [(name, port) for name in names for port in self.listening(name)]
        found = json.loads(self.run(source, shlex.join(["python3", "-c", KNOCK, json.dumps(targets)])))
        return {name: {port for host, port in found if host == name} for name in names}
