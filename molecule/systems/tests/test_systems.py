"""Hosts with dnf and with firewalls, from bare to uninstalled."""

from __future__ import annotations

import json
import os

import pytest

from tests.lab.change import words
from tests.lab.firewalls import NODES, Hosts
from tests.lab.live import ROOT, playbook, wait_for

ALL = (*NODES, "monitor-1")
MORE = {"ANSIBLE_INVENTORY": f"{os.environ['ANSIBLE_INVENTORY']},{ROOT}/molecule/systems/more"}
CLIENTS, INTERNAL, METRICS = {9094, 9097}, {9095, 9096}, {3903, 9100, 9405}
MOVED, CLIENTS_LATER = ("-e", '{"kafka_listeners": {"partners": {"port": 9197}}}'), {9094, 9197}
CURL = "curl --silent --fail --cacert /etc/monitoring_tls/trust.pem --cert /etc/monitoring_tls/host.pem"


def run(*arguments: str, succeeds: bool = True, env: dict[str, str] | None = None) -> str:
    play = playbook(*arguments, env=env)
    assert (play.code == 0) == succeeds, play.output
    return words(play.output)


def assert_settled(*arguments: str) -> None:
    play = playbook("site.yml", *arguments)
    assert (play.code, play.total("changed")) == (0, 0), play.output


def is_all_scraped(hosts: Hosts) -> bool:
    answer = json.loads(hosts.run("monitor-1", f"{CURL} https://monitor-1:9090/api/v1/targets"))
    targets = answer["data"]["activeTargets"]
    return len(targets) >= 3 * len(NODES) and all(target["health"] == "up" for target in targets)


@pytest.fixture(scope="module")
def theirs(hosts: Hosts) -> dict[str, list[str]]:
    """All of each firewall that is not ours."""
    return {name: hosts.rules(name, ours=False) for name in (*ALL, "node-4")}


def check_that_the_preflight_says_all_that_is_in_the_way(hosts: Hosts) -> None:
    wrong = {"host_packages": ["procps", "no-such-thing"], "host_package_names": {}, "kafka_firewall_enabled": False}
    hosts.run("node-3", "mount -t tmpfs -o noexec none /opt")
    try:
        output = run("site.yml", "-e", json.dumps(wrong), succeeds=False)
    finally:
        hosts.run("node-3", "umount /opt")
    for line in (
        "node-1: package = no-such-thing: dnf cannot find it in any repository of this host",
        "node-2, node-3: package = no-such-thing: apt cannot find it in any repository of this host",
        "node-1: mtail_enabled = true: Rocky Linux 9 has no package of mtail",
        "node-3: directory = /opt: /opt is mounted noexec",
        "it has never run on these systems",
        "node-2: firewalld: closes 9095/tcp to node-1, node-3.",
        "node-3: ufw: closes 9096/tcp to node-1, node-2, monitor-1.",
        "ufw: closes 9100/tcp, 9405/tcp, 3903/tcp to monitor-1.",
        "Nothing was changed.",
    ):
        assert line in output
    assert hosts.run("node-1", "rpm --query --all --queryformat '%{NAME}\\n' | sort").split() == [
        "ca-certificates",
        "curl-minimal",
    ]


def check_that_check_mode_shows_packages_and_rules_and_changes_none(hosts: Hosts) -> None:
    output = run("site.yml", "--check", "--diff")
    assert "install procps-ng, java-21-openjdk-headless" in output
    assert "ufw: open 9095/tcp to node-1, node-2" in output
    assert [hosts.rules(name, ours=True) for name in ALL] == [[]] * len(ALL)
    assert hosts.run("node-1", "ls /usr/lib/jvm /opt/site 2>/dev/null; true") == ""


def set_up_the_cluster_and_its_monitoring(hosts: Hosts) -> None:
    assert "closes" not in run("site.yml").replace("closes 3000/tcp to all viewers", "")
    assert hosts.run("node-1", "python3 --version; command -v apt-get dpkg-query; true").startswith("Python 3.9.")
    # By the path of sudo, which lacks /usr/local/bin there.
    hosts.run("node-1", "echo hello | kafka-console-producer --topic orders --request-required-acks all")
    assert "hello" in hosts.run("node-3", "kafka-console-consumer --topic orders --from-beginning --max-messages 1")
    hosts.run("node-1", "systemctl start kafka-probe.service kafka-log-check.service")
    wait_for("a scrape of every target", 90, lambda: is_all_scraped(hosts))


def check_that_each_host_reaches_only_what_it_needs(hosts: Hosts) -> None:
    assert hosts.reachable("stranger", *ALL) == {**dict.fromkeys(NODES, CLIENTS), "monitor-1": set()}
    assert hosts.reachable("node-1", *ALL[1:]) == {
        **dict.fromkeys(NODES[1:], CLIENTS | INTERNAL),
        "monitor-1": set(),
    }
    assert hosts.reachable("monitor-1", *NODES) == {name: {*CLIENTS, 9096, *METRICS} for name in NODES}


def move_a_port_and_close_the_old_one_afterwards(hosts: Hosts) -> None:
    assert "This run does not open ports on this host" in run("playbooks/rolling_restart.yml", *MOVED, succeeds=False)
    output = run("playbooks/kafka.yml", *MOVED, "--diff")
    assert output.index("open 9197/tcp") < output.rindex("Restart | Restart Kafka") < output.rindex("close 9097/tcp")
    assert hosts.reachable("stranger", *NODES) == dict.fromkeys(NODES, CLIENTS_LATER)
    assert [rule for name in NODES for rule in hosts.rules(name, ours=True) if "9097" in rule] == []


def add_a_node_that_has_to_wait_for_its_ports() -> None:
    join = ("playbooks/kafka.yml", *MOVED, "--limit", "node-4")
    assert "This run does not open ports on this host" in run(*join, succeeds=False, env=MORE)
    run("playbooks/kafka.yml", *MOVED, "--tags", "firewall", env=MORE)
    run(*join, env=MORE)


def check_that_a_node_that_is_only_deleted_from_the_inventory_is_not_cut_off(hosts: Hosts) -> None:
    assert "the cluster still has node 4" in run("playbooks/kafka.yml", *MOVED, "--tags", "firewall", succeeds=False)
    assert hosts.reachable("node-4", *NODES) == dict.fromkeys(NODES, CLIENTS_LATER | INTERNAL)


def remove_the_node_with_its_rules(hosts: Hosts) -> None:
    run("playbooks/remove.yml", *MOVED, "-e", "kafka_remove=node-4", env=MORE)
    assert hosts.rules("node-4", ours=True) == []
    assert hosts.reachable("node-4", *NODES) == dict.fromkeys(NODES, CLIENTS_LATER)
    assert_settled(*MOVED, "--tags", "firewall")


def check_that_an_uninstall_leaves_the_firewalls_as_they_were(hosts: Hosts, theirs: dict[str, list[str]]) -> None:
    run("playbooks/uninstall.yml", *MOVED, "-e", "kafka_uninstall=orders")
    assert [hosts.rules(name, ours=True) for name in NODES] == [[]] * len(NODES)
    assert {name: hosts.rules(name, ours=False) for name in theirs} == theirs
    assert hosts.run("node-1", "ls /usr/sbin/kafka-* 2>/dev/null; true") == ""


def test_bare_hosts_get_a_cluster_behind_firewalls_and_lose_it_again(
    hosts: Hosts, theirs: dict[str, list[str]]
) -> None:
    check_that_the_preflight_says_all_that_is_in_the_way(hosts)
    check_that_check_mode_shows_packages_and_rules_and_changes_none(hosts)
    set_up_the_cluster_and_its_monitoring(hosts)
    check_that_each_host_reaches_only_what_it_needs(hosts)
    assert_settled()
    move_a_port_and_close_the_old_one_afterwards(hosts)
    add_a_node_that_has_to_wait_for_its_ports()
    check_that_a_node_that_is_only_deleted_from_the_inventory_is_not_cut_off(hosts)
    remove_the_node_with_its_rules(hosts)
    check_that_an_uninstall_leaves_the_firewalls_as_they_were(hosts, theirs)
