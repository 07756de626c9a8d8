"""The plan and the report as JSON: runs that write them, and what must hold between them."""

from __future__ import annotations

import json
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.lab.change import tells_the_secret
from tests.lab.live import Play, playbook

SITE = ("site.yml", "--tags", "kafka")
PLAN = ("playbooks/plan.yml",)
# What the plan's entries for a node and the report's result of that node have to do with each other.
ACTED = ("restarted", "started")
# One for all runs: the key of the digests lies beside the documents, and so those of several runs can be compared.
FOLDER = tempfile.TemporaryDirectory()


@dataclass(frozen=True)
class Told:
    """One run, and the documents that it wrote; empty where it wrote none."""

    play: Play
    plan: dict[str, Any]
    report: dict[str, Any]

    def nodes(self, cluster: str) -> dict[str, dict[str, Any]]:
        """The report of each node."""
        found: dict[str, dict[str, Any]] = self.report["clusters"][cluster]["nodes"]
        return found

    def results(self, cluster: str) -> dict[str, str]:
        """What became of each node."""
        return {host: node["result"] for host, node in self.nodes(cluster).items()}

    def restarted(self, cluster: str) -> list[str]:
        """The nodes that were restarted at their turn, in order."""
        found: list[str] = self.report["clusters"][cluster]["restarted"]
        return found


def told(*arguments: str, env: dict[str, str] | None = None) -> Told:
    """Run a playbook that writes its documents; nothing of that holds the planted secret."""
    paths = {name: Path(FOLDER.name) / f"{name}.json" for name in ("plan", "report")}
    for path in paths.values():
        path.unlink(missing_ok=True)
    files = [text for name, path in paths.items() for text in ("-e", f"kafka_{name}_file={path}")]
    play = playbook(*arguments, *files, env=env)
    found = {name: json.loads(path.read_text()) if path.exists() else {} for name, path in paths.items()}
    assert not any(tells_the_secret(text) for text in (play.output, json.dumps(found)))
    return Told(play, **found)


def agree(*runs: Told) -> None:
    """All plans are one; and each report says of every node what the plan says of it."""
    for run in runs:
        assert run.plan == runs[0].plan
        if run.report:
            for cluster, plan in run.plan["clusters"].items():
                _agree(plan, run.report["clusters"][cluster])


def _agree(plan: dict[str, Any], report: dict[str, Any]) -> None:
    """What one cluster's plan announces is what its report tells, and nothing else."""
    nodes, (phase,) = report["nodes"], plan["phases"]
    planned = {item["host"]: item["reasons"] for item in phase["restart"]}
    assert report["planned"] == list(planned)
    assert {host for host, node in nodes.items() if node["result"] in ACTED} == set(planned) - set(report["pending"])
    assert {host: nodes[host]["why"] for host in planned} == planned
    if not any(node["deferred"] for node in nodes.values()):
        assert report["restarted"] == [host for host in planned if host in report["restarted"]]
    touched = {
        host for difference in phase["differences"] for host in difference["hosts"] if not difference["unmanaged"]
    }
    if any(difference["apply"] == "dynamic-cluster" for difference in phase["differences"]):
        touched = set(nodes)  # each writes down that a value of the whole cluster is the collection's own
    if plan["refused"] or not plan["changed"]:
        touched = set()
    assert {host: node["changes"] for host, node in nodes.items() if node["changes"] and host not in touched} == {}
    done = [(change["resource"], change["key"], change["to"]) for change in report["live"]]
    operations = [
        (
            operation["scope"] if operation["id"] is None else f"{operation['scope']} {operation['id']}",
            operation["key"],
            operation["value"],
        )
        for operation in phase["operations"]
    ]
    if report["restarted"]:  # a value that was needed until then is deleted by the same run
        assert {key for _where, key, _value in done} == {key for _where, key, _value in operations}
    else:
        assert done == operations
