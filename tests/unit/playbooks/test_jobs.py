"""Jobs of ansible-runner, which runs those of AWX: each has a copy of the project, which is deleted afterwards."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import read_certificate
from ansible_collections.kraftops.kafka.plugins.plugin_utils._authority import create_authority
from tests.unit.playbooks.conftest import ROOT, Outcome

HOSTS = """
all:
  vars: {monitoring_tls: true}
kafka:
  children:
    kafka_controllers: {hosts: {node-1: }}
    kafka_brokers: {hosts: {node-1: }}
  vars: {kafka_cluster_name: orders, kafka_node_id: 1, kafka_quorum_sizes: [1], kafka_replication_factor: 1, kafka_min_insync_replicas: 1}
"""
# The task of the role kafka_tls, on this machine.
ISSUE = """
- hosts: kafka
  connection: local
  gather_facts: false
  vars: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  tasks:
    - kraftops.kafka.kafka_certificates:
        folder: "{{ inventory_dir }}/.kafka_tls/orders"
        cluster: orders
        names: [node-1]
        trust: HOST/trust.pem
        certificates: [{path: HOST/node.pem, name: kafka-node}]
"""
Job = Callable[..., tuple[int, str]]


@pytest.fixture
def project(tmp_path: Path) -> Path:
    folder = tmp_path / "repository"
    for name in ("inventory", "project"):
        (folder / name).mkdir(parents=True)
    (folder / "inventory/hosts.yml").write_text(HOSTS)
    (folder / "project/issue.yml").write_text(ISSUE.replace("HOST", f"{tmp_path}/host"))
    return folder


@pytest.fixture
def job(project: Path, tmp_path: Path, environment: dict[str, str]) -> Job:
    made = subprocess.check_output([ROOT / "tools/venv", ROOT / "tools/pins/runner.txt"], text=True)
    environment = {**environment, "PATH": f"{Path(sys.executable).parent}:{environment['PATH']}"}

    def run(playbook: str, options: str = "--diff") -> tuple[int, str]:
        folder = shutil.copytree(project, tmp_path / "job")
        command = [f"{made.strip()}/bin/ansible-runner", "run", str(folder), "-p", playbook, f"--cmdline={options}"]
        done = subprocess.run(
            command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )
        shutil.rmtree(folder)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    return run


def test_a_job_creates_no_ca_in_its_own_folder(job: Job, tmp_path: Path) -> None:
    for playbook in ("kraftops.kafka.site", "issue.yml"):
        code, output = job(playbook)
        assert code != 0
        assert "belongs to this job of AWX or ansible-runner" in output, output
    assert not (tmp_path / "host").exists()
    assert not (tmp_path / "connected").exists()


def test_both_cas_outside_the_inventory(job: Job, tmp_path: Path) -> None:
    options = f"-e kafka_tls_dir={tmp_path}/pki/orders -e monitoring_tls_dir={tmp_path}/pki/monitoring"
    code, output = job("kraftops.kafka.create_authority", options)
    assert code == 0, output
    assert sorted(path.parent.name for path in tmp_path.glob("pki/*/ca.key")) == ["monitoring", "orders"]


def test_a_job_finds_the_ca_of_connect_after_following_the_advice(job, project, validate):
    validate(project / "inventory", playbook="kraftops.kafka.create_authority")
    workers = (
        "kafka_connect: {hosts: {worker-1: }, vars: {kafka_cluster_name: orders, kafka_connect_password: Zq81-xxTr0vW}}"
    )
    (project / "inventory/workers.yml").write_text(workers)
    code, output = job("kraftops.kafka.validate")
    assert code != 0 and "has 1 problem(s)" in output and "create_authority" in output, output
    validate(project / "inventory", playbook="kraftops.kafka.create_authority")
    code, output = job("kraftops.kafka.validate")
    assert code == 0, output


@pytest.mark.parametrize("is_encrypted", [True, False])
def test_a_new_key_that_would_replace_an_encrypted_one_is_named(project, tmp_path, validate, is_encrypted):
    folder = tmp_path / "our ca"
    create_authority(str(folder), "orders", 30)
    (tmp_path / "password").write_text("words")
    encrypt = [Path(sys.executable).with_name("ansible-vault"), "encrypt", f"--vault-password-file={tmp_path}/password"]
    if is_encrypted:
        subprocess.run([*encrypt, folder / "ca.key"], check=True, stdin=subprocess.DEVNULL)
    for step, name in (("add", "next.key"), ("use", "ca.key")):
        task = {
            "kraftops.kafka.kafka_authority": {"folder": str(folder), "cluster": "orders", "days": 30, "step": step}
        }
        (tmp_path / "step.yml").write_text(json.dumps([{"hosts": "kafka", "gather_facts": False, "tasks": [task]}]))
        output = " ".join(validate(project / "inventory", playbook=str(tmp_path / "step.yml")).output.split())
        assert "changed=1" in output
        assert (f"ansible-vault encrypt '{folder / name}'" in output) == is_encrypted, output


def test_cas_that_were_created_ahead_and_encrypted(
    job: Job, project: Path, tmp_path: Path, validate: Callable[..., Outcome]
) -> None:
    create = validate(project / "inventory", playbook="kraftops.kafka.create_authority")
    keys = [str(project / f"inventory/.kafka_tls/{name}/ca.key") for name in ("orders", "_monitoring")]
    assert f"ansible-vault encrypt {' '.join(keys)}" in " ".join(create.output.split()), create.output
    (tmp_path / "password").write_text("words")
    vault = f"--vault-password-file={tmp_path}/password"
    subprocess.run(
        [Path(sys.executable).with_name("ansible-vault"), "encrypt", vault, *keys], check=True, stdin=subprocess.DEVNULL
    )
    assert "changed=0" in validate(project / "inventory", playbook="kraftops.kafka.create_authority").output
    code, output = job("issue.yml", vault)
    assert code == 0, output
    trust = str(project / "inventory/.kafka_tls/orders/ca.crt")
    assert read_certificate(f"{tmp_path}/host/node.pem", trust, "node-1").principal == "CN=kafka-node,O=orders"
