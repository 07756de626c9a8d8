"""The applications of programs/Applications.java on the first node, and what the alerts say about them."""

from __future__ import annotations

import time
from contextlib import contextmanager

from tests.lab.applications import PROGRAMS, describe_java
from tests.lab.clients import AUTHORITY, log_in, write
from tests.lab.live import ROOT, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.wire import Wire

SECRETS = ROOT / "molecule/applications/inventory/.kafka_tls"
SWITCHES, UNIT = "/run/applications", "applications"
GROUPS = (
    *("counts-classic", "counts-streams", "payments", "ledger", "profiles", "batch", "manual", "modern", "queue"),
    *("glance", "minor", "mirrored-eu", "billing"),
)
WRITERS = ("feed", "payments-writers", "ledger-writers")
COMPACTED = "cleanup.policy=compact,segment.ms=10000,min.cleanable.dirty.ratio=0.01"
JAVA = "java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '/opt/kafka_streams/kafka_streams-4.3.2/libs/*'"
# Five minutes at the pace of the scenario: the step in which the alerts and the doctor count a group's progress.
STEP = 15
ABOUT_APPLICATIONS = 'alertname=~"KafkaConsumer.*|KafkaHangingTransactions"'
SUBJECTS = ("consumergroup", "topic", "client_id", "instance")


class Company:
    """Starts and stops applications."""

    def __init__(self, live):
        self.live, self.host, self.prometheus = live, live.brokers[0].name, Prometheus(live)
        self.started = self.healthy_since = time.time()

    def run(self, command):
        return self.live.run(self.host, command)

    def start(self):
        """Start all applications; return when every group has worked for long enough to count as one."""
        with Wire(self.live.brokers[0].endpoint) as wire:
            for topic in set(GROUPS) - set(wire.replicas()):
                wire.create_topic(topic, 2)
        self.run(f"kafka-configs --alter --topic=profiles --add-config={COMPACTED}")
        password = (SECRETS / "shop.password").read_text(encoding="utf-8").split()[0]
        files = {
            f"/root/{UNIT}.properties": describe_java(log_in(self.live, "shop", password)),
            AUTHORITY: (SECRETS / "orders/ca.crt").read_text(encoding="utf-8"),
            "/root/Applications.java": (PROGRAMS / "Applications.java").read_text(encoding="utf-8"),
        }
        for path, text in files.items():
            write(self.live, path, text, self.host)
        self.stop()
        self.run(f"mkdir {SWITCHES}")
        self.switch_on(*WRITERS, *GROUPS)
        self.run(
            f"systemd-run --collect --unit={UNIT} {JAVA} /root/Applications.java /root/{UNIT}.properties {SWITCHES}"
        )
        self.started = self.healthy_since = time.time()
        for group in set(GROUPS) - {"glance", "batch"}:
            wait_for(f"{group} to work", 60, lambda group=group: self.count_steps(group) > 3)
        # From now on, this topic ends with aborted messages and markers.
        self.switch_off("ledger-writers")

    def stop(self):
        """Let the applications end their transactions first, or those would hold their partitions until they time out."""
        self.run(f"rm -rf {SWITCHES}; if systemctl is-active {UNIT}; then sleep 10; systemctl stop {UNIT}; fi")

    def switch_on(self, *names):
        self.run(f"cd {SWITCHES}; touch . {' '.join(names)}")

    def switch_off(self, *names):
        self.run(f"cd {SWITCHES}; rm -f {' '.join(names)}")

    @contextmanager
    def switched(self, on=(), off=()):
        """Plant faults, and remove them in the end."""
        try:
            self.switch_on(*on)
            self.switch_off(*off)
            yield
        finally:
            self.switch_off(*on)
            self.switch_on(*off)

    def recover(self):
        """Wait until the alerts about a fault have ended, and begin the window again."""
        about = f'ALERTS{{{ABOUT_APPLICATIONS},consumergroup!="glance"}}'
        wait_for("healthy applications", 120, lambda: not self.list_alerts(about))
        self.healthy_since = time.time()

    @property
    def window(self):
        """The time since the start or the last fault, as a range of PromQL."""
        return f"{int(time.time() - self.healthy_since) + 1}s"

    def count_steps(self, group):
        """Return in how many steps of the window a group has moved."""
        moving = f'kafka:group_topic:messages_consumed:rate5m:seen{{consumergroup="{group}",topic="{group}"}} > 0'
        return self.prometheus.number(f"count_over_time(({moving})[{self.window}:{STEP}s])")

    def count_commits(self, group):
        """Return how often a group's offset has changed in the window."""
        return self.prometheus.number(
            f'min(changes(kafka:group_partition:committed{{consumergroup="{group}"}}[{self.window}]))'
        )

    def list_alerts(self, expr):
        """Return name, severity and subject of the series of ALERTS that a query returns."""
        found = [item["metric"] for item in self.prometheus.query(expr)]
        return {
            (item["alertname"], item["severity"], next((item[label] for label in SUBJECTS if label in item), ""))
            for item in found
        }

    def wait_for_alerts(self, *expected):
        """Wait until all these alerts fire, each given by name, severity and subject."""
        for alert in expected:
            wait_for(
                f"the alert {alert}", 60, lambda alert=alert: alert in self.list_alerts('ALERTS{alertstate="firing"}')
            )

    def wait_for_quiet(self, subject, name=".+"):
        """Wait until no alert, or none of this name, is about a subject."""
        expr = f'ALERTS{{alertname=~"{name}"}}'
        wait_for(f"no alert about {subject}", 60, lambda: subject not in {alert[2] for alert in self.list_alerts(expr)})
