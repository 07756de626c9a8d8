"""Runs that are known to endanger messages: an empty broker after a power failure, and the removal of the first broker."""

from __future__ import annotations

from tests.lab.accidents import DISKS, WIPE, refuse, run, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.change import Background, Processes, words
from tests.lab.elections import Elections
from tests.lab.live import figure, wait_for
from tests.lab.next_steps import read_commands
from tests.lab.power_failure import POWER_OFF, POWER_ON, begin_move, read_cluster, read_partition, wait_for_model

ALL = ("broker-1", "broker-2", "broker-3", "broker-4")
PINNED, MOVING = "pinned", "moving"
EMPTY = "broker-4 must not start empty: it has the last in-sync copy of"


def test_a_power_failure_with_a_dead_disk_loses_nothing(live, ledger):
    """The best copy is not the first one, which an ordinary unclean election would take. Of a partition that is being moved, it is
    the one that leaves."""
    ledger.create(PINNED, "--replica-assignment=12:13:14")
    ledger.create(MOVING, "--replica-assignment=13:14 --config=min.insync.replicas=1")
    ledger.write(MOVING, 1000)
    model, asked = Elections([12, 13, 14], 2, True, {12, 13, 14}), live.brokers[:1]
    with ledger.traffic("ledger"):
        for host, count in (("broker-2", 20000), ("broker-3", 10000), ("broker-4", 0)):
            if count:
                ledger.write(PINNED, count)
            live.run(host, POWER_OFF)
            model.fence(live.nodes[host].node_id)
            wait_for_model(asked, PINNED, model)
        begin_move(asked[0], MOVING, (12, 14))
        live.run("broker-4", WIPE)
        for host in ("broker-2", "broker-3"):
            live.run(host, POWER_ON)
            model.register(live.nodes[host].node_id, is_clean=False)
        wait_for_model(asked, PINNED, model)
        assert (model.isr, model.elr, model.last_known) == ([], [14], [14])

        said = refuse("site", "-e", f"kafka_accept_new_disk={','.join(f'broker-4:{path}' for path in DISKS)}")
        assert EMPTY in said, said
        assert "kraftops.kafka.recover_partitions -e kafka_recover_without=broker-4" in said
        assert live.run("broker-4", f"find {' '.join(DISKS)} -name meta.properties") == ""

        shown = run("recover_partitions").output
        assert "broker-2 epoch 0, offset 20000; broker-4 has no copy. The best is on broker-3" in words(shown), shown
        assert read_commands(shown)[0][-1] == "kafka_recover_without=broker-4"
        assert "broker-4 does not serve its copy" in refuse(
            "recover_partitions", "-e", "kafka_recover_without=broker-1"
        )
        assert read_partition(asked, PINNED).leader == -1

        way = follow_advice("replace", "-e", "kafka_replace=broker-4")
        assert (way.playbooks, way.confirms_loss) == (["replace", "recover_partitions", "replace"], False)
        assert EMPTY in way.said
        assert read_partition(asked, PINNED).replicas == (12, 13, 14)
        wait_until_whole(live, ALL)
    assert (read_partition(asked, MOVING).replicas, ledger.find_lost()) == ((12, 14), {})
    live.run("broker-1", f"kafka-topics --delete --topic={MOVING}")
    del ledger.acknowledged[MOVING]
    figure(
        f"power failure with a dead disk: {len(ledger.acknowledged[PINNED])} messages acknowledged before it, 0 lost"
    )


def test_the_first_broker_is_drained_before_it_stops(live, ledger):
    """The run is killed while replicas move, and the next one goes on. It ignores a declared replication factor."""
    ledger.create("single", "--replica-assignment=11 --config=min.insync.replicas=1")
    ledger.write("single", 1000)
    remove = ("-e", "kafka_remove=broker-1", "-e", '{"kafka_topics": [{"name": "ledger", "replication_factor": 1}]}')
    with ledger.traffic("ledger"):
        killed = Background(*remove, "-e", "kafka_balance_throttle=100KB", book="playbooks/remove.yml", tags="all")
        assert any("batch 1 of" in line for line in killed.process.stdout)
        killed.kill()
        run("remove", *remove)
        wait_until_whole(live, ALL[1:])
    factors = {item.topic: len(item.replicas) for item in read_cluster(live.brokers[1:]).partitions}
    assert (factors["ledger"], factors["single"]) == (3, 1)
    assert ledger.find_lost() == {}
    run("replace", "-e", "kafka_replace=broker-1")
    live.run("broker-2", "kafka-topics --delete --topic=single")
    del ledger.acknowledged["single"]
    wait_until_whole(live, ALL)


def test_the_only_copy_is_given_up_only_on_request(live, ledger):
    live.run("broker-2", "kafka-topics --create --topic=doomed --replica-assignment=11")
    # As after a real loss of a disk, Kafka fails at each start, and systemd keeps trying.
    live.run("broker-1", f"{POWER_OFF}; {WIPE}; systemctl start kafka.service || true")
    command = "systemctl show kafka --property=NRestarts --value"
    wait_for("a further attempt", 90, lambda: int(live.run("broker-1", command)) > 0)
    way = follow_advice("replace", "-e", "kafka_replace=broker-1")
    assert "no other broker has a copy of doomed-0, which would come back without messages" in way.said
    assert (way.playbooks, way.commands[1][-1]) == (["replace", "replace"], "kafka_confirm_data_loss=broker-1")
    live.run("broker-2", "kafka-topics --delete --topic=doomed")
    wait_until_whole(live, ALL)
    assert ledger.find_lost() == {}


def test_a_controller_is_replaced_under_a_leader_that_never_saw_its_disk(live, ledger):
    lost, *others = live.controllers
    live.run(lost.name, f"{POWER_OFF}; {WIPE}")
    for node in others:
        live.run(node.name, "systemctl restart kafka.service")
    voters = "kafka-metadata-quorum describe --status | grep CurrentVoters"
    wait_for("a new leader", 180, lambda: live.run(live.brokers[0].name, f"{voters} || true"))
    run("replace", "-e", f"kafka_replace={lost.name}", "-e", "kafka_start_timeout=180")
    directory = live.run(lost.name, "sed -n 's/^directory.id=//p' /var/lib/kafka/metadata/meta.properties").strip()
    listed = live.run(live.brokers[0].name, voters)
    assert (directory in listed, listed.count('"id"'), ledger.find_lost()) == (True, 3, {})


def test_a_requested_restart_continues_and_comments_need_none(live):
    two, before = ("--limit", "controller-1,broker-1"), Processes(live)
    run("rolling_restart", *two, "-e", "kafka_roll_max_nodes=1")
    assert "nodes already done: controller-1" in words(run("rolling_restart", *two).output)
    after = Processes(live)
    assert before.restarted(after) == {"controller-1": 1, "broker-1": 1}

    header = ("--limit", "broker-2", "-e", "ansible_managed='Managed by the platform team'")
    run("kafka", *header)
    files = "/etc/kafka/jvm.options /etc/systemd/system/kafka.service"
    assert live.run("broker-2", f"grep -l 'platform team' {files}").split() == files.split()
    assert run("kafka", *header).total("changed") == 0
    assert after.restarted(Processes(live)) == {}
    said = words(run("plan", "--limit", "broker-2", "-e", "kafka_heap=512m").output)
    assert "jvm.options: -Xms384m; -Xmx384m → -Xms512m; -Xmx512m [restart]" in said, said
