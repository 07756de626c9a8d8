"""From the oldest Kafka to the newest and back, until there is no way back."""

from __future__ import annotations

import os
import signal

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import BrokerNode
from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED, release_features
from tests.lab.certificates import probe_metric
from tests.lab.change import (
    STARTED,
    Background,
    Processes,
    active_controller,
    leader_but,
    wait_until_whole,
    words,
)
from tests.lab.levels import alike, effective
from tests.lab.live import Live, Play, figure, playbook, wait_for
from tests.lab.refusing import listens
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire, library

OLD, NEW = SUPPORTED[0], SUPPORTED[-1]
RELEASE = NEW.rpartition(".")[0]
VERSION = "sed -n 's/^kafka_version=//p' /run/kafka/loaded/state"
LOGGER = "org.apache.kafka.clients"
FORGOTTEN = 14
# Starts one more broker on a host of the cluster, with the listeners and controllers of the node there.
START_BROKER = f"""
set -ef
mkdir /srv/forgotten && cd /srv/forgotten
grep -E '^(controller\\.|inter\\.broker\\.|listener\\.security\\.)' /etc/kafka/server.properties > broker.properties
broker=$(sed -n 's/^inter.broker.listener.name *= *//p' broker.properties)
printf '%s\\n' process.roles=broker node.id={FORGOTTEN} log.dirs=/srv/forgotten/data listeners=$broker://:19092 >> broker.properties
java="java -Xmx256m -cp /opt/kafka/kafka-{OLD}/libs/*"
$java kafka.tools.StorageTool format --config broker.properties --cluster-id $cluster
systemd-run --collect --unit=forgotten $java kafka.Kafka /srv/forgotten/broker.properties
"""


def run(book: str, version: str, *arguments: str) -> Play:
    """Run a playbook with a version in the inventory."""
    return playbook(f"playbooks/{book}.yml", "-e", f"kafka_version={version}", *arguments)


def roll(version: str, *arguments: str) -> Play:
    """Roll out a version, without a look at the exporters."""
    return run("upgrade", version, "--tags", "kafka", *arguments)


def versions(live: Live) -> dict[str, str]:
    """The version that each node runs."""
    return {name: text.strip() for name, text in live.everywhere(VERSION, live.nodes).items()}


def features(live: Live) -> dict[str, int]:
    """The finalized features."""
    with BrokerNode(live.brokers[0].endpoint, library()) as node:
        return node.features()


def test_from_the_oldest_kafka_to_the_newest(live: Live) -> None:
    """One test, because each step needs the versions that the step before it leaves, and the last one cannot be undone."""
    plan_the_path_and_change_nothing(live)
    refuse_the_upgrade_for_an_old_client(live)
    kill_the_upgrade_in_the_middle_and_go_on(live)
    roll_back_and_forth_before_finalizing(live)
    remove_a_forgotten_broker_that_blocks_the_features(live)
    finalize_when_told_and_refuse_the_way_back(live)


def plan_the_path_and_change_nothing(live: Live) -> None:
    wait_until_whole(live)
    before, play = Processes(live), run("plan", NEW)
    said = words(play.output)
    assert play.code == 0, play.output
    assert f"Kafka: {OLD} → {NEW} [restart] newer release line." in said, play.output
    assert (
        f"kraftops.kafka.upgrade changes {OLD} to {NEW} in a rolling restart; kraftops.kafka.site refuses to." in said
    ), play.output
    assert before.restarted(Processes(live)) == {}


def refuse_the_upgrade_for_an_old_client(live: Live) -> None:
    """kcat uses the protocol of Kafka 0.9. The next step confirms the upgrade."""
    broker, before = live.brokers[0].name, Processes(live)
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic("ancient", 1)
    old = "-X api.version.request=false -X broker.version.fallback=0.9.0"
    live.run(broker, f"echo hello | {live.kcat} {old} -P -t ancient")
    refused = roll(NEW)
    assert refused.code != 0, refused.output
    assert "Produce version 1: served → rejected [forbidden, refused] old clients" in words(refused.output), (
        refused.output
    )
    assert before.restarted(Processes(live)) == {}


def kill_the_upgrade_in_the_middle_and_go_on(live: Live) -> None:
    confirmed = ("-e", f"kafka_confirm_old_clients={live.cluster}")
    with Traffic(live, live.brokers[0].name) as traffic:
        background = Background("-e", f"kafka_version={NEW}", *confirmed, book="playbooks/upgrade.yml")
        first = background.until(STARTED)
        background.kill()
        wait_until_whole(live)
        others = dict.fromkeys((name for name in live.nodes if name != first), OLD)
        assert versions(live) == {first: NEW, **others}
        everything_else_copes_with_two_versions(live)
        a_killed_leader_comes_back(live)
        fail_the_run_for_a_node_that_comes_up_late(live, next(iter(others)), *confirmed)
        before, play = Processes(live), roll(NEW, *confirmed)
        assert play.code == 0, play.output
        assert before.restarted(Processes(live)) == dict.fromkeys(others, 1)
    assert versions(live) == dict.fromkeys(live.nodes, NEW)
    traffic.check(f"{OLD} to {NEW}, killed once")
    traffic.remove()
    figure(f"the upgrade of the last {len(others)} nodes: {play.wall:.0f} s")


def everything_else_copes_with_two_versions(live: Live) -> None:
    """Levels are set on each node in the form of its own version, and the status says how to go on."""
    levels = run("log_levels", NEW, "-e", f'{{"kafka_log_levels": {{"{LOGGER}": "ERROR"}}}}')
    assert levels.code == 0, levels.output
    assert effective(live, [LOGGER]) == alike(live.nodes, {LOGGER: "ERROR"})
    status = run("status", NEW)
    assert status.code == 0, status.output
    assert f"versions: {OLD} and {NEW} run side by side; kraftops.kafka.upgrade resumes the upgrade" in words(
        status.output
    )


def a_killed_leader_comes_back(live: Live) -> None:
    """Another controller leads, whichever version it has, and the killed node starts again with its own."""
    leader, running, before = active_controller(live), versions(live), Processes(live)
    live.run(leader, "systemctl kill --signal=SIGKILL kafka.service")
    wait_for("another leader", 60, lambda: leader_but(live, leader))
    wait_for("a new process of the killed leader", 60, lambda: before.restarted(Processes(live)) == {leader: 1})
    wait_until_back(live, leader)
    assert versions(live) == running


def wait_until_back(live: Live, host: str) -> None:
    """The cluster looks whole until the session of a killed broker has expired, so wait for its port first."""
    node = live.nodes[host]
    wait_for(f"the port of {host}", 120, lambda: listens(node.ip, node.endpoint.port))
    wait_until_whole(live)


def fail_the_run_for_a_node_that_comes_up_late(live: Live, host: str, *arguments: str) -> None:
    """The plan takes a node for stopped while systemd is restarting it, and gives it no turn."""
    before = Processes(live)
    live.run(host, "systemctl kill --signal=SIGKILL kafka.service")
    wait_for(f"a new process of {host}", 60, lambda: before.restarted(Processes(live)) == {host: 1})
    live.run(host, "systemctl kill --signal=SIGSTOP kafka.service")
    background = Background("-e", f"kafka_version={NEW}", *arguments, book="playbooks/upgrade.yml")
    background.until("Install | Install Kafka")
    os.killpg(background.process.pid, signal.SIGSTOP)
    try:
        live.run(host, "systemctl kill --signal=SIGCONT kafka.service")
        wait_until_back(live, host)
    finally:
        os.killpg(background.process.pid, signal.SIGCONT)
    assert background.end() != 0, background.output
    assert f"Kafka on {host} came up by itself during this run" in words(background.output), background.output
    assert (versions(live)[host], before.restarted(Processes(live))) == (OLD, {host: 1})


def roll_back_and_forth_before_finalizing(live: Live) -> None:
    with Traffic(live, live.brokers[0].name) as traffic:
        for version in (OLD, NEW):
            play = roll(version)
            assert play.code == 0, play.output
            assert versions(live) == dict.fromkeys(live.nodes, version)
            figure(f"a roll to {version}: {play.wall:.0f} s")
    traffic.check("back and forth")
    traffic.remove()


def remove_a_forgotten_broker_that_blocks_the_features(live: Live) -> None:
    """It has the old version and is gone for good, but Kafka goes by registrations."""
    broker = live.brokers[0]
    with BrokerNode(broker.endpoint, library()) as node:
        live.run(broker.name, f"cluster={node.cluster().cluster_id}; {START_BROKER}")
        wait_for("the registration of one more broker", 60, lambda: FORGOTTEN in node.cluster().nodes)
    live.run(broker.name, "systemctl kill --signal=SIGKILL forgotten.service; rm -r /srv/forgotten")
    assert probe_metric(live, broker.name, f'kafka_cluster_member{{kind="broker",member_id="{FORGOTTEN}"') == [1]
    assert probe_metric(live, broker.name, 'kafka_cluster_member{kind="voter"') == [1] * len(live.nodes)
    before, refused = features(live), run("finalize", NEW, "-e", f"kafka_finalize={RELEASE}")
    assert refused.code != 0, refused.output
    assert f"broker {FORGOTTEN} is registered but not in the inventory." in words(refused.output), refused.output
    assert f"Broker {FORGOTTEN} does not support this feature" in words(refused.output), refused.output
    assert features(live) == before
    removed = run("remove", NEW, "-e", f"kafka_remove={FORGOTTEN}")
    assert removed.code == 0, removed.output


def finalize_when_told_and_refuse_the_way_back(live: Live) -> None:
    before, level = features(live), release_features(NEW)["metadata.version"]
    look = run("finalize", NEW)
    assert look.code == 0, look.output
    assert f"metadata.version: {before['metadata.version']} → {level}: " in words(look.output), look.output
    assert features(live) == before
    done = run("finalize", NEW, "-e", f"kafka_finalize={RELEASE}")
    assert done.code == 0, done.output
    assert features(live) == {**before, **release_features(NEW)}
    processes, back = Processes(live), roll(OLD)
    assert back.code != 0, back.output
    assert f"metadata.version {level} is finalized, and this version reads at most" in words(back.output), back.output
    assert processes.restarted(Processes(live)) == {}
    again = run("upgrade", NEW)
    assert again.code == 0, again.output
    assert again.total("changed") == 0, again.output
