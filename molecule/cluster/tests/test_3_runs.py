"""What site.yml does on a cluster that it has set up: nothing, unless something is not as the inventory says."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from tests.lab.change import locks
from tests.lab.live import ROOT, Live, Play, figure, playbook, wait_for

# On a broker; the first controller also works for the whole run.
# Of each broker, and of the one through which a run also compares the users.
TASKS, WITH_USERS = 15, 18


def test_a_second_run_changes_nothing_and_touches_no_process(live: Live) -> None:
    before = live.every_process()
    play = playbook("site.yml")
    assert play.code == 0, play.output
    assert {name: row["changed"] for name, row in play.recap.items()} == dict.fromkeys(live.names, 0), play.output
    assert live.every_process() == before
    tasks = {name: play.recap[name]["ok"] + play.recap[name]["skipped"] for name in live.names}
    first = live.brokers[0].name
    figure(f"second run: {play.wall:.0f} s wall, {play.cpu:.0f} s CPU on the control node, {len(live.names)} hosts")
    figure(f"second run: {tasks[first]} tasks on {first}, most: {max(tasks.values())}")
    assert sorted(tasks[node.name] > TASKS for node in live.brokers) in ([False] * 3, [False, False, True])
    assert max(tasks[node.name] for node in live.brokers) <= WITH_USERS


def test_the_tag_host_alone_runs_green(live: Live) -> None:
    """The tag exporters runs alone in a test below, kafka in the claim `log_levels`, monitoring in the claim `monitoring`."""
    before = live.every_process()
    assert_unchanged(playbook("site.yml", "--tags", "host"))
    assert live.every_process() == before


# Front doors that other claims do not start on a running cluster.
@pytest.mark.parametrize("name", ["monitoring", "log_report", "topics", "balance"])
def test_a_playbook_alone_changes_nothing_that_is_right(live: Live, name: str) -> None:
    before = live.every_process()
    assert_unchanged(playbook(f"playbooks/{name}.yml"))
    assert live.every_process() == before
    assert not any(locks(live).values())


def test_a_monitoring_host_that_fails_is_told_in_the_report_and_ends_no_run(live: Live) -> None:
    """A file in the place of a folder, which no preflight sees; the Kafka nodes are set up and verified, and the lock is given back."""
    monitor = live.monitors[0]
    live.run(monitor, "mv /etc/alertmanager /etc/alertmanager.kept && touch /etc/alertmanager")
    try:
        play = playbook("site.yml")
    finally:
        live.run(monitor, "rm /etc/alertmanager && mv /etc/alertmanager.kept /etc/alertmanager")
    assert play.code != 0, play.output
    said = " ".join(play.output.split())
    assert f"{monitor}: monitoring is not set up: " in said, play.output
    assert "action(s) were not completed (listed above)." in said, play.output
    assert "Log levels | Read the levels back" in said, play.output
    assert not any(locks(live).values())


DASHBOARD = "/etc/grafana/dashboards/kafka/kafka-overview.json"
# What is changed by hand on a host, and the component that the plan names there.
BY_HAND = {
    "broker-1": ("echo '# by hand' >> /etc/systemd/system/node_exporter.service", "node_exporter"),
    "broker-2": ("systemctl stop kafka_mtail", "mtail"),
    "broker-3": ("apt-get remove --yes mtail", "mtail"),
    "controller-1": (
        "for f in /opt/node_exporter/*/node_exporter; do cp $f /tmp/x; echo >> /tmp/x; mv /tmp/x $f; done",
        "node_exporter",
    ),
    "controller-2": ("systemctl stop node_exporter; userdel node_exporter", "node_exporter"),
    "controller-3": ("rm /etc/sysctl.d/60-kafka.conf", "host"),
    "monitor-1": (f"echo >> {DASHBOARD}", "grafana"),
}


@pytest.fixture
def changed_by_hand(live: Live) -> Iterator[None]:
    for name, (command, _component) in BY_HAND.items():
        live.run(name, command)
    yield
    # systemd has kept trying to start the mtail that was removed, and another test expects no restarts.
    live.everywhere("systemctl reset-failed kafka_mtail", live.nodes)


@pytest.mark.usefixtures("changed_by_hand")
def test_only_what_differs_is_set_up_and_the_plan_names_it() -> None:
    play = playbook("site.yml")
    assert play.code == 0, play.output
    changed = {task: set(hosts) for task, hosts in changed_by_role(play.output).items()}
    assert changed == {
        component: {name for name, (_command, found) in BY_HAND.items() if found == component}
        for component in ("grafana", "host", "mtail", "node_exporter")
    }, play.output
    for name, (_command, component) in BY_HAND.items():
        assert f"\n{name}: {component}: " in play.output, play.output
    assert f"\n  change {DASHBOARD}\n" in play.output, play.output


@pytest.mark.long
@pytest.mark.usefixtures("changed_by_hand")
def test_plan_check_mode_and_run_agree() -> None:
    expected = {(name, component) for name, (_command, component) in BY_HAND.items()}
    for arguments in (["playbooks/plan.yml"], ["site.yml", "--check"], ["site.yml"]):
        play = playbook(*arguments)
        assert play.code == 0, play.output
        assert set(re.findall(r"^([a-z]+-\d): (\w+): ", play.output, re.MULTILINE)) == expected, play.output
        changed = {(name, role) for role, names in changed_by_role(play.output).items() for name in names}
        assert changed == (expected if "site.yml" in arguments else set()), play.output


@pytest.mark.long
def test_another_port_touches_only_its_exporter_and_the_targets(live: Live) -> None:
    there, back = playbook("site.yml", "-e", "node_exporter_port=9101"), playbook("site.yml")
    for play in (there, back):
        assert play.code == 0, play.output
        changed = {role: set(names) for role, names in changed_by_role(play.output).items()}
        assert changed == {"node_exporter": set(live.names), "prometheus": set(live.monitors)}, play.output
        assert not re.search(r"step=(Install packages|Install Kafka|Install the Java agent|Install mtail)", play.output)


def changed_by_role(output: str) -> dict[str, list[str]]:
    """Return by role the hosts on which one of its steps has changed something."""
    roles = {
        step: path.parent.name
        for path in ROOT.glob("roles/*/steps.yml")
        for step in re.findall(r"- name: (.+)", path.read_text(encoding="utf-8"))
    }
    found = dict[str, list[str]]()
    for host, step in re.findall(r"^changed: \[(\S+)\] => \(step=(.+)\)$", output, re.MULTILINE):
        found.setdefault(roles[step], []).append(host)
    return found


def test_an_exporter_replaced_by_hand_is_put_back_by_the_tag_exporters(live: Live) -> None:
    """The wrong program runs under the right name; afterwards file and process are those of the other hosts."""
    victim, *others = live.nodes
    binary = live.run(victim, "echo /opt/node_exporter/node_exporter-*/node_exporter").strip()
    before = live.every_process()
    wrong = r"printf '#!/bin/sh\nexec sleep 3600\n'"
    live.run(victim, f"rm {binary} && {wrong} > {binary} && chmod 755 {binary} && systemctl restart node_exporter")
    play = playbook("site.yml", "--tags", "exporters")
    assert play.code == 0, play.output
    assert {name for name, row in play.recap.items() if row["changed"]} == {victim}, play.output
    hashes = live.everywhere(f"sha256sum {binary}", [victim, others[0]])
    assert hashes[victim] == hashes[others[0]]
    program = "runuser -u node_exporter -- readlink /proc/$(systemctl show -P MainPID node_exporter)/exe"
    assert live.run(victim, program).strip() == binary
    after = live.every_process()
    assert {unit for unit in after if after[unit] != before[unit]} == {(victim, "node_exporter.service")}


def test_what_is_wrong_with_hosts_is_refused_at_once_and_before_anything_is_changed(live: Live) -> None:
    """A port of the monitoring host is taken, and a data directory holds a stranger. Debian's own line in /etc/hosts is no fault."""
    broker, other, monitor = live.brokers[0].name, live.brokers[1].name, live.monitors[0]
    before, stranger = live.every_process(), "/var/lib/kafka/data/lost+found"
    live.run(monitor, "systemd-run --quiet --unit=taken python3 -m http.server --bind 0.0.0.0 9099")
    live.run(broker, f"mkdir {stranger}")
    live.run(other, f"cp /etc/hosts /root/hosts; echo '127.0.1.1 {other}.example.com {other}' >>/etc/hosts")
    try:
        # 238B is 9099, 0A a socket that listens.
        wait_for(
            "the port is taken",
            20,
            lambda: live.run(monitor, "grep -c ':238B 00000000:0000 0A' /proc/net/tcp || true") == "1\n",
        )
        play = playbook("site.yml", "--extra-vars=prometheus_port=9099")
    finally:
        live.run(other, "cat /root/hosts >/etc/hosts; rm /root/hosts")
        live.run(broker, f"rmdir {stranger}")
        live.run(monitor, "systemctl stop taken")
    said = " ".join(play.output.split())
    assert play.code != 0, play.output
    assert re.search(
        rf"{monitor}: port = 9099: is in use by python3 \(pid \d+, user root\) of taken\.service\. Stop that process",
        said,
    ), said
    assert f"{broker}: kafka_log_dirs = /var/lib/kafka/data: contains lost+found" in said
    assert "2 problem(s) found, listed above. Nothing was changed." in said
    assert play.total("changed") == 0, play.output
    assert live.every_process() == before


def assert_unchanged(play: Play) -> None:
    """The run ended well and changed nothing."""
    assert play.code == 0, play.output
    assert play.total("changed") == 0, play.output
