"""The brake keeps a producer from filling the disks, with no control node and no monitoring."""

from __future__ import annotations

import time

from tests.lab.accidents import run
from tests.lab.change import Processes, words
from tests.lab.doctor import ask_doctor
from tests.lab.flood import TOPIC, count_flood, flood, read_free, read_rules
from tests.lab.ledger import CLIENT
from tests.lab.live import figure, wait_for
from tests.lab.metrics import Prometheus

DISK = "/srv/first"
ALERT = 'ALERTS{alertname="KafkaDiskBrakeOn", alertstate="firing"}'
# The pair is one that the brake has to replace. Kafka has counted its bytes before, which could delay it for hours.
QUOTAS = [
    {"user": "*", "quota": {"producer_byte_rate": 50_000_000, "consumer_byte_rate": 60_000_000}},
    {"user": "shop", "client_id": "flood", "quota": {"producer_byte_rate": 40_000_000}},
]


def is_braked(live):
    return any(entity.client_id.startswith("kraftops-brake-holder") for entity in read_rules(live)[0])


def measure_rate(live, seconds):
    """Return the bytes per second that the cluster accepts from the flood."""
    before, started = count_flood(live), time.monotonic()
    time.sleep(seconds)
    return 1000 * (count_flood(live) - before) / (time.monotonic() - started)


def test_the_brake_holds_a_flood_and_lets_go_when_there_is_room(live, ledger, declare):
    declare(kafka_disk_brake=0.6, kafka_quotas=QUOTAS)
    before = Processes(live)
    run("site")
    rules, prometheus = read_rules(live), Prometheus(live)
    live.run("monitor-1", "systemctl stop prometheus alertmanager")
    with ledger.traffic("ledger"), flood(live):
        wait_for("the brake", 300, lambda: is_braked(live))
        live.run("monitor-1", "systemctl start prometheus alertmanager")
        assert "BRAKE: applications can hardly write, because disk space is short on" in words(run("status").output)
        assert run("users").total("changed") == 0
        assert ask_doctor().find("brake_on")
        wait_for("the alert", 120, lambda: prometheus.query(ALERT))
        braked, free = measure_rate(live, 60), min(read_free(live, DISK).values())
        assert braked < 500_000  # each new connection may send one batch of 1 MB
        assert free > 20
        read = f"timeout 120 {live.kcat} -G shop -X auto.offset.reset=earliest -q -c 1000 ledger | wc -l"
        assert live.run(CLIENT, read).strip() == "1000"
        offsets = "kafka-consumer-groups --describe --group=shop | awk '{sum += $4} END {print sum}'"
        assert int(live.run("node-1", offsets)) >= 1000

        live.everywhere(f"mount -o remount,size=2g {DISK}", live.nodes)
        started, count = time.monotonic(), count_flood(live)
        wait_for("the end of the brake", 60, lambda: not is_braked(live))
        assert read_rules(live) == rules
        wait_for("free writes", 120, lambda: count_flood(live) > count + 20_000)
        seconds = time.monotonic() - started
    assert ledger.find_lost() == {}
    assert before.restarted(Processes(live)) == {}
    live.run("node-1", f"kafka-topics --delete --topic={TOPIC}")
    wait_for("empty disks", 120, lambda: min(read_free(live, DISK).values()) > 1850)
    live.everywhere(f"mount -o remount,size=500m {DISK}", live.nodes)
    declare(kafka_quotas=[{"user": "*", "state": "absent"}, {"user": "shop", "client_id": "flood", "state": "absent"}])
    run("site")
    figure(
        f"the brake: {braked / 1000:.0f} kB/s are written with {free} MiB left; {seconds:.0f} s after there is room, 20 MB more have "
        f"been written; {ledger.count} messages acknowledged, 0 lost"
    )


def test_a_brake_that_leaves_the_inventory_is_lifted(live, declare):
    rules = read_rules(live)
    declare(kafka_disk_brake=0.6)
    run("site")
    live.run("node-3", f"fallocate --length=250M {DISK}/other")
    try:
        wait_for("the brake", 120, lambda: is_braked(live))
        declare()
        run("site")
        assert "kafka-brake" not in live.run("node-3", "ls /etc/systemd/system")
        wait_for("the end of the last watch", 120, lambda: not live.run("node-3", "pgrep -f bin/kafka-brak[e] || true"))
        wait_for("the end of the brake", 120, lambda: read_rules(live) == rules)
    finally:
        live.run("node-3", f"rm {DISK}/other")
