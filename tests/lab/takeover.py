"""The takeover of a cluster of tests/lab/old_clusters.py."""

from __future__ import annotations

import json

from tests.lab.applications import KINDS
from tests.lab.change import tells_the_secret, words
from tests.lab.live import playbook, wait_for
from tests.lab.old_clusters import MONITOR


class Takeover:
    """What an operator does with one cluster. No output may ever have a secret."""

    def __init__(self, old, folder):
        self.old, self.folder = old, folder
        self.inventory = {"ANSIBLE_INVENTORY": f"{folder},{old.connection}"}

    def adopt(self):
        play = playbook(
            "playbooks/adopt.yml",
            "-e",
            f"kafka_adopt_hosts={self.old.group}",
            "-e",
            f"kafka_adopt_inventory={self.folder}",
            "-vvv",
            "--diff",
        )
        written = "".join(path.read_text(encoding="utf-8") for path in self.folder.rglob("*.yml"))
        assert not tells_the_secret(play.output + written)
        return play

    def run(self, book, *arguments, code=0, **variables):
        play = playbook(
            f"playbooks/{book}.yml",
            *arguments,
            *(("-e", json.dumps(variables)) if variables else ()),
            env=self.inventory,
        )
        print(book, *arguments, f"took {play.wall:.0f} s", flush=True)
        assert play.code == code, play.output[-12000:]
        assert not tells_the_secret(play.output)
        return play

    def refuse(self, book, *arguments, **variables):
        """Return what a refused run says; all processes must be the same as before."""
        before = self.old.list_processes()
        said = words(self.run(book, *arguments, code=2, **variables).output)
        assert self.old.list_processes() == before
        return said

    def declare(self, **variables):
        """Add variables for all hosts, as a vault would."""
        path = self.folder / "group_vars/all.json"
        path.write_text(
            json.dumps({**(json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}), **variables}),
            encoding="utf-8",
        )

    def create_topics(self):
        for topic in (*(f"app-{kind}" for kind in KINDS), "salaries"):
            self.old.use_tool("kafka-topics", f"--create --topic {topic} --partitions 3")

    def apply_export(self, *expected):
        """Check that the inventory declares these things, and that applying it changes nothing."""
        written = "".join(path.read_text(encoding="utf-8") for path in self.folder.glob("kafka_*.yml"))
        assert [text for text in expected if text not in written] == [], written
        for book in ("topics", "users"):
            play = self.run(book)
            assert play.total("changed") == 0, play.output

    def list_access(self):
        """Return the ACLs, users and quotas as Kafka's own tools show them."""
        acls = self.old.use_tool("kafka-acls", "--list")
        users = self.old.use_tool("kafka-configs", "--describe --entity-type users")
        return sorted(line.strip() for line in (acls + users).splitlines() if "=" in line)

    def monitor(self, port, mechanism, password):
        """Add the monitoring host, and wait until its lag exporter sees the applications' group."""
        (self.folder / "monitoring.yml").write_text(
            json.dumps({"monitoring": {"hosts": {MONITOR: {}}}}), encoding="utf-8"
        )
        authority = self.folder.with_name("ca.crt")
        authority.write_text(self.old.authority.chain, encoding="utf-8")
        login = {
            "protocol": "SASL_SSL",
            "port": port,
            "mechanism": mechanism,
            "user": "lag",
            "password": password,
            "ca_file": str(authority),
        }
        self.declare(**{f"kafka_external_{key}": value for key, value in login.items()})
        self.run("site", "-vvv", "--diff")
        metrics = "curl --silent http://localhost:9308/metrics || true"
        wait_for(
            "the lag of a group",
            60,
            lambda: any(
                "lag" in line and '"app-python"' in line for line in self.old.run(MONITOR, metrics).splitlines()
            ),
        )
        assert self.run("site").total("changed") == 0
