"""Today's site.yml on a secured, monitored cluster of version 0.2.0, with a plug-in and logins by token."""

from __future__ import annotations

import json
import os

from tests.lab.issuer import AUDIENCE, NAME, Issuer, accepts_token
from tests.lab.live import playbook, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.plugins import build_jar, publish_file
from tests.lab.releases import check_upgrade, needs_release, run_release
from tools.record.releases import VERSIONS

RELEASE = VERSIONS["0.2.0"]
MARKER = "/srv/marker/started"


def describe_additions(live, issuer, folder):
    """Return the variables that cannot be in the scenario's inventory, because their files are made here."""
    (folder / "keys.json").write_text(issuer.key_set, encoding="utf-8")
    return {
        "kafka_sasl_mechanisms": ["SCRAM-SHA-512", "OAUTHBEARER"],
        "kafka_oauth": {"issuer": NAME, "audience": AUDIENCE, "jwks_file": str(folder / "keys.json")},
        "kafka_plugins": [publish_file(folder, "reporter-1.jar", build_jar(live, "StartMarker"))],
        "kafka_plugin_dirs": [os.path.dirname(MARKER)],
        "kafka_extra_properties_allowed": ["lab.*"],
        "kafka_broker_properties": {
            "metric.reporters": "org.apache.kafka.common.metrics.JmxReporter,lab.StartMarker",
            "lab.marker": MARKER,
        },
    }


@needs_release(RELEASE)
def test_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path, monkeypatch):
    issuer, prometheus, broker = Issuer(live, "shop"), Prometheus(live), live.brokers[0]
    additions = {"kafka": {"vars": describe_additions(live, issuer, tmp_path)}}
    (tmp_path / "additions.yml").write_text(json.dumps(additions), encoding="utf-8")
    monkeypatch.setenv("ANSIBLE_INVENTORY", f"{os.environ['ANSIBLE_INVENTORY']},{tmp_path}/additions.yml")
    run_release(RELEASE, "site")
    history = f'sum(count_over_time(up{{job="kafka"}}[1h] @ {prometheus.number("vector(time() - 60)")}))'
    samples = prometheus.number(history)

    check_upgrade(live, tmp_path, RELEASE)

    assert prometheus.number(history) == samples > 0
    wait_for("all targets", 120, lambda: prometheus.number("min(up)") == 1)
    # Only a new process shows that the stored files still work.
    live.run(broker.name, f"rm {MARKER}")
    restart = playbook("playbooks/rolling_restart.yml", "--limit", broker.name)
    assert restart.code == 0, restart.output
    assert live.run(broker.name, f"ls {MARKER}").strip() == MARKER
    assert [node.name for node in live.brokers if not accepts_token(node.ip, 9094, issuer.sign())] == []
