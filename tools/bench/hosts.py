"""Measure what a run that changes nothing costs the control node, by the number of hosts: python -m tools.bench.hosts 25 50 100 200

No host is there: the recorded answers of three brokers (tests/lab/answers.py) stand for those of all.
"""

from __future__ import annotations

import copy
import json
import os
import re
import resource
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.lab.answers import FOLDER
from tests.unit.playbooks.conftest import INVENTORIES, NEWEST, make_artifacts

ROOT = Path(__file__).resolve().parents[2]
OTHERS = ["controller-1", "controller-2", "controller-3", "monitor-1"]
RECORDED = ["broker-1", "broker-2", "broker-3"]
FIRST_ID = 11
# Its arguments are the recording, the journal, and the command line of ansible-playbook.
REPLAY = """
import sys
from ansible.cli import playbook
from tests.lab.answers import replay_calls
replay_calls(sys.argv[1], sys.argv[2], [], {})
playbook.main(sys.argv[3:])
"""


def main(counts: list[int]) -> None:
    """Print one line for each number of hosts."""
    for count in counts:
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            seconds = measure_run(Path(folder), count)
        print(f"{count} hosts: {seconds:.1f} CPU-s, {seconds / count:.2f} a host", flush=True)


def measure_run(folder: Path, count: int) -> float:
    """Return the CPU seconds of site.yml with so many hosts; raise RuntimeError if it does anything."""
    recording = json.loads((FOLDER / f"{NEWEST}.json").read_text("utf-8"))
    brokers = [f"broker-{number}" for number in range(1, count - len(OTHERS) + 1)]
    recording["records"] = list(multiply_records(recording["records"], brokers))
    (folder / "recording.json").write_text(json.dumps(recording))
    more = folder / "more.json"
    more.write_text(json.dumps(describe_more(folder, recording["origin"], brokers)))
    replay = [str(folder / "recording"), str(folder / "journal")]
    command = ["ansible-playbook", "site.yml", f"--inventory={INVENTORIES[NEWEST]}", f"--inventory={more}"]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    run = subprocess.run(
        [sys.executable, "-c", REPLAY, *replay, *command],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_HOME": str(folder / "home")},
        check=False,
        capture_output=True,
        text=True,
    )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if run.returncode or "nothing to do" not in run.stdout:
        raise RuntimeError(run.stdout[-5000:] + run.stderr)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def describe_more(folder: Path, origin: dict[str, Any], brokers: list[str]) -> dict[str, Any]:
    """Return what the recorded inventory lacks: the other brokers, and the variables of the recorded cluster, which had no TLS."""
    nodes = {
        name: {"kafka_node_id": FIRST_ID + place, "kafka_rack": "abc"[place % 3]} for place, name in enumerate(brokers)
    }
    variables = {**origin["variables"], "kafka_artifacts": str(make_artifacts(folder, origin["manifest"]))}
    return {
        "kafka_brokers": {"hosts": nodes},
        "kafka": {"vars": {"kafka_security": "plaintext", "kafka_users": {}}},
        "all": {"vars": variables},
    }


def multiply_records(records: list[dict[str, Any]], brokers: list[str]) -> Iterator[dict[str, Any]]:
    """Yield the records of so many brokers: each answers like the recorded one of its rack, under its own name."""
    for record in records:
        answer = add_brokers(record["answer"], brokers)
        yield {**record, "hosts": [host for host in record["hosts"] if host in OTHERS], "answer": answer}
        for place, name in enumerate(brokers):
            like = RECORDED[place % 3]
            if like in record["hosts"]:
                yield {**record, "hosts": [name], "answer": rename(answer, like, name, place)}


def add_brokers(answer: dict[str, Any], brokers: list[str]) -> dict[str, Any]:
    """Return an answer that knows all of them: their addresses, or the members of the cluster."""
    answer = copy.deepcopy(answer)
    if "names" in answer.get("report", {}):
        known = answer["report"]["names"]
        known.update(dict.fromkeys(brokers, known[RECORDED[0]]))
    if "brokers" in answer.get("summary", {}):
        answer["summary"]["brokers"] = [
            {**answer["summary"]["brokers"][place % 3], "address": f"{name}:9092", "node_id": FIRST_ID + place}
            for place, name in enumerate(brokers)
        ]
    return answer


def rename(answer: dict[str, Any], like: str, name: str, place: int) -> dict[str, Any]:
    """Return the answer of one broker as that of another, with hardware and disks of its own."""
    old, new = FIRST_ID + place % 3, FIRST_ID + place
    report = answer.get("report", {})
    text = json.dumps({**answer, "report": {key: value for key, value in report.items() if key != "names"}})
    for before, after in (
        (f"{like}:", f"{name}:"),
        (f'"node_id": {old}', f'"node_id": {new}'),
        (f'"node.id": "{old}"', f'"node.id": "{new}"'),
    ):
        text = text.replace(before, after)
    if report:
        text = re.sub(r'("(?:directory_id|machine_id|boot_id)": ").{4}', rf"\g<1>{place:04}", text)
    renamed: dict[str, Any] = json.loads(text)
    if report:
        renamed["report"] |= {"names": report["names"]}
    return renamed


if __name__ == "__main__":
    main([int(count) for count in sys.argv[1:]])
