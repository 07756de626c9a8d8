"""Set up the benchmark's clusters and their producers."""

from __future__ import annotations

import functools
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
    for probe in yaml.safe_load((ROOT / "roles/kafka/vars/main.yml").read_text("utf-8"))["__kafka_usual_probes"]
}
JAVA = 'java -Xmx512m -Dlog4j2.configurationFile=/etc/kafka/tools-log4j2.yaml -cp "$(echo /opt/kafka/kafka-*/libs)/*"'
# A node keeps about 400 MB, however long the run is.
TOPIC = """--topic bench --partitions 6 --replication-factor 3 --config min.insync.replicas=2 \
    --config segment.bytes=64000000 --config retention.bytes=1000000 --config file.delete.delay.ms=500"""
# The timeouts must outlast the rounds of the other variants.
PRODUCER_SETTINGS = """acks=all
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

    @property
    def is_ours(self) -> bool:
        """Whether the collection has set it up."""
        return self.unit == "kafka"


PLAIN = Variant("plain", ("plain-1", "plain-2", "plain-3"), "kafka", 9092)
TLS = Variant("tls", ("tls-1", "tls-2", "tls-3"), "kafka", 9094)
BARE = Variant("bare", PLAIN.hosts, "bare", 19092)
CONTROL = Variant("control", TLS.hosts, "bare", 19092)
VARIANTS, NODES = (BARE, PLAIN, TLS, CONTROL), PLAIN.hosts + TLS.hosts


@functools.cache
def find_init(host: str) -> str:
    """Return the id of a host's first process on this machine."""
    return docker("inspect", "--format", "{{.State.Pid}}", f"kraftops-{NAME}-{host}").strip()


@functools.cache
def find_address(host: str) -> str:
    """Return a host's IP address."""
    template = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}"
    return docker("inspect", "--format", template, f"kraftops-{NAME}-{host}").strip()


def name_slice(probe: str) -> str:
    """Return the slice of a probe. The cgroup of a service that has ended is removed with its CPU time, but that of its slice stays."""
    return f"system-{probe.replace('-', '_')}.slice"


def run_script(host: str, script: str, stdin: str = "") -> str:
    """Run a shell script as root on a host, and return its output."""
    return docker("exec", "--interactive", f"kraftops-{NAME}-{host}", "sh", "-ec", script, stdin=stdin, timeout=300)


def run_everywhere(hosts: Sequence[str], script: str) -> None:
    """Run a shell script on several hosts at once."""
    with ThreadPoolExecutor(len(hosts)) as pool:
        list(pool.map(lambda host: run_script(host, script), hosts))


def set_up(variants: Sequence[Variant]) -> None:
    """Run these clusters and no others, with everything periodic stopped. What an earlier run has kept is reused."""
    if not (FOLDER / "installed").exists():
        subprocess.run([ROOT / "tools/prepare"], check=True)
        subprocess.run([ROOT / "tools/containers", "up", f"--inventory={HERE}/hosts.yml", f"--name={NAME}"], check=True)
        _mount_memory(NODES, "/var/lib/kafka")
        inventory = shutil.copy(HERE / "hosts.yml", FOLDER)  # the CA and the password are created beside it
        measure_command(SITE, [inventory, FOLDER / "connection.yml", CACHE / "run/artifacts.yml"])
        (FOLDER / "installed").touch()
    run_script(MONITOR, "systemctl stop prometheus alertmanager")
    for probe in PROBES:
        script = f"""systemctl stop {probe}.timer {probe}.service
            mkdir -p /run/systemd/system/{probe}.service.d
            printf '[Service]\\nSlice={name_slice(probe)}\\n' >/run/systemd/system/{probe}.service.d/slice.conf
            systemctl daemon-reload
            systemctl start {name_slice(probe)}"""
        run_everywhere(NODES, script)
    for variant in VARIANTS:
        if variant not in variants:
            # Without a quorum, the last nodes would wait minutes for a controlled shutdown.
            run_everywhere(
                variant.hosts,
                f"systemctl stop --no-block {variant.unit} && systemctl kill --signal=KILL {variant.unit} || true",
            )
        elif variant.is_ours:
            run_everywhere(variant.hosts, "systemctl start kafka")
        else:
            _mount_memory(variant.hosts, "/var/lib/bare")
            run_everywhere(variant.hosts, (HERE / "bare.sh").read_text("utf-8"))


def start_producer(variant: Variant, batch_bytes: int) -> None:
    """Create the topic, and start a producer."""
    settings = f"{PRODUCER_SETTINGS}batch.size={batch_bytes}\n"
    server = f"--bootstrap-server {Endpoint(variant.hosts[0], variant.port)}"
    topics = "kafka-topics" if variant.is_ours else f"{JAVA} org.apache.kafka.tools.TopicCommand {server}"
    election = (
        "kafka-leader-election" if variant.is_ours else f"{JAVA} org.apache.kafka.tools.LeaderElectionCommand {server}"
    )
    if variant is TLS:
        settings += LOGIN.format((FOLDER / "bench.password").read_text("utf-8").strip())
    # With --record-size, the producer would spend much of the machine on random bytes.
    script = f"""umask 077; cd /run; cat >{variant.producer}.properties
        printf '%0{RECORD_BYTES}d' 0 >{variant.producer}.payload
        if systemctl is-active --quiet {variant.producer}; then systemctl stop {variant.producer}; fi
        {topics} --create --if-not-exists {TOPIC}
        until {election} --election-type preferred --all-topic-partitions; do sleep 1; done
        systemd-run --quiet --collect --unit={variant.producer} --same-dir --service-type=exec \
            --property=StandardOutput=truncate:/run/{variant.producer}.log \
            {JAVA} org.apache.kafka.tools.ProducerPerformance {server} --topic bench --num-records 2000000000 --throughput -1 \
            --reporting-interval 50 --payload-file {variant.producer}.payload --command-config {variant.producer}.properties"""
    run_script(variant.hosts[0], script, stdin=settings)


def _mount_memory(hosts: Sequence[str], path: str) -> None:
    """Keep the messages off the disk, which would be the limit and so hide any cost in CPU time."""
    run_everywhere(hosts, f"mkdir -p {path}; findmnt -t tmpfs {path} || mount -t tmpfs -o size=4g,mode=755 data {path}")
