"""The play in the README of each role, on a bare host. `host` comes last: no role may need another one before it."""

from __future__ import annotations

import pytest

INVENTORY = """\
kafka:
  children:
    kafka_controllers: {hosts: {bare-1: {kafka_node_id: 1}}}
    kafka_brokers: {hosts: {bare-1: {}}}
  vars: {kafka_cluster_name: small, kafka_quorum_sizes: [1], kafka_replication_factor: 1, kafka_min_insync_replicas: 1}
monitoring: {hosts: {bare-1: {alertmanager_port: 19093, alertmanager_cluster_port: 19094}}}
all: {vars: {monitoring_tls: true, host_kafka_gid: 4711}}
"""
# What shows that a role has done its work.
PROOFS = {
    "node_exporter": "systemctl is-active node_exporter; grep -q web.config /etc/systemd/system/node_exporter.service",
    "mtail": "curl --silent --fail 127.0.0.1:3903/metrics",
    "jmx_exporter": "ls /opt/jmx_exporter/*/*.jar /etc/kafka/jmx_exporter.yml",
    "kafka_exporter": "systemctl is-active kafka_exporter-small",
    "prometheus": "systemctl is-active prometheus",
    "alertmanager": "systemctl is-active alertmanager",
    "grafana": "find /etc /var/lib -name kafka-overview.json | grep .",
    "host": "id kafka | grep gid=4711; ls /etc/sysctl.d/60-kafka.conf",
}
STATE = "find /etc /opt /var/lib -xdev -newer /root/mark -not -path '/var/lib/*/*' -not -path '/var/lib/systemd*'"


@pytest.fixture(scope="module", autouse=True)
def inventory(folder):
    (folder.path / "inventory/hosts.yml").write_text(INVENTORY)


def check_that_check_mode_changes_nothing(folder, on, role):
    on("bare-1", "touch /root/mark")
    assert not folder.play(role, "--check --diff").endswith("nothing.\n"), role
    assert on("bare-1", STATE) == "", role
    assert not (folder.path / "inventory/.kafka_tls").exists(), role


def check_that_a_role_works_alone_and_then_changes_nothing(folder, on, role):
    folder.play(role)
    on("bare-1", PROOFS[role])
    assert folder.play(role).endswith("Finished: changed nothing.\n"), role


def check_that_a_control_node_without_the_authority_replaces_no_certificate(folder, on):
    before = on("bare-1", "sha256sum /etc/kafka_exporter/*.pem")
    said = folder.run("rm -r inventory/.kafka_tls/small; ansible-playbook -i inventory kafka_exporter.yml", code=2)
    assert "does not have the certificate authority" in " ".join(said.split())
    assert on("bare-1", "sha256sum /etc/kafka_exporter/*.pem") == before


def test_each_role_works_on_a_bare_host(folder, on):
    """The host is bare only once, so check mode comes first for all roles."""
    for role in PROOFS:
        check_that_check_mode_changes_nothing(folder, on, role)
    for role in PROOFS:
        check_that_a_role_works_alone_and_then_changes_nothing(folder, on, role)
    check_that_a_control_node_without_the_authority_replaces_no_certificate(folder, on)
