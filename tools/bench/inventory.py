"""CPU time of validate.yml with long lists of topics and users, for a small and a large cluster.

python -m tools.bench.inventory [--topics 5000] [--users 2000] [--nodes 6 33]
"""

from __future__ import annotations

import argparse
import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]


def write_inventory(folder: Path, nodes: int, topics: int, users: int) -> None:
    """Write three controllers and the brokers; each password is a template, as with a vault."""
    hosts = [(f"node-{number}", {"kafka_node_id": number, "kafka_rack": "abc"[number % 3]}) for number in range(nodes)]
    groups = {"kafka_controllers": {"hosts": dict(hosts[:3])}, "kafka_brokers": {"hosts": dict(hosts[3:])}}
    variables = {
        "kafka_cluster_name": "orders",
        "kafka_topics": [
            {"name": f"topic-{number}", "partitions": 6, "config": {"retention.ms": 86400000}}
            for number in range(topics)
        ],
        "kafka_users": {
            f"u{number}": {"password": f"{{{{ vault_u{number} }}}}", "produce": [f"topic-{number}"]}
            for number in range(users)
        },
        **{f"vault_u{number}": f"Zq8vN2xLr7Tk{number}" for number in range(users)},
    }
    (folder / "group_vars").mkdir()
    (folder / "hosts.yml").write_text(yaml.safe_dump({"kafka": {"children": groups}}))
    (folder / "group_vars/kafka.yml").write_text(yaml.safe_dump(variables))


def measure_validation(folder: Path) -> float:
    """Return the CPU seconds of a run and its workers."""
    command = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", str(folder), "playbooks/validate.yml"]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    environment = {**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
    subprocess.run(command, cwd=ROOT, env=environment, check=True, stdin=subprocess.DEVNULL, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    """Print a line for each size of cluster."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--topics", type=int, default=5000)
    parser.add_argument("--users", type=int, default=2000)
    parser.add_argument("--nodes", type=int, nargs="+", default=[6, 33])
    asked = parser.parse_args()
    for nodes in asked.nodes:
        with tempfile.TemporaryDirectory() as folder:
            write_inventory(Path(folder), nodes, asked.topics, asked.users)
            seconds = measure_validation(Path(folder))
        print(f"{nodes} nodes, {asked.topics} topics, {asked.users} users: {seconds:.1f} s of CPU time")


if __name__ == "__main__":
    main()
