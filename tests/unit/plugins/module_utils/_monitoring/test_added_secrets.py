"""Which values of an added job are hidden, and that the YAML with its marks says what the inventory does."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._files.marked_yaml import hide_marked
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.additions import Additions, render_additions
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.config_secrets import list_secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.web_addresses import (
    list_web_options,
    resolve_root_url,
)

SECRET = "Zq8vN2xLr7TkZq8vN2"


@pytest.mark.parametrize(
    "job",
    [
        {"basic_auth": {"username": "a", "password": f'a: "b" #\n{SECRET}🚀'}},
        {"basic_auth": {"pasword": SECRET}},
        {"authorization": {"credentials": SECRET}},
        {"bearer_token": SECRET},
        {"oauth2": {"client_secret": SECRET, "endpoint_params": {"a": SECRET}}},
        {"headers": {"X-Api: Id": SECRET, "type": SECRET, "url": SECRET[:12]}},
        {"http_headers": {"X-Id": {"values": [SECRET], "secrets": [SECRET]}}},
        {"proxy_connect_header": {"Proxy-Authorization": [SECRET]}},
        {"params": {"id": [SECRET]}},
        {"url": f"https://a:{SECRET}@b/push"},
        {"url": f"https://b/push?id={SECRET}"},
        {"url": f"https://b/{SECRET}/push"},
        {"proxy_url": f"http://a:{SECRET}@proxy"},
        {"tls_config": {"key": SECRET}},
        {"sigv4": {"access_key": SECRET, "secret_key": SECRET}},
        {"consul_sd_configs": [{"token": SECRET}]},
        {"static_configs": [{"targets": ["a:1", f"a:{SECRET}@b:1"], "labels": {"__param_id": SECRET}}]},
        {"relabel_configs": [{"target_label": "__param_id", "replacement": SECRET}]},
    ],
)
def test_a_secret_is_written_and_hidden(job: dict[str, Any]) -> None:
    made = render_additions(Additions(jobs=[job]))
    assert (yaml.safe_load(made["jobs"]), made["private"]) == ([job], True)
    assert SECRET[:8] not in hide_marked(made["jobs"])
    assert any(SECRET in secret for secret in list_secrets([job]))


def test_a_job_without_secrets_is_shown_whole() -> None:
    job = {
        "job_name": "on",
        "honor_labels": True,
        "sample_limit": 5,
        "params": {"module": ["http_2xx"]},
        "basic_auth": {"username": "a", "password_file": "secrets/a"},
        "tls_config": {"ca_file": "/etc/monitoring_tls/trust.pem"},
        "static_configs": [{"targets": ["https://shop-1234567890123456.example.test/"], "labels": {"no": "1"}}, {}],
        "relabel_configs": [{"target_label": "__param_target", "replacement": "${1}"}],
    }
    made = render_additions(Additions(jobs=[job]))
    assert (yaml.safe_load(hide_marked(made["jobs"])), made["private"]) == ([job], False)
    assert made["needs"] == ["/etc/prometheus/secrets/a"]


@pytest.mark.parametrize(
    ("url", "arguments", "expected"),
    [
        ("", [], []),
        ("https://ops/", [], ["--web.external-url=https://ops/"]),
        ("https://ops/a", ["--web.route-prefix", "/"], ["--web.external-url=https://ops/a"]),
        ("", ["--web.external-url", "https://ops/a"], ["--web.route-prefix=/"]),
    ],
)
def test_the_route_prefix_is_set_once_and_only_for_a_path(url: str, arguments: list[str], expected: list[str]) -> None:
    assert list_web_options(url, arguments) == expected


@pytest.mark.parametrize(
    ("root_url", "expected"),
    [
        ("", "http://[fd00::1]:3000"),
        ("https://ops/grafana/", "https://ops/grafana"),
        ("/grafana/", "http://[fd00::1]:3000/grafana"),
        ("%(protocol)s://%(domain)s:%(http_port)s/grafana/", "http://[fd00::1]:3000/grafana"),
        ("https://%(unknown)s/", "http://[fd00::1]:3000"),
    ],
)
def test_the_address_of_grafana(root_url: str, expected: str) -> None:
    assert resolve_root_url(root_url, Endpoint("fd00::1", 3000), {}) == expected
