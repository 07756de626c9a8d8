"""Two clusters in one inventory: what goes wrong in one does not reach the other."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import testinfra

from tests.lab.certificates import issue_certificate
from tests.lab.change import READ_ONLY, docker, name_container, words
from tests.lab.live import ROOT, Play, figure, playbook

HOSTS = {name: testinfra.get_host(f"ansible://{name}-1") for name in ("orders", "payments")}
# Those that change nothing here.
BOOKS = [
    *("plan", "status", "certificates", "users", "topics", "balance", "logs", "log_report", "log_levels", "backup"),
    *("upgrade", "finalize", "what_if"),
]
START = "systemctl show --property=ExecMainStartTimestampMonotonic --value kafka.service"


def ask(command: str) -> dict[str, str]:
    """Return what a command says on the host of each cluster."""
    return {name: str(host.check_output(command)) for name, host in HOSTS.items()}


def change(properties: dict[str, object], *arguments: str) -> Play:
    """Run site.yml with other properties for the brokers of both clusters."""
    return playbook(
        "site.yml", "--tags", "kafka", "-e", json.dumps({"kafka_broker_properties": properties}), *arguments
    )


@pytest.fixture
def as_declared() -> Iterator[None]:
    """Bring both clusters back to the inventory."""
    yield
    done = playbook("site.yml", "--tags", "kafka")
    assert done.code == 0, done.output


def test_one_run_has_set_up_two_clusters() -> None:
    ids = ask("sed -n s/^cluster.id=//p /var/lib/kafka/data/meta.properties")
    assert "" not in ids.values()
    assert len({*ids.values()}) == 2
    again = playbook("site.yml")
    assert (again.code, again.total("changed")) == (0, 0), again.output
    figure(f"a second run over two clusters: {again.wall:.0f} s")


def test_clients_of_the_cluster_with_tls_alone_log_in_with_certificates(tmp_path: Path) -> None:
    host, authority = HOSTS["payments"], ROOT / "molecule/clusters/inventory/.kafka_tls/payments"
    host.check_output("printf %%s %s > /root/partner.pem", issue_certificate(authority, tmp_path, "/CN=partner"))
    host.check_output("kafka-topics --create --if-not-exists --topic payments")
    send = (
        "echo hello | kcat -b payments-1:9094 -P -X security.protocol=SSL -X ssl.ca.location=/etc/kafka/tls/trust.pem"
    )
    own = "-X ssl.certificate.location=/root/partner.pem -X ssl.key.location=/root/partner.pem"
    host.check_output(f"{send} {own} -t payments")
    assert "authorization failed" in host.run(f"{send} {own} -t orders").stderr
    assert host.run(f"{send} -X message.timeout.ms=5000 -t payments").rc != 0
    refused = playbook("site.yml", "-e", '{"kafka_security": "tls+scram", "kafka_users": {}}')
    assert refused.code != 0
    assert "this cluster runs with tls, and the change would cut off all its clients" in words(refused.output)


def test_only_the_limit_chooses_a_cluster() -> None:
    refused = playbook("playbooks/rolling_restart.yml", "-e", "kafka_cluster=orders")
    assert refused.code != 0
    assert "kafka_cluster = orders: does not select a cluster" in words(refused.output), refused.output
    run = playbook("playbooks/replace.yml", "-e", "kafka_replace=orders-1", "--limit", "orders", "--check")
    assert (run.code, list(run.recap)) == (0, ["orders-1"]), run.output


@pytest.mark.parametrize("name", BOOKS)
def test_a_playbook_copes_with_two_clusters(name: str, tmp_path: Path) -> None:
    # By default, the playbook logs would leave its file in the checkout.
    run = playbook(f"playbooks/{name}.yml", "-e", f"kafka_logs_file={tmp_path}/all.log")
    assert run.code == 0, run.output


@pytest.mark.usefixtures("as_declared")
def test_a_change_that_breaks_the_first_cluster_does_not_reach_the_second() -> None:
    before = ask(START)
    run = change({"client.quota.callback.class": "com.example.Missing"})
    assert run.code != 0, run.output
    assert "to its previous files; the node is serving again" in words(run.output), run.output
    after = ask(START)
    assert len([name for name in HOSTS if before[name] != after[name]]) == 1
    assert {*ask("systemctl is-active kafka.service").values()} == {"active"}


@pytest.mark.usefixtures("as_declared")
def test_a_cluster_is_changed_while_the_other_one_cannot_be_reached() -> None:
    before = ask(START)
    other = name_container("orders-1")
    docker("pause", other)
    try:
        run = change({READ_ONLY: 600}, "--limit", "payments")
    finally:
        docker("unpause", other)
    assert run.code == 0, run.output
    after = ask(START)
    assert [name for name in HOSTS if before[name] != after[name]] == ["payments"]
