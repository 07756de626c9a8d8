"""The cluster under test: what the inventory says of its hosts, and how they are asked.

Commands run on the hosts through testinfra (ssh, like Ansible); what is served on a port is asked directly, from here.
"""

from __future__ import annotations

import json
import logging
import os
import re
import shlex
import subprocess
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from functools import cached_property, wraps
from pathlib import Path
from typing import Any

import jinja2
import testinfra

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import CLIENT_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._model import model
from tools.hosts.access import borrow_certificate, find_endpoint, read_model
from tools.record.releases import choose_old_exporter

ROOT = Path(__file__).resolve().parents[2]
FIGURES: list[str] = []
# Pytest shows this log with a failed test, so that an assertion on the exit code alone does not lose the reason.
FAILED_RUNS = logging.getLogger("failed_runs")
FAILED_RUNS.setLevel(logging.INFO)
# A limit is what a quiet machine needs at most; a busy one may take so many times as long.
PATIENCE = 5
# Tests read Ansible's own output: the names of tasks, and the recap.
PLAIN = {
    "ANSIBLE_NOCOLOR": "1",
    "ANSIBLE_FORCE_COLOR": "0",
    "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
    "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
}
SHORT = {"ANSIBLE_STDOUT_CALLBACK": "kraftops.kafka.short"}
RECAP = re.compile(r"^(\S+) +: ok=(\d+) +changed=(\d+) +unreachable=(\d+) +failed=(\d+) +skipped=(\d+)", re.MULTILINE)


def figure(text: str) -> None:
    """Keep a measured figure; all are printed at the end of the run."""
    FIGURES.append(f"figure: {text}")


def wait_for(what: str, seconds: float, check: Callable[[], Any]) -> Any:
    """Ask until the answer is true, and return it. The limit is for tests that are stuck, and no claim about a duration."""
    limit = time.monotonic() + PATIENCE * seconds
    while not (answer := check()):
        assert time.monotonic() < limit, f"{what}: not after {PATIENCE * seconds:.0f} s"
        time.sleep(0.5)
    return answer


def look_again(test: Callable[..., None]) -> Callable[..., None]:
    """Repeat a test that changes nothing until it passes, for five minutes at most: one failed scrape empties panels for seconds."""

    @wraps(test)
    def repeated(*args: Any, **kwargs: Any) -> None:
        limit = time.monotonic() + PATIENCE * 60
        while True:
            try:
                return test(*args, **kwargs)
            except AssertionError:
                if time.monotonic() > limit:
                    raise
            time.sleep(1)

    return repeated


@dataclass(frozen=True)
class Node:
    """One Kafka node as the inventory describes it; `endpoint` is where this machine asks it what the collection's modules ask."""

    name: str
    node_id: int
    rack: str
    role: str
    endpoint: Endpoint

    @property
    def ip(self) -> str:
        """Where this machine reaches its host."""
        return self.endpoint.host

    @property
    def address(self) -> Endpoint:
        """The same endpoint as the hosts reach it."""
        return replace(self.endpoint, host=self.name)


@dataclass(frozen=True)
class Play:
    """One finished run of ansible-playbook."""

    code: int
    output: str
    wall: float
    cpu: float
    recap: dict[str, dict[str, int]] = field(default_factory=dict)

    def total(self, word: str) -> int:
        """The sum of one column of the recap."""
        return sum(row[word] for row in self.recap.values())


def playbook(*arguments: str, artifacts: bool = True, env: dict[str, str] | None = None) -> Play:
    """Run ansible-playbook as a user would, on the inventory in ANSIBLE_INVENTORY unless the arguments name another."""
    extra = ["-e", f"@{os.environ['KRAFTOPS_ARTIFACTS']}/vars.yml"] if artifacts else []
    if os.environ.get("KRAFTOPS_OLD_EXPORTER"):
        extra += choose_old_exporter()
    process = subprocess.Popen(
        ["ansible-playbook", *extra, *arguments],
        cwd=ROOT,
        env={**os.environ, **PLAIN, **(env or {})},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    started = time.monotonic()
    assert process.stdout is not None
    output = process.stdout.read()
    _pid, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        FAILED_RUNS.info("ansible-playbook ended with exit code %d:\n%s", process.returncode, output)
    words = ("ok", "changed", "unreachable", "failed", "skipped")
    recap = {row[0]: dict(zip(words, map(int, row[1:]))) for row in RECAP.findall(output)}
    return Play(process.returncode, output, time.monotonic() - started, usage.ru_utime + usage.ru_stime, recap)


class Live:
    """The hosts of the inventory in ANSIBLE_INVENTORY."""

    def __init__(self, cluster: str = "") -> None:
        """Read the inventory and where each host is. If it has several clusters, name the one to look at."""
        command = ["ansible-inventory", "--list"]
        listing = json.loads(subprocess.run(command, capture_output=True, text=True, check=True).stdout)
        variables = listing["_meta"]["hostvars"]
        self.model = read_model(listing)
        self.monitors: list[str] = listing.get("monitoring", {}).get("hosts", [])
        self.workers: list[str] = listing.get("kafka_connect", {}).get("hosts", [])
        self.names = [*self.model.nodes, *self.monitors]
        self.names += [name for name in self.workers if name not in self.names]
        (self.cluster,) = [cluster] if cluster else self.model.clusters
        self.settings = self.model.clusters[self.cluster]
        self.ips = {name: _ip(name, variables[name]["ansible_ssh_common_args"]) for name in self.names}
        self.nodes = {name: _describe_node(node, self.ips[name]) for name, node in self.model.nodes.items()}
        self.hosts = {name: testinfra.get_host(f"ansible://{name}") for name in self.names}
        self.user = next(iter(variables[self.names[0]].get("kafka_users", {})), "")
        borrow_certificate(lambda path: self.run(self.names[0], f"cat {path}"))

    @property
    def controllers(self) -> list[Node]:
        """The controllers, by id."""
        return [node for node in self.nodes.values() if node.role == "controller"]

    @property
    def brokers(self) -> list[Node]:
        """The brokers, by id."""
        return [node for node in self.nodes.values() if node.role == "broker"]

    @cached_property
    def kcat(self) -> str:
        """The command kcat, which knows the brokers on every host, and is an ordinary client: the first user of the inventory."""
        folder = Path(os.environ["ANSIBLE_INVENTORY"].split(",")[0]) / ".kafka_tls"
        password = authority = ""
        if self.settings.secured:
            password = (folder / f"{self.user}.password").read_text(encoding="utf-8").split()[0]
            authority = (folder / self.cluster / "ca.crt").read_text(encoding="utf-8")
        servers = ",".join(self.settings.client_servers)
        template = jinja2.Template(
            (ROOT / "tools/demo_parts/kcat.conf.j2").read_text(encoding="utf-8"), trim_blocks=True
        )
        config = template.render(servers=servers, user=self.user, password=password)
        write = (
            "mkdir -p /etc/kcat /root/.config; printf %s {} > /etc/kcat/ca.crt; printf %s {} > /root/.config/kcat.conf"
        )
        self.everywhere(write.format(shlex.quote(authority), shlex.quote(config)))
        return "kcat"

    @property
    def as_administrator(self) -> str:
        """The arguments with which Kafka's own tools connect on a node."""
        config = f" --command-config {CLIENT_FILE}" if self.settings.secured else ""
        return f"--bootstrap-server {','.join(self.settings.bootstrap_servers)}{config}"

    def run(self, name: str, command: str) -> str:
        """Run a command as root on one host, and return what it printed; a failure fails the test."""
        # What a test writes, services must be able to read; playbooks get the host's own umask.
        done = self.hosts[name].run(f"umask 022; {command}")
        assert done.rc == 0, f"{name}: {command}\n{done.stdout}{done.stderr}"
        return str(done.stdout)

    def everywhere(self, command: str, names: Iterable[str] | None = None) -> dict[str, str]:
        """Run one command on several hosts (default: on all) at the same time."""
        wanted = list(names or self.names)
        return self.at_once(dict.fromkeys(wanted, command))

    def at_once(self, commands: dict[str, str]) -> dict[str, str]:
        """Run one command on each of the hosts at the same time."""
        with ThreadPoolExecutor(len(commands)) as pool:
            return dict(zip(commands, pool.map(lambda item: self.run(*item), commands.items())))

    def units(self, name: str) -> list[str]:
        """The units that the collection runs on a host."""
        if name in self.nodes:
            counts = any(service.component == "mtail" and service.installed for service in self.model.services[name])
            return ["kafka.service", "node_exporter.service", *(["kafka_mtail.service"] if counts else [])]
        has_canary = self.settings.canary and name in self.monitors[:1]
        return [
            "node_exporter.service",
            f"kafka_exporter-{self.cluster}.service",
            "prometheus.service",
            "alertmanager.service",
            *([f"kafka_canary-{self.cluster}.service"] if has_canary else []),
        ]

    def unit_states(self, properties: str) -> dict[tuple[str, str], dict[str, str]]:
        """Properties of every unit on every host, by (host, unit)."""
        commands = {
            name: f"systemctl show --property=Id,{properties} {' '.join(self.units(name))}" for name in self.names
        }
        states = {}
        for name, output in self.at_once(commands).items():
            for block in output.strip().split("\n\n"):
                state = dict(line.split("=", 1) for line in block.splitlines())
                states[name, state.pop("Id")] = state
        return states

    def every_process(self) -> dict[tuple[str, str], dict[str, str]]:
        """What tells whether a process is still the same one: PID, start and restarts of every unit."""
        return self.unit_states("MainPID,ExecMainStartTimestampMonotonic,NRestarts")

    def processes(self) -> dict[tuple[str, str], dict[str, str]]:
        """All but the lag exporter's, which may crash by itself after leaders have moved (docs/runbooks/KafkaExporterDown.md)."""
        return {key: state for key, state in self.every_process().items() if not key[1].startswith("kafka_exporter-")}


def _describe_node(node: model.Node, ip: str) -> Node:
    role = "broker" if node.is_broker else "controller"
    return Node(node.name, node.node_id, node.rack or "", role, find_endpoint(node.broker or node.controller, ip))


def _ip(name: str, arguments: str) -> str:
    """Where ssh would connect to."""
    command = ["ssh", "-G", *shlex.split(arguments), name]
    output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    return next(line.split()[1] for line in output.splitlines() if line.startswith("hostname "))
