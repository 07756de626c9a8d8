"""The way out of full disks, by the commands that the runs print, while the producer goes on."""

from __future__ import annotations

import time

import pytest

from tests.lab.accidents import refuse, run, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.change import Background, Processes, words
from tests.lab.doctor import ask_doctor
from tests.lab.flood import TOPIC, flood, read_free, read_reserves, read_rules
from tests.lab.ledger import CLIENT
from tests.lab.live import figure, wait_for
from tests.lab.power_failure import read_cluster

FIRST, SECOND = "/srv/first", "/srv/second"
SHORTER = [{"name": TOPIC, "config": {"retention.ms": 5000}}]
CONFIRM = ("-e", f"kafka_confirm_data_loss={TOPIC}")
WRITE_ONCE = "echo first | kcat -P -E -t ledger -X delivery.timeout.ms=0 && date +%s >/run/written"


def fill_disks(live):
    """Return when no node serves. Once two have died, the third has no quorum, and would only go on answering with old data."""
    wait_for("two full disks", 300, lambda: sorted(read_free(live, FIRST).values())[1] < 4)
    live.everywhere("systemctl kill --signal=KILL kafka.service || true", live.nodes)
    assert read_cluster(live.brokers) is None


def check_healthy(live, ledger, rules):
    """Check that nothing is lost, and that the cluster is as a run would leave it."""
    wait_until_whole(live, live.nodes)
    ledger.write("ledger", 1000)
    assert ledger.find_lost() == {}
    assert read_reserves(live, FIRST) == dict.fromkeys(live.nodes, 128)
    assert read_rules(live) == rules
    assert "segment.ms" not in live.run("node-1", f"kafka-configs --describe --topic={TOPIC}")


def test_all_disks_fill_up_and_one_playbook_leads_out(live, ledger, declare):
    rules = read_rules(live)
    assert read_reserves(live, FIRST) == dict.fromkeys(live.nodes, 128)
    with ledger.traffic("ledger"), flood(live):
        fill_disks(live)
        said = words(ask_doctor().play.output)
        assert f"largest topics: {TOPIC}" in said
        assert "kraftops.kafka.free_space" in said
        assert "kraftops.kafka.free_space" in refuse("site")
        assert "nothing would be freed" in refuse("free_space", *CONFIRM)
        declare(kafka_topics=SHORTER)
        run("free_space", "--check", *CONFIRM)
        assert read_reserves(live, FIRST) == dict.fromkeys(live.nodes, 128)

        live.run(CLIENT, f"systemd-run --collect --uid=root sh -c '{WRITE_ONCE}'")
        started = time.time()
        way = follow_advice("free_space")
        ended, written = time.time(), int(live.run(CLIENT, "cat /run/written"))
        assert (way.playbooks, way.confirms_loss) == (["free_space", "free_space"], True)
    check_healthy(live, ledger, rules)
    assert run("site").total("changed") == 0
    figure(
        f"full disks: 2 commands, {(written - started) / 60:.1f} minutes to the first write and {(ended - started) / 60:.1f} to the "
        f"end; {ledger.count} messages acknowledged, 0 lost"
    )


@pytest.mark.long
def test_a_killed_run_leaves_the_brake_on_and_the_next_one_finishes(live, ledger, declare):
    rules = read_rules(live)
    declare(kafka_topics=[{"name": TOPIC, "config": {"retention.ms": 86_400_000}}])
    with flood(live):
        fill_disks(live)
        killed = Background(*CONFIRM, book="playbooks/free_space.yml")
        killed.until("Start | Release the broker")
        killed.kill()
        # A day is too long to free anything.
        said = refuse("free_space", *CONFIRM, "-e", "kafka_free_space_stall_timeout=5")
        assert "Too little space was freed" in said
        assert "kraftops.kafka.free_space has not finished" in words(run("status").output)
        assert ledger.find_lost() == {}
        declare(kafka_topics=SHORTER)
        run("free_space", *CONFIRM)
    check_healthy(live, ledger, rules)


@pytest.mark.long
def test_a_share_of_zero_lets_applications_write_although_nothing_was_freed(live, ledger, declare):
    rules = read_rules(live)
    declare(kafka_topics=[{"name": TOPIC, "config": {"retention.ms": 86_400_000}}])
    with flood(live):
        fill_disks(live)
    said = words(run("free_space", *CONFIRM, "-e", "kafka_free_space_share=0").output)
    assert "There is no room for the reserve" in said
    assert read_rules(live) == rules
    ledger.write("ledger", 1000)
    declare(kafka_topics=SHORTER)
    run("free_space", *CONFIRM)
    check_healthy(live, ledger, rules)


@pytest.mark.long
def test_without_a_reserve_a_deleted_partition_leads_out(live, ledger, declare):
    rules = read_rules(live)
    declare(kafka_disk_reserve=0)
    run("site")
    assert read_reserves(live, FIRST) == dict.fromkeys(live.nodes, 0)
    with flood(live):
        fill_disks(live)
        declare(kafka_topics=SHORTER)
        assert f"delete the whole folder of a partition of {TOPIC}" in refuse("free_space", *CONFIRM)
        live.everywhere(f"systemctl stop kafka; rm -r {FIRST}/data/{TOPIC}-0", live.nodes)
        run("free_space", *CONFIRM)
    check_healthy(live, ledger, rules)


@pytest.mark.long
def test_one_full_disk_of_two_restarts_only_its_node(live, ledger, declare):
    rules, two = read_rules(live), {"node-3": {"kafka_log_dirs": [f"{FIRST}/data", f"{SECOND}/data"]}}
    live.run("node-3", f"mount -o remount,size=250m {SECOND}")
    declare(two)
    run("site")
    assert read_reserves(live, SECOND)["node-3"] == 128
    # New partitions go to the disk that has the fewest.
    live.run("node-1", f"kafka-topics --delete --topic={TOPIC} && kafka-topics --create --topic={TOPIC} --partitions=3")
    with flood(live):
        wait_for("a full disk", 300, lambda: read_free(live, SECOND)["node-3"] < 4)
    before = Processes(live)
    declare(two, kafka_topics=SHORTER)
    run("free_space", *CONFIRM)
    assert list(before.restarted(Processes(live))) == ["node-3"]
    assert read_reserves(live, SECOND)["node-3"] == 128
    declare()
    run("site")
    assert live.run("node-3", f"ls -A {SECOND}/data") == ""
    check_healthy(live, ledger, rules)
