"""The metrics of a secured node say what its process uses, not only what its files have."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import NODE_FILE, TRUST_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._files.textfile import render_metrics
from ansible_collections.kraftops.kafka.plugins.module_utils._host.certificate import Certificate
from ansible_collections.kraftops.kafka.plugins.module_utils._host.security_probe import Security, security_metrics

OLD, NEW = (Certificate("CN=kafka-node", frozenset(), 0, ends, serial=str(ends)) for ends in (100, 500))


def list_series(found: Security) -> list[str]:
    return [line for line in render_metrics(security_metrics(found)).splitlines() if line.startswith("kafka_")]


def test_a_renewed_file_does_not_hide_the_certificate_in_use() -> None:
    found = Security({NODE_FILE: 500, TRUST_FILE: 900}, 100, NEW, {"CLIENT_TLS": NEW, "INTERNAL": OLD})
    assert list_series(found) == [
        f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{NODE_FILE}"}} 100',
        f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{TRUST_FILE}"}} 900',
        'kafka_tls_listener_expiry_timestamp_seconds{listener="CLIENT_TLS"} 500',
        'kafka_tls_listener_expiry_timestamp_seconds{listener="INTERNAL"} 100',
        'kafka_tls_listener_outdated{listener="CLIENT_TLS"} 0',
        'kafka_tls_listener_outdated{listener="INTERNAL"} 1',
    ]


def test_a_stopped_node_has_only_its_files() -> None:
    assert list_series(Security({NODE_FILE: 500})) == [
        f'kafka_tls_certificate_expiry_timestamp_seconds{{path="{NODE_FILE}"}} 500'
    ]


def test_a_node_without_tls_has_none() -> None:
    assert list_series(Security()) == []
