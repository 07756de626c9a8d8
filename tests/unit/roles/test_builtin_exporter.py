"""The built-in lag exporter reads the settings that its role writes."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.found_login import Login
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import LIBRARY
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.settings import parse_settings
from tests.unit.roles.test_monitoring_roles import CLUSTER, ROLES, load, render

FILES = "/etc/kafka_exporter/orders"
EXTERNAL = {"protocol": "SASL_SSL", "mechanism": "PLAIN", "user": 'a "b\\', "ca_file": "", "certificate_file": ""}
PROGRAM = load(ROLES / "kafka_exporter/vars/main.yml")["__kafka_exporter_programs"]["builtin"]


def read(cluster, **variables):
    names = {"__kafka_exporter_cluster": {**CLUSTER, **cluster}, "__kafka_exporter_bound": "::", **variables}
    return parse_settings(render("kafka_exporter", "builtin.json.j2", **names), "")


@pytest.mark.parametrize(
    ("cluster", "has_tls", "login"),
    [
        ({}, False, Login()),
        ({"secured": True}, True, Login(trust=f"{FILES}-trust.pem", identity=f"{FILES}.pem")),
        ({**EXTERNAL, "protocol": "SASL_PLAINTEXT"}, False, Login("PLAIN", EXTERNAL["user"])),
        (
            {**EXTERNAL, "ca_file": "ca", "certificate_file": "own"},
            True,
            Login("PLAIN", EXTERNAL["user"], "", f"{FILES}-ca.crt", f"{FILES}-client.key"),
        ),
    ],
)
def test_every_kind_of_login(cluster, has_tls, login):
    settings = read(cluster)
    assert ([server.security.has_tls for server in settings.bootstrap], settings.login) == ([has_tls] * 2, login)
    names = {"__kafka_exporter_cluster": {**CLUSTER, **cluster}, "__kafka_exporter_program": PROGRAM}
    unit = render("kafka_exporter", "kafka_exporter.service.j2", kafka_exporter_implementation="builtin", **names)
    assert (f"\nEnvironmentFile={FILES}.env\n" in unit) == bool(login.user)


def test_without_a_file_of_certificates_it_still_checks_the_brokers():
    assert read(EXTERNAL).login.make_context().check_hostname


@pytest.mark.parametrize(("text", "seconds"), [("15s", 15), ("1m30s", 90), ("1.5s", 1.5), ("2500ms", 2.5)])
def test_the_interval_and_the_filters(text, seconds):
    settings = read({}, kafka_exporter_poll_interval=text, kafka_exporter_group_exclude=r'^a\."')
    assert (settings.interval, settings.filters.covers('a."'), settings.filters.covers('ab"')) == (seconds, False, True)


def test_it_installs_the_library_that_it_imports():
    assert LIBRARY.endswith(f"/{PROGRAM['component']}-{PROGRAM['version']}")
