"""Faults, one after the other: the doctor's first finding names the cause and the host."""

from __future__ import annotations

import json
import shlex
import subprocess
from datetime import datetime, timedelta, timezone
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, load_pem_private_key

from tests.lab.accidents import wait_until_whole
from tests.lab.doctor import RESTART, ask_doctor, plant
from tests.lab.live import look_again, wait_for
from tests.lab.power_failure import read_cluster

# The JVM reports the second if the first write that fails is to a mapped index file.
DISK_FULL = ("No space left on device", "a fault occurred in an unsafe memory access operation")
testinfra_hosts = ["ansible://broker-1"]
AUTHORITY = Path(__file__).resolve().parents[3] / "inventories/example/.kafka_tls/orders"
BROKERS = ["broker-1", "broker-2", "broker-3"]
NODE = "/etc/kafka/tls/node.pem"


def wait_for_failure(live, host):
    command = "systemctl show kafka --property=NRestarts,Result --value"
    wait_for("the end of Kafka", 30, lambda: sorted(live.run(host, command).split()) != ["0", "success"])


def block(port, source=""):
    """Return the commands that drop a port's answers, as a firewall would drop the packets, and that undo it."""
    rule = f"{f'to {source} ' if source else ''}ipproto tcp sport {port} blackhole"
    return f"ip rule add {rule}", f"ip rule del {rule}"


def sign_again(live, host, days):
    """Return the commands that give a node its certificate with another lifetime, and that undo it."""
    whole = live.run(host, f"cat {NODE}")
    old, authority = (
        x509.load_pem_x509_certificate(text) for text in (whole.encode(), (AUTHORITY / "ca.crt").read_bytes())
    )
    now = datetime.now(timezone.utc)
    ends = (now - timedelta(days=9), now + timedelta(days=days))
    new = x509.CertificateBuilder(authority.subject, old.subject, old.public_key(), 7, *ends, list(old.extensions))
    signed = new.sign(load_pem_private_key((AUTHORITY / "ca.key").read_bytes(), None), SHA256())
    text = whole.replace(old.public_bytes(Encoding.PEM).decode(), signed.public_bytes(Encoding.PEM).decode())
    return f"cp {NODE} /root/node.pem; printf %s {shlex.quote(text)} > {NODE}", f"cat /root/node.pem > {NODE}"


def test_a_full_disk(live):
    with plant(
        live, "broker-2", "cat /dev/zero > /var/lib/kafka/filler || true", f"rm /var/lib/kafka/filler; {RESTART}"
    ):
        wait_for_failure(live, "broker-2")
        # A broker that has died stays in the ISR until it is fenced.
        wait_for("the fencing", 30, lambda: (known := read_cluster(live.brokers[:1])) and 12 not in known.unfenced)
        visit = ask_doctor()
    assert visit.first == ("disk_full", ["broker-2"])
    assert any(words in visit.find("kafka_failed")[0]["evidence"][0] for words in DISK_FULL)
    assert any("under-replicated" in effect for effect in visit.report["problems"][0]["effects"])


def test_a_lost_mount(live):
    lose = (
        "systemctl stop kafka; mount --bind /var/lib/kafka /mnt; umount /var/lib/kafka; systemctl start kafka || true"
    )
    with plant(
        live, "broker-2", lose, f"systemctl stop kafka; mount --bind /mnt /var/lib/kafka; umount /mnt; {RESTART}"
    ):
        visit = ask_doctor()
    assert visit.first == ("directory_unusable", ["broker-2"])
    assert "not mounted" in visit.report["problems"][0]["what"]


def test_a_broker_killed_for_memory(live):
    limit = "systemctl set-property --runtime kafka MemoryMax=120M MemorySwapMax=0"
    with plant(
        live,
        "broker-3",
        f"{limit}; {RESTART}",
        f"rm -r /run/systemd/system.control; systemctl daemon-reload; {RESTART}",
    ):
        wait_for_failure(live, "broker-3")
        visit = ask_doctor()
    assert visit.first == ("kafka_failed", ["broker-3"])
    assert "lack of memory" in visit.report["problems"][0]["what"]


def test_a_port_blocked_between_two_nodes(live):
    with plant(live, "broker-1", *block(9096, live.ips["broker-3"])):
        visit = ask_doctor()
    assert visit.first == ("port_blocked", ["broker-1", "broker-3"])
    assert "9096" in visit.report["problems"][0]["what"]


def test_a_wrong_name(live):
    wrong = f"cp /etc/hosts /root/hosts; (echo {live.ips['controller-1']} broker-1; grep -v broker-1 /root/hosts) > /etc/hosts"
    with plant(live, "broker-3", wrong, "cat /root/hosts > /etc/hosts"):
        visit = ask_doctor()
    assert visit.first == ("name_wrong", ["broker-3"])
    assert not visit.find("port_blocked")


def test_an_expired_certificate(live):
    expire, restore = sign_again(live, "controller-2", -1)
    with plant(live, "controller-2", f"{expire}; {RESTART}", f"{restore}; {RESTART}"):
        visit = ask_doctor()
    assert visit.first == ("certificate_invalid", ["controller-2"])
    assert "has expired" in visit.report["problems"][0]["what"]


def test_a_lost_quorum(live):
    stop = ("systemctl stop kafka", "systemctl start kafka")
    with plant(live, "controller-1", *stop):
        live.run("controller-3", stop[0])
        try:
            visit = ask_doctor()
        finally:
            live.run("controller-3", stop[1])
    assert visit.first == ("kafka_stopped", ["controller-1", "controller-3"])
    assert visit.report["problems"][0]["effects"] == ["the quorum is lost"]
    assert visit.report["problems"][0]["command"].endswith(" kraftops.kafka.site")
    assert "no broker has current metadata" in visit.report["unchecked"][0]


def test_a_partition_that_waits_for_a_broker_without_its_folder(live):
    """Nothing starts broker-3 before its folder is back."""
    folder, asked = "/var/lib/kafka/data/pinned-0", live.brokers[:1]
    live.run(
        "broker-1", "kafka-topics --create --topic=pinned --replica-assignment=13:12 --config=min.insync.replicas=1"
    )
    live.run("broker-1", f"seq 100 | {live.kcat} -P -t pinned -X acks=all")
    try:
        live.run("broker-2", "systemctl stop kafka")
        with plant(
            live, "broker-3", f"systemctl stop kafka; mv {folder} /root", f"mv /root/pinned-0 {folder}; {RESTART}"
        ):
            live.run("broker-2", RESTART)
            wait_for("broker-2 to serve", 60, lambda: (known := read_cluster(asked)) and 12 in known.unfenced)
            visit = ask_doctor()
    finally:
        live.run("broker-1", "kafka-topics --delete --topic=pinned")
    first = visit.report["problems"][0]
    assert visit.first == ("copy_short", ["broker-3"])
    assert "pinned-0 is missing there, while broker-2 ends at offset 100" in first["evidence"][0]
    assert first["command"].endswith(" kraftops.kafka.recover_partitions -e kafka_recover_without=broker-3")
    assert visit.list_rules("problems")[1] == "kafka_stopped"


def test_a_frozen_host_that_comes_first(live):
    subprocess.run(["docker", "pause", "kraftops-doctor-controller-1"], check=True)
    try:
        visit = ask_doctor("-e", "kafka_doctor_timeout=40")
    finally:
        subprocess.run(["docker", "unpause", "kraftops-doctor-controller-1"], check=True)
    wait_until_whole(live, BROKERS)
    assert visit.first == ("host_down", ["controller-1"])
    assert visit.report["unchecked"][0].startswith("everything on controller-1")


def test_a_frozen_process(live):
    with plant(live, "broker-1", "systemctl kill --signal=STOP kafka", "systemctl kill --signal=CONT kafka"):
        visit = ask_doctor()
    assert visit.first == ("kafka_suspended", ["broker-1"])
    assert visit.find("partitions_under_replicated")[0]["hosts"] == ["broker-1"]


def test_a_setting_that_kafka_rejects(live):
    file = "/etc/kafka/server.properties"
    edit = f"cp {file} /root/good; echo num.io.threads=many >> {file}; {RESTART}"
    with plant(live, "controller-3", edit, f"cat /root/good > {file}; {RESTART}"):
        wait_for_failure(live, "controller-3")
        visit = ask_doctor()
    assert visit.first == ("kafka_failed", ["controller-3"])
    assert "num.io.threads" in visit.report["problems"][0]["evidence"][0]


def test_two_faults_at_once_and_no_prometheus(live):
    with (
        plant(live, "monitor-1", "systemctl stop prometheus", "systemctl start prometheus"),
        plant(
            live,
            "broker-2",
            "mount -o remount,bind,ro /var/lib/kafka",
            f"mount -o remount,bind,rw /var/lib/kafka; {RESTART}",
        ),
        plant(live, "broker-3", *block(9094)),
    ):
        result = "cat /run/kafka_canary-orders/result.json"
        wait_for("the canary", 30, lambda: '"stage": "connect"' in live.run("monitor-1", result))
        visit = ask_doctor()
    causes = [(item["what"], item["hosts"]) for item in visit.report["problems"]]
    assert causes[0][0].endswith("is read-only")
    assert causes[0][1] == ["broker-2"]
    assert ("the client port 9094 of broker-3 is blocked", ["broker-3"]) in causes
    assert "broker-3" in [host for item in visit.find("canary_failing") for host in item["hosts"]]
    assert visit.find("service_down")[0]["what"] == "prometheus is not running"


def test_a_stalled_consumer(live):
    # The demo's group `reporting` is slow on purpose. Without this policy, the doctor can report one of its partitions as stuck.
    policies = json.dumps({"kafka_consumer_policies": [{"group": "reporting", "max_pause": "6h"}]})

    @look_again
    def expect_stall():
        """At this pace, its messages must have waited for 90 seconds."""
        visit = ask_doctor("-e", "prometheus_time_scale=0.1", "-e", policies)
        assert [item["what"] for item in visit.report["problems"]] == ["consumer group billing is stalled"]

    unit = "demo-traffic@group-billing"
    with plant(live, "monitor-1", f"systemctl kill --signal=STOP {unit}", f"systemctl kill --signal=CONT {unit}"):
        expect_stall()


def test_the_risks_of_a_healthy_cluster(live):
    make = f"""set -e
kafka-topics --create --topic=single --replica-assignment=13 --config=min.insync.replicas=1
kafka-configs --alter --entity-type=broker-loggers --entity-name=11 --add-config=kafka.log.LogManager=DEBUG
kafka-configs --alter --entity-type=brokers --entity-name=11 --add-config=leader.replication.throttled.rate=100000000
echo denied | {live.kcat} -P -t orders -X transactional.id=none -m 5 || true
sed 's/^sasl.password=.*/sasl.password=wrong/' /root/.config/kcat.conf > /root/wrong.conf
kcat -F /root/wrong.conf -L -m 10 2>&1 | grep -q -i 'invalid credentials'"""
    undo = """kafka-topics --delete --topic=single
kafka-configs --alter --entity-type=broker-loggers --entity-name=11 --delete-config=kafka.log.LogManager
kafka-configs --alter --entity-type=brokers --entity-name=11 --delete-config=leader.replication.throttled.rate"""
    with plant(live, "broker-1", make, undo), plant(live, "controller-2", *sign_again(live, "controller-2", 3)):
        visit = ask_doctor()
    hosts = {item["rule"]: item["hosts"] for item in visit.report["risks"]}
    assert (hosts["no_spare_replica"], hosts["log_level_left"], hosts["throttle_left"]) == (
        ["broker-3"],
        ["broker-1"],
        ["broker-1"],
    )
    assert hosts["certificate_expiring"] == ["controller-2"]
    assert "User:demo" in visit.find("requests_denied")[0]["evidence"][0]
    assert "SCRAM-SHA-512" in " ".join(visit.find("logins_failed")[0]["evidence"])
