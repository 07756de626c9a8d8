"""Record what the hosts of a running cluster answer to the modules of the playbooks, for tests without a cluster (tests/lab/answers.py).

python -m tools.record.answers --inventory inventories/example --inventory ~/.cache/kraftops.kafka/run/example/connection.yml \\
    --output tests/fixtures/answers/kafka-4.3.2.json -e @<folder of artifacts>/vars.yml [--playbook site.yml …]

The cluster must be as the inventory says, or it is changed: the playbooks really run.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import sys
import tempfile
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

import yaml

from tests.lab.answers import Answer, Call, Record, find_argument, read_lines, record_calls

ROOT = Path(__file__).resolve().parents[2]
# Of a question that several ask, the first answer counts: site.yml compares all components of a host, the status only one.
PLAYBOOKS = [
    "site.yml",
    "playbooks/status.yml",
    "playbooks/log_levels.yml",
    "playbooks/topics.yml",
    "playbooks/balance.yml",
]
# By which argument a module's questions differ, where it answers them differently. Of all other modules the first answer counts.
TELLING = {
    "artifact_install": "component",
    "kafka_cluster_lock": "state",
    "kafka_node_ready": "only_recovery",
    "kafka_partition_balance": "step",
    "kafka_restart_gate": "gate",
    "stat": "path",
}
# What is another one on every machine, and matters to nobody.
NOISE = {"pid", "started_monotonic", "start_time_monotonic"}
# What no task reads, and is long or another one on every machine.
UNREAD = {"_ansible_new_secrets", "ansible_kernel", "ansible_kernel_version", "cache_update_time", "diff", "exception"}
SYSTEMD_STATUS = ("systemd_service", "status")
# Folders of this machine, and those of its containers' file systems.
OWN_PATH = re.compile(rf"{re.escape(str(ROOT))}|{re.escape(str(Path.home()))}|/var/lib/docker/\S+")
ARTIFACT = ("name", "version", "arch", "file", "digest", "origin")


def record_playbook(playbook: str, arguments: Sequence[str], journal: Path, set_up: bool = False) -> None:
    """Run a playbook in a process of its own. One that fails says so: blank hosts have answers too."""
    child = os.fork()
    if not child:
        from ansible.cli import playbook as command

        record_calls(str(journal), set_up)
        try:
            command.main(["ansible-playbook", *arguments, str(ROOT / playbook)])
        except SystemExit as end:
            sys.stdout.flush()
            os._exit(int(end.code or 0))  # what the parent would do at its end is not for this process
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    if code:
        print(f"{playbook} ended with {code}; what was answered until then is recorded", file=sys.stderr)


def condense_answers(lines: Iterable[dict[str, Any]]) -> list[Record]:
    """Return one record for each answer, with all hosts that gave it."""
    first: dict[tuple[str, str, str], Answer] = {}
    for line in lines:
        call = Call(**line["call"])
        name = TELLING.get(call.module)
        asked = {name: find_argument(call, name)} if name else {}
        answer = {key: value for key, value in line["answer"].items() if (call.module, key) != SYSTEMD_STATUS}
        first.setdefault((call.module, call.host, json.dumps(asked)), scrub_value(answer))
    hosts: dict[tuple[str, str, str], list[str]] = {}
    for (module, host, asked_text), answer in first.items():
        hosts.setdefault((module, asked_text, json.dumps(answer, sort_keys=True)), []).append(host)
    return [
        Record(module, sorted(names), json.loads(answer_text), json.loads(asked_text))
        for (module, asked_text, answer_text), names in sorted(hosts.items())
    ]


def scrub_value(value: Any) -> Any:
    """Return a value without noise, and without the folders of this machine."""
    if isinstance(value, dict):
        kept = {key: item for key, item in value.items() if key not in UNREAD}
        return {key: bool(item) and 1 if key in NOISE else scrub_value(item) for key, item in kept.items()}
    if isinstance(value, list):
        return [scrub_value(item) for item in value]
    if isinstance(value, str):
        return OWN_PATH.sub("/srv", value)
    return value


def find_version(records: Iterable[Record]) -> str:
    """Return the version of Kafka that has answered."""
    found = {record.answer["report"].get("kafka_version") for record in records if record.module == "host_info"}
    return " ".join(sorted(version for version in found if version))


def read_variables(inventories: Iterable[Path], others: Iterable[str]) -> dict[str, Any]:
    """Return what files beside the inventory say of all hosts, but how to reach them; a password is another one."""
    found: dict[str, Any] = {}
    for path in inventories:
        if path.is_file():
            found |= yaml.safe_load(path.read_text("utf-8"))["all"].get("vars", {})
    for argument in others:
        if argument.startswith("@"):
            found |= yaml.safe_load(Path(argument[1:]).read_text("utf-8"))
    return {
        name: "recorded" if "password" in name else value
        for name, value in found.items()
        if not name.startswith("ansible_")
    }


def read_manifest(folder: str) -> dict[str, Any]:
    """Return what a folder of artifacts holds and what it lacks, without the lists of their files."""
    manifest = json.loads((Path(folder) / "manifest.json").read_text("utf-8"))
    return {
        "artifacts": [{key: artifact[key] for key in ARTIFACT} for artifact in manifest["artifacts"]],
        "missing": manifest["missing"],
    }


def write_recording(output: Path, records: Sequence[Record], variables: dict[str, Any]) -> None:
    """Write one record a line, so that a difference can be read."""
    manifest = read_manifest(variables.pop("kafka_artifacts"))
    origin = json.dumps({"kafka": find_version(records), "variables": variables, "manifest": manifest})
    lines = ",\n".join(
        json.dumps({key: value for key, value in vars(record).items() if key != "after"}, sort_keys=True)
        for record in records
    )
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text(f'{{"origin": {origin},\n"records": [\n{lines}\n]}}\n', encoding="utf-8")


def main(arguments: Sequence[str]) -> None:
    """Run the playbooks, and write down what was answered."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--inventory", action="append", required=True, type=Path)
    parser.add_argument("--output", type=Path, required=True)
    parser.add_argument("--playbook", action="append", help=f"default: {', '.join(PLAYBOOKS)}")
    given, others = parser.parse_known_args(arguments)
    inventories = [f"--inventory={path}" for path in given.inventory]
    with tempfile.TemporaryDirectory() as folder:
        journal = Path(folder) / "journal"
        for playbook in given.playbook or PLAYBOOKS:
            record_playbook(playbook, [*inventories, *others], journal)
        # Once more, because modules that would change nothing have not been asked.
        record_playbook("site.yml", [*inventories, *others], journal, set_up=True)
        records = condense_answers(read_lines(journal))
    write_recording(given.output, records, read_variables(given.inventory, others))


if __name__ == "__main__":
    main(sys.argv[1:])
