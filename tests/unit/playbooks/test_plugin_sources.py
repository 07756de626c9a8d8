"""From the inventory through the roles' own steps to real servers: logins, the proxy, and a driver beside its connector."""

from __future__ import annotations

import hashlib
import json
import sys

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

from tests.lab.plugins import pack_jar
from tests.unit.playbooks.conftest import ROOT
from tests.unit.plugins.file_server import serve_files

OWN, MIRRORS = "own-{{ Hn3kQp }}-ü", "mirror-Rx55tuvw"
FILES = {name: pack_jar({f"{name}.jar": b""}) for name in ("jdbc.zip", "driver.jar", "open.jar", "reporter.jar")}
# The steps are the roles' own, but they install below the test's folder.
PLAY = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: node
  gather_facts: false
  vars:
    steps: "{{ lookup('kraftops.kafka.component_steps', 'kafka', stage=['plugins']).kafka.steps + worker.kafka_connect.steps }}"
    worker: "{{ lookup('kraftops.kafka.component_steps', 'kafka_connect', stage=['plugins']) }}"
  tasks:
    - ansible.builtin.debug: {msg: "{{ [steps, __kafka_model] }}"}
    - kraftops.kafka.artifact_install: "{{ item | combine(moved) }}"
      loop: "{{ steps | map(attribute='artifact_install') | list }}"
      vars:
        moved: {root: "{{ playbook_dir ~ item.root }}", work_dir: "{{ playbook_dir ~ item.work_dir | default(item.root) }}"}
"""
UNINSTALL = """
- hosts: node
  gather_facts: false
  vars_files: [ROOT/roles/kafka_uninstall/vars/main.yml]
  tasks:
    - ansible.builtin.find: {paths: "{{ playbook_dir }}/opt/kafka_connect", file_type: directory, recurse: true}
      register: __kafka_worker_found
    - kraftops.kafka.installed_files: {directories: "{{ [playbook_dir ~ '/opt/kafka_connect'] + __kafka_worker_folders }}"}
"""


def entry(file, **keys):
    return {"file": file, "digest": f"sha256:{hashlib.sha256(FILES[file]).hexdigest()}", **keys}


def write_inventory(folder, mirror, private, proxy):
    login = {"source": private, "username": "deploy", "password": "{{ vault_own }}"}
    node = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "kafka_node_id": 1,
        "kafka_cluster_name": "orders",
        "kafka_security": "plaintext",
        "kafka_quorum_sizes": [1],
        "kafka_replication_factor": 1,
        "kafka_min_insync_replicas": 1,
        "kafka_artifacts": f"{mirror}/base/",
        "kafka_artifacts_username": "reader",
        "kafka_artifacts_password": "{{ vault_mirror }}",
        "host_download_proxy": proxy,
        "host_download_no_proxy": ["127.0.0.1"],
        "kafka_plugins": [entry("reporter.jar", **login)],
        "kafka_connect_password": "example-only-workers-01",
        "kafka_connect_plugins": [
            entry("jdbc.zip"),
            entry("driver.jar", beside="jdbc.zip", **login),
            entry("open.jar", source=f"{mirror}/basement"),
        ],
    }
    roles = {name: {"hosts": {"node": {}}} for name in ("kafka_brokers", "kafka_controllers")}
    groups = {"kafka": {"children": roles}, "kafka_connect": {"hosts": {"node": node}}}
    (folder / "hosts.yml").write_text(yaml.safe_dump(groups))
    (folder / "key").write_text("key")
    vault = VaultLib([("default", VaultSecret(b"key"))])
    secrets = {"vault_own": vault.encrypt(OWN).decode(), "vault_mirror": vault.encrypt(MIRRORS).decode()}
    (folder / "vault.yml").write_text("".join(f"{name}: !vault {json.dumps(text)}\n" for name, text in secrets.items()))


def test_each_source_gets_its_own_login_and_nothing_shows_it(validate, tmp_path):
    (tmp_path / "play.yml").write_text(PLAY)
    options = ("-e", "@vault.yml", "--vault-password-file", "key", "-vvv", "--diff")
    with serve_files() as mirror, serve_files() as private, serve_files() as proxy:
        mirror.files = {"/base/jdbc.zip": FILES["jdbc.zip"], "/basement/open.jar": FILES["open.jar"]}
        private.files = {f"/{name}": content for name, content in FILES.items()}
        write_inventory(tmp_path, mirror.address, private.address, proxy.address)
        done = validate(tmp_path / "hosts.yml", *options, playbook=str(tmp_path / "play.yml"))
    assert done.code == 0, done.output
    assert (mirror.logins, private.logins, proxy.asked) == ([f"reader:{MIRRORS}", ""], [f"deploy:{OWN}"] * 2, [])
    stored = "".join(path.read_text("latin-1") for path in (tmp_path / "opt").rglob("*") if path.is_file())
    assert [part for part in ("Hn3kQp", "Rx55") if part in done.output + stored] == []

    [shared] = (tmp_path / "opt/kafka_connect/plugins").glob("jdbc.zip+*/*")
    assert sorted(path.name for path in shared.rglob("*.jar")) == ["driver.jar", "jdbc.zip.jar"]
    (tmp_path / "uninstall.yml").write_text(UNINSTALL.replace("ROOT", str(ROOT)))
    done = validate(tmp_path / "hosts.yml", *options, playbook=str(tmp_path / "uninstall.yml"))
    assert (done.code, (tmp_path / "opt/kafka_connect").exists()) == (0, False), done.output
