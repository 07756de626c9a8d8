"""Set up the benchmark's three clusters and their producers."""

from __future__ import annotations

import shutil
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import yaml

sys.path.append(str(Path(__file__).resolve().parents[3] / ".collections"))

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from tools.bench.runs import ROOT, SITE, measure_command
from tools.hosts.docker_cli import CACHE, docker

HERE = Path(__file__).parent
NAME, MONITOR = "overhead", "monitor-1"
FOLDER = CACHE / "run" / NAME
RECORD_BYTES = 1000
PROBES: dict[str, int] = {
    probe["name"]: probe["seconds"]
    for probe in yaml.safe_load((ROOT / "roles/kafka/vars/main.yml").read_text("utf-8"))["__kafka_probes"]
}
JAVA = 'java -Xmx512m -Dlog4j2.configurationFile=/etc/kafka/tools-log4j2.yaml -cp "$(echo /opt/kafka/kafka-*/libs)/*"'
# A node keeps about 400 MB, however long the run is.
TOPIC = """--topic bench --partitions 6 --replication-factor 3 --config min.insync.replicas=2 \
    --config segment.bytes=64000000 --config retention.bytes=1000000 --config file.delete.delay.ms=500"""
# The timeouts must outlast the rounds of the other variants.
PRODUCER_SETTINGS = """acks=all
batch.size=65536
request.timeout.ms=900000
delivery.timeout.ms=1800000
max.block.ms=900000
"""
LOGIN = """security.protocol=SASL_SSL
ssl.truststore.type=PEM
ssl.truststore.location=/etc/kafka/tls/trust.pem
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="bench" password="{}";
"""


@dataclass(frozen=True)
class Variant:
    """One of the compared clusters. Its producer runs on its first host."""

    name: str
    hosts: tuple[str, ...]
    unit: str
    port: int

    @property
    def producer(self) -> str:
        """The name of the producer's unit, and of its files in /run."""
        return f"producer_{self.name}"


PLAIN = Variant("plain", ("plain-1", "plain-2", "plain-3"), "kafka", 9092)
TLS = Variant("tls", ("tls-1", "tls-2", "tls-3"), "kafka", 9094)
BARE = Variant("bare", PLAIN.hosts, "bare", 19092)
VARIANTS, NODES = (BARE, PLAIN, TLS), PLAIN.hosts + TLS.hosts


def run_script(host: str, script: str, stdin: str = "") -> str:
    """Run a shell script as root on a host, and return its output."""
    return docker("exec", "--interactive", f"kraftops-{NAME}-{host}", "sh", "-ec", script, stdin=stdin, timeout=300)


def run_everywhere(hosts: Sequence[str], script: str) -> None:
    """Run a shell script on several hosts at once."""
    with ThreadPoolExecutor(len(hosts)) as pool:
        list(pool.map(lambda host: run_script(host, script), hosts))


def set_up() -> None:
    """Provide the clusters, with everything periodic stopped. What an earlier run has kept is reused."""
    if not (FOLDER / "installed").exists():
        subprocess.run([ROOT / "tools/prepare"], check=True)
        subprocess.run([ROOT / "tools/containers", "up", f"--inventory={HERE}/hosts.yml", f"--name={NAME}"], check=True)
        _mount_memory(NODES, "/var/lib/kafka")
        inventory = shutil.copy(HERE / "hosts.yml", FOLDER)  # the CA and the password are created beside it
        measure_command(SITE, [inventory, FOLDER / "connection.yml", CACHE / "run/artifacts.yml"])
        (FOLDER / "installed").touch()
    run_script(MONITOR, "systemctl stop prometheus alertmanager")
    for probe in PROBES:
        # The cgroup of a service that has ended is removed with its CPU time, but that of its slice stays.
        script = f"""systemctl stop {probe}.timer {probe}.service
            mkdir -p /run/systemd/system/{probe}.service.d
            printf '[Service]\\nSlice=system-{probe.replace("-", "_")}.slice\\n' >/run/systemd/system/{probe}.service.d/slice.conf"""
        run_everywhere(NODES, script)
    run_everywhere(NODES, "systemctl daemon-reload")
    _mount_memory(BARE.hosts, "/var/lib/bare")
    run_everywhere(BARE.hosts, (HERE / "bare.sh").read_text("utf-8"))


def start_producer(variant: Variant) -> None:
    """Create the topic, and start a producer that is frozen until its first round."""
    settings, server = PRODUCER_SETTINGS, f"--bootstrap-server {Endpoint(variant.hosts[0], variant.port)}"
    topics = f"{JAVA} org.apache.kafka.tools.TopicCommand {server}" if variant is BARE else "kafka-topics"
    if variant is TLS:
        settings += LOGIN.format((FOLDER / "bench.password").read_text("utf-8").strip())
    # With --record-size, the producer would spend much of the machine on random bytes.
    script = f"""umask 077; cd /run; cat >{variant.producer}.properties
        printf '%0{RECORD_BYTES}d' 0 >{variant.producer}.payload
        if systemctl is-active --quiet {variant.producer}; then systemctl stop {variant.producer}; fi
        {topics} --create --if-not-exists {TOPIC}
        systemd-run --quiet --collect --unit={variant.producer} --same-dir --service-type=exec \
            --property=StandardOutput=truncate:/run/{variant.producer}.log \
            {JAVA} org.apache.kafka.tools.ProducerPerformance {server} --topic bench --num-records 2000000000 --throughput -1 \
            --reporting-interval 50 --payload-file {variant.producer}.payload --command-config {variant.producer}.properties
        systemctl kill --signal=STOP {variant.producer}"""
    run_script(variant.hosts[0], script, stdin=settings)


def signal_monitoring(variant: Variant, signal: str) -> None:
    """Freeze (STOP) or thaw (CONT) the services that work even if nothing scrapes them."""
    if variant is not BARE:
        run_everywhere(variant.hosts, f"systemctl kill --signal={signal} kafka_mtail")
        run_script(MONITOR, f"systemctl kill --signal={signal} kafka_exporter-{variant.name}")


def _mount_memory(hosts: Sequence[str], path: str) -> None:
    """Keep the messages off the disk, which would be the limit and so hide any cost in CPU time."""
    run_everywhere(hosts, f"mkdir -p {path}; findmnt -t tmpfs {path} || mount -t tmpfs -o size=4g,mode=755 data {path}")
