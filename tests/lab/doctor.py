"""Run doctor.yml and what_if.yml as a person would, and read their JSON."""

from __future__ import annotations

import json
import re
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.lab.accidents import wait_until_whole
from tests.lab.live import SHORT, Play, playbook

RESTART = "systemctl reset-failed kafka; systemctl restart kafka"


@dataclass
class Visit:
    """One run of the doctor."""

    play: Play
    report: dict

    @property
    def first(self):
        """The rule and the hosts of the first finding."""
        finding = [*self.report["problems"], *self.report["risks"]][0]
        return finding["rule"], finding["hosts"]

    def find(self, rule):
        """Return the findings of a rule."""
        return [item for item in [*self.report["problems"], *self.report["risks"]] if item["rule"] == rule]

    def list_rules(self, kind):
        """Return the rules of all problems, or all risks."""
        return [item["rule"] for item in self.report[kind]]


def run_with_file(book, *arguments):
    """Run a playbook that writes JSON; return the run and the document."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "report.json"
        play = playbook(f"playbooks/{book}.yml", "-e", f"kafka_{book}_file={file}", *arguments, env=SHORT)
        print(play.output)
        assert file.exists(), play.output
        return play, json.loads(file.read_text(encoding="utf-8"))


def ask_doctor(*arguments):
    """Run the doctor; its exit status must tell a problem from none."""
    play, report = run_with_file("doctor", *arguments)
    assert play.code == (2 if report["problems"] else 0)
    assert re.search("changed? nothing", play.output) or (play.recap and not play.total("changed"))
    return Visit(play, report)


@contextmanager
def plant(live, host, fault, repair):
    """Run one command on a host, and the other in the end. Then wait until the cluster is whole."""
    try:
        live.run(host, fault)
        yield
    finally:
        live.run(host, repair)
    wait_until_whole(live, [broker.name for broker in live.brokers])
