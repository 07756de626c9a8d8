"""Brokers: the panels for logins and certificates."""

from __future__ import annotations

from tools.dashboards.broker_requests import BROKER, each
from tools.dashboards.panels import CLUSTER, RATE, Query, at_width, graph

SECURITY = at_width(
    6,
    graph(
        "Failed logins per minute",
        "Connections rejected because of an invalid password or certificate. Normal: 0. The broker's log names the "
        "address.",
        Query(
            f"sum by (instance, listener) "
            f"(rate(kafka_server_socketservermetrics_failed_authentication_total{{{BROKER}}}[{RATE}])) * 60",
            "{{instance}} · {{listener}}",
        ),
        unit="cpm",
    ),
    graph(
        "Expired connections",
        "Sessions that were not renewed in time (connections.max.reauth.ms), since the broker started. Normal: 0.",
        each(f"kafka_network_socketserver_expiredconnectionskilledcount{{{BROKER}}}"),
        unit="none",
    ),
    graph(
        "Failed login renewals per minute",
        "Connected clients log in again every hour. Normal: 0. Failures mean that a password was changed or a user was "
        "deleted.",
        each(
            f"rate(kafka_server_socketservermetrics_failed_reauthentication_total{{{BROKER}}}[{RATE}]) * 60",
            function="sum",
        ),
        unit="cpm",
    ),
    graph(
        "Failed logins to controllers",
        "Failures per minute, for all nodes. Normal: 0. Otherwise, the node and a controller reject each other's "
        "certificates.",
        each(f"rate(kafka_server_raftchannelmetrics_failed_authentication_total{{{CLUSTER}}}[{RATE}]) * 60"),
        unit="cpm",
    ),
    graph(
        "Certificates: time left",
        "Time until the first certificate or authority that a node uses expires. Normal: above 30 days. The site "
        "playbook renews them.",
        each(f"kafka_tls_certificate_expiry_timestamp_seconds{{{CLUSTER}}} - time()", function="min"),
        unit="s",
    ),
    graph(
        "Served certificates: time left",
        "Time until the certificate that each listener serves expires. Normal: above 30 days. The certificates "
        "playbook renews them without a restart.",
        each(f"kafka_tls_listener_expiry_timestamp_seconds{{{CLUSTER}}} - time()", "listener", "min"),
        unit="s",
    ),
    graph(
        "Outdated listeners",
        "Listeners that serve a different certificate from the one on disk. Normal: 0. Otherwise, run the certificates "
        "playbook.",
        each(f"kafka_tls_listener_outdated{{{CLUSTER}}}", function="sum"),
        unit="none",
    ),
    graph(
        "Connections without TLS",
        "Clients that have not moved to TLS yet, between steps 2 and 3 of the security playbook. Normal: falls to 0 "
        "before step 3.",
        each(f"kafka_plaintext_connections{{{BROKER}}}", function="sum"),
        unit="none",
    ),
)
