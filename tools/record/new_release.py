"""Record what a release offers and stores, for tests/unit/releases: `python -m tools.record.new_release <commit>`.

The release sets up one node in a container, changes a dynamic property, takes a backup, and restarts the node. All keys in the result
are thrown away with that node. The names of this machine and of its temporary folder are replaced in text files.
"""

from __future__ import annotations

import json
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tools.hosts.docker_cli import CACHE
from tools.record.releases import (
    FIXTURES,
    NAMES_FILE,
    ROOT,
    add_names,
    read_names,
    start_playbook,
    unpack_release,
)

NAME = "record"
HOSTS = {"hosts": {"node-1": {"kafka_node_id": 1}}}
SETTINGS = {
    "kafka_cluster_name": "orders",
    # Staged for the tests, unlike the default of the first release.
    "kafka_version": "4.3.2",
    "kafka_artifacts_catalogue": {"kafka": {"versions": {"4.3.2": {}}}},
    "kafka_quorum_sizes": [1],
    "kafka_replication_factor": 1,
    "kafka_min_insync_replicas": 1,
    "kafka_topics": [{"name": "orders", "partitions": 2}],
}
INVENTORY = {"kafka": {"children": {"kafka_controllers": HOSTS, "kafka_brokers": HOSTS}, "vars": SETTINGS}}
LOCK, REQUESTS = "/var/lib/kraftops/lock.json", "/var/lib/kraftops/requests.json"
STORED = {
    "manifest.json": "/etc/kafka/manifest.json",
    "dynamic-keys": "/etc/kafka/dynamic-keys",
    "data/meta.properties": "/var/lib/kafka/data/meta.properties",
    "metadata/meta.properties": "/var/lib/kafka/metadata/meta.properties",
}


def read_on_node(path: str) -> bytes:
    """Return a file of the node; nothing if it is not there."""
    command = ["ssh", "-F", str(CACHE / "run" / NAME / "ssh_config"), "node-1", "sudo", "cat", path]
    return subprocess.run(command, capture_output=True, check=False).stdout


def run_release(work: Path, *arguments: str, watched: str = LOCK) -> bytes:
    """Run a playbook of the release, and return a file that the node had meanwhile, if any."""
    sources = (work / "inventory", CACHE / "run" / NAME / "connection.yml", CACHE / "run/artifacts.yml")
    process, content = start_playbook(work, *(f"--inventory={source}" for source in sources), *arguments), b""
    while process.poll() is None:
        content = content or read_on_node(watched)
        time.sleep(1)
    if process.returncode:
        raise SystemExit(f"{arguments[0]} has failed; the container stays: tools/containers down --name {NAME}")
    return content


def collect_files(work: Path, release: Path) -> dict[str, bytes]:
    """Run the playbooks of the release, and return the files that they have stored."""
    run_release(work, "kraftops.kafka.site")
    change = {
        "kafka_properties": {"log.retention.ms": 864000000},
        "kafka_report_file": str(work / "report/report.json"),
    }
    (work / "report").mkdir()
    files = {"lock.json": run_release(work, "kraftops.kafka.site", "-e", json.dumps(change))}
    files.update({name: read_on_node(path) for name, path in STORED.items()})
    if (release / "playbooks/backup.yml").exists():
        run_release(work, "kraftops.kafka.topics")
        run_release(work, "kraftops.kafka.backup", "-e", f"kafka_backup_dir={work}/backup")
    if (release / "plugins/module_utils/_host/restart_requests.py").exists():
        same = json.dumps({"kafka_properties": change["kafka_properties"]})
        files["requests.json"] = run_release(work, "kraftops.kafka.rolling_restart", "-e", same, watched=REQUESTS)
    for name, folder in {"report": "report", "backup": "backup", "authority": "inventory/.kafka_tls/orders"}.items():
        found = [path for path in (work / folder).rglob("*") if path.is_file()]
        files.update({f"{name}/{path.relative_to(work / folder)}": path.read_bytes() for path in found})
    return files


def record_files(work: Path, release: Path, target: Path) -> None:
    """Replace the recorded files of a release."""
    (work / "inventory").mkdir()
    (work / "inventory/hosts.json").write_text(json.dumps(INVENTORY), encoding="utf-8")
    containers = str(ROOT / "tools/containers")
    subprocess.run([containers, "up", f"--inventory={work}/inventory", f"--name={NAME}"], check=True)
    files = collect_files(work, release)
    subprocess.run([containers, "down", f"--name={NAME}"], check=True)
    shutil.rmtree(target, ignore_errors=True)
    own = {str(work): "/srv/ansible", str(CACHE): "/srv/cache"}
    # The quotes are part of the match, because a short host name may also occur inside other words.
    own.update({f'"{socket.gethostname()}{end}': f'"control-1{end}' for end in '":'})
    for name, content in files.items():
        for text, neutral in own.items() if name.endswith((".json", ".yml")) else ():
            content = content.replace(text.encode(), neutral.encode())
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        (target / name).write_bytes(content)


def main() -> None:
    """Record the names of a release, and its files."""
    [commit] = sys.argv[1:]
    subprocess.run([ROOT / "tools/prepare"], check=True)
    with tempfile.TemporaryDirectory() as folder:
        release = unpack_release(commit, Path(folder))
        add_names(NAMES_FILE, read_names(Path(folder)))
        record_files(Path(folder), release, FIXTURES / commit / "stored")


if __name__ == "__main__":
    main()
