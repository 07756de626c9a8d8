"""The demo's cluster with its traffic, while nothing is broken."""

from __future__ import annotations

import base64
import shlex
import stat
import tarfile
from pathlib import Path

import pytest

from tests.lab.doctor import ask_doctor, run_with_file
from tests.lab.live import figure, look_again, playbook, wait_for

testinfra_hosts = ["ansible://broker-1"]
ROOT = Path(__file__).resolve().parents[3]
REPORTING = "demo-traffic@group-reporting"


def restart_old_reporting(live):
    """The slow group stays ever longer in each partition, until it counts as stuck in the others. Let it begin again before that."""
    if int(live.run("monitor-1", f"ps -o etimes= -p $(systemctl show --value --property=MainPID {REPORTING})")) > 600:
        reset = "kafka-consumer-groups --group=reporting --topic=orders --reset-offsets --to-latest --execute || true"
        live.run("monitor-1", f"systemctl stop {REPORTING}")
        wait_for("the new offsets", 60, lambda: "orders" in live.run("broker-1", reset).split())
        live.run("monitor-1", f"systemctl start {REPORTING}")


@pytest.fixture(scope="module", autouse=True)
def settled(live):
    """Wait until the group's messages have waited for a minute, and until Kafka has recovered from any faults."""

    def is_settled():
        visit = ask_doctor("-e", "kafka_doctor_minutes=1")
        return visit.find("consumer_lagging") and not visit.report["problems"] and not visit.find("skew")

    restart_old_reporting(live)
    wait_for("a healthy cluster with a lagging group", 120, is_settled)


@look_again
def test_the_only_finding_is_the_lagging_group(live):
    """On a busy machine, Kafka logs an error now and then."""
    visit = ask_doctor("-e", "kafka_doctor_minutes=1")
    assert (visit.report["problems"], visit.report["unchecked"]) == ([], [])
    # The disk is that of the machine that runs the test.
    risks = [item["what"] for item in visit.report["risks"] if item["rule"] != "disk_filling"]
    assert risks == ["consumer group reporting is behind"]


def test_it_touches_nothing(live):
    command = "find /etc/kafka /var/lib/kraftops /opt/kraftops_kafka -type f -printf '%p %T@\\n' | sort"
    before = live.processes(), live.everywhere(command, live.nodes)
    visit = ask_doctor("--check")
    assert (live.processes(), live.everywhere(command, live.nodes)) == before
    assert visit.report["problems"] == []
    site = playbook("site.yml")
    assert site.code == 0
    figure(
        f"doctor: {visit.play.cpu:.1f} CPU-s in {visit.play.wall:.0f} s; site without changes: {site.cpu:.1f} in {site.wall:.0f}"
    )


def test_a_limit_is_named_as_unchecked(live):
    visit = ask_doctor("--limit", "controller-2")
    assert visit.report["problems"] == []
    assert (
        visit.report["unchecked"][0] == "everything on controller-1, controller-3, broker-1 and 2 more: outside --limit"
    )
    assert visit.find("consumer_lagging")


def test_no_single_loss_hurts(live):
    play, document = run_with_file("what_if")
    assert (play.code, [answer["hurts"] for answer in document["clusters"]["orders"]]) == (0, [False] * 9)
    assert "clients can continue after the loss of any one of 3 racks and 6 hosts" in play.output


def test_the_bundle_has_no_secret(live, tmp_path):
    password = (ROOT / "inventories/example/.kafka_tls/demo.password").read_text(encoding="utf-8").split()[0]
    key = live.run("broker-1", "sed -n '/BEGIN.*PRIVATE/,/END.*PRIVATE/p' /etc/kafka/tls/node.pem")
    event = "[$(date -u +%Y-%m-%dT%H:%M:%S,000Z)] INFO"
    plant = f"""set -e; cd /etc/kafka; cp -a server.properties jvm.options /root/; mkdir -p /etc/systemd/system/kafka.service.d
printf '%s\\n' '# was PLANTED-comment' 'ssl.key.password=PLANTED-property' 'my.plugin.word=PLANTED-\\' '  continued' \\
  'sasl.jaas.config=Login required username="a" password="PLANTED-jaas";' >> server.properties
echo '-Dmy.token=PLANTED-option' >> jvm.options
printf '[Service]\\nEnvironment=X=PLANTED-environment\\n' > /etc/systemd/system/kafka.service.d/planted.conf
echo PLANTED-unlisted | tee notes.txt /var/log/kafka/heap-dump.hprof /var/log/kafka/kafka-request.log
cd /var/log/kafka
echo "{event} kept: PLANTED-property PLANTED-jaas PLANTED-option {password} $(printf %s {password} | base64) (x)" >> server.log
echo "{event} UserScramCredentialRecord(name='a', salt=[PLANTED-salt], storedKey=[PLANTED-key]) (x)" >> controller.log
echo "{event} https://me:PLANTED-url@example.org/ (x)" >> server.log
printf '%s\\n' {shlex.quote(key)} >> server.log
ln -s /etc/kafka/tls/admin.pem server.log.9
echo 'x{{label="PLANTED-property"}} 1' > /var/lib/node_exporter/textfile/planted.prom
printf 'MESSAGE=kept: PLANTED-jaas, secret=PLANTED-journal\\nUNIT=kafka.service\\nOBJECT_SYSTEMD_UNIT=kafka.service\\n' | logger --journald
"""
    clean = """cp -a /root/server.properties /root/jvm.options /etc/kafka/; cd /var/log/kafka; rm -f heap-dump.hprof server.log.9
rm -rf /etc/systemd/system/kafka.service.d /etc/kafka/notes.txt /var/lib/node_exporter/textfile/planted.prom"""
    bundle = tmp_path / "bundle.tar.gz"
    try:
        live.run("broker-1", plant)
        visit = ask_doctor("-v", "-e", f"kafka_doctor_bundle={bundle}", "-e", "kafka_doctor_bundle_max_bytes=14000000")
    finally:
        live.run("broker-1", clean)
    assert stat.S_IMODE(bundle.stat().st_mode) == 0o600
    with tarfile.open(bundle) as archive:
        files = {item.name.removeprefix("kafka-bundle/"): archive.extractfile(item).read().decode() for item in archive}
    secrets = [
        "PLANTED",
        "PRIVATE KEY",
        password,
        base64.b64encode(password.encode()).decode(),
        *key.splitlines()[1:-1],
    ]
    texts = {**files, "output": visit.play.output}
    assert [(name, secret) for name, text in texts.items() for secret in secrets if secret in text] == []
    assert "kept: (hidden)" in files["broker-1/logs/server.log"]
    assert "kept: (hidden)" in files["broker-1/journal/kafka.log"]
    assert "node.id=11" in files["broker-1/config/server.properties"]
    assert "kafka_server_replicamanager_leadercount" in files["broker-3/metrics/jmx_exporter.txt"]
    assert "ExecStart=" in files["monitor-1/units/prometheus.service"]
    assert "reporting" in files["findings.txt"]
    assert sum(len(text.encode()) for name, text in files.items() if "/" in name) <= 14_000_000
