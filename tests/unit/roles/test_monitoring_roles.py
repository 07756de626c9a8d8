"""The monitoring roles: what their templates make."""

from __future__ import annotations

import configparser
import json
import re
import shlex
import urllib.parse
from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml
from ansible.plugins.filter.core import to_bool

from ansible_collections.kraftops.kafka.plugins.filter.endpoint import endpoint
from ansible_collections.kraftops.kafka.plugins.filter.internal.components import written_as
from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import advertised_address, web_options
from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import host_system
from ansible_collections.kraftops.kafka.plugins.module_utils._base.monitoring_tls import HOST_FILE, TRUST_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.rule_settings import scale_pace

ROOT = Path(__file__).resolve().parents[3]
ROLES = ROOT / "roles"
SERVERS = ["b1:9092", "b2:9092"]
PLAIN = {"monitoring_tls": None, "alertmanager_tls": False, "lag_exporter_local": False}
FILES = {"certificate": "/tls/host.pem", "trust": "/tls/trust.pem", "web": "/tls/web.yml", "group": "monitors"}
SECURED = {"monitoring_tls": FILES, "alertmanager_tls": True}
CLUSTER = {
    "name": "orders",
    "version": "4.3.1",
    "secured": False,
    "bootstrap_servers": SERVERS,
    "kafka_exporter_port": 9308,
}


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text(encoding="utf-8"))


def combine(base: dict[str, Any], other: dict[str, Any], recursive: bool = False) -> dict[str, Any]:
    """Do what Ansible's filter does, one level deep."""
    merged = dict(base)
    for key, value in other.items():
        merged[key] = {**base.get(key, {}), **value} if recursive else value
    return merged


def url_part(url: str, part: str) -> str:
    """Do what Ansible's filter urlsplit does."""
    return str(getattr(urllib.parse.urlsplit(url), part))


def render(role: str, template: str, **variables: Any) -> str:
    """Render a template of a role with its defaults."""
    folder = ROLES / role / "templates"
    engine = jinja2.Environment(
        trim_blocks=True,
        undefined=jinja2.StrictUndefined,
        autoescape=False,  # noqa: S701
        loader=jinja2.FileSystemLoader(folder),
        keep_trailing_newline=True,
    )
    engine.filters.update(
        comment=lambda text: f"# {text}", to_json=json.dumps, combine=combine, bool=to_bool, urlsplit=url_part
    )
    engine.filters["kraftops.kafka.endpoint"] = endpoint
    engine.filters["kraftops.kafka.web_options"] = web_options
    engine.filters["kraftops.kafka.written_as"] = written_as
    values = {**load(ROLES / role / "defaults" / "main.yml"), "ansible_managed": "test", **variables}
    values["__kafka_model"] = {**PLAIN, **values.get("__kafka_model", {})}
    values.setdefault("__kafka_exporter_address", values.get("kafka_exporter_bind_address"))
    values.setdefault("__mtail_external", {})
    values.setdefault("__prometheus_added", {"jobs": "", "remote_write": ""})
    return engine.get_template(template).render(values)


def arguments(**variables: Any) -> list[str]:
    """Return the command line of danielqsj's exporter as systemd would split it."""
    program = {"binary": "/opt/kafka_exporter"}
    names = {"__kafka_exporter_program": program, "__kafka_exporter_cluster": CLUSTER, **variables}
    text = render("kafka_exporter", "kafka_exporter.service.j2", **names)
    line = text.split("ExecStart=")[1].split("\nRestart=")[0].replace("\\\n", " ")
    return [word.replace("%%", "%").replace("$$", "$") for word in shlex.split(line)]


def test_danielqsj_logs_in_to_an_external_cluster_without_a_password_in_its_arguments() -> None:
    login = {
        "protocol": "SASL_SSL",
        "mechanism": "SCRAM-SHA-512",
        "user": "mon itor",
        "ca_file": "/ca",
        "certificate_file": "",
    }
    cluster = {"name": "bus", "bootstrap_servers": ["b1:9092"], "kafka_exporter_port": 9308, **login}
    assert arguments(__kafka_exporter_cluster=cluster)[2:8] == [
        "--tls.enabled",
        "--tls.ca-file=/etc/kafka_exporter/bus-ca.crt",
        "--sasl.enabled",
        "--sasl.mechanism=scram-sha512",
        "--sasl.username=mon itor",
        "--kafka.version=3.9.0",
    ]
    variables = {"item": {"brokers": ["b1"]}, "hostvars": {"b1": {"kafka_external_password": 'a$b "c\\'}}}
    assert render("kafka_exporter", "password.env.j2", **variables).endswith('\nSASL_USER_PASSWORD="a\\$b \\"c\\\\"\n')


def test_danielqsj_arguments() -> None:
    assert arguments() == [
        "/opt/kafka_exporter",
        "--kafka.server=b1:9092",
        "--kafka.server=b2:9092",
        "--kafka.version=4.3.1",
        "--web.listen-address=0.0.0.0:9308",
        "--topic.filter=.*",
        "--topic.exclude=^__",
        "--group.filter=.*",
        "--group.exclude=^(console-consumer-|console-share-consumer$|perf-consumer-)",
        "--offset.show-all",
    ]


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"kafka_exporter_show_all": False}, "--no-offset.show-all"),
        ({"kafka_exporter_show_all": "false"}, "--no-offset.show-all"),
        ({"kafka_exporter_arguments": ["--verbosity=1"]}, "--verbosity=1"),
        ({"kafka_exporter_topic_exclude": r'^a\.b"c$'}, r'--topic.exclude=^a\.b"c$'),
        ({"kafka_exporter_topic_exclude": ""}, "--topic.exclude=^$"),
        ({"kafka_exporter_group_exclude": ""}, "--group.exclude=^$"),
        ({"kafka_exporter_group_filter": "100%"}, "--group.filter=100%"),
        ({"kafka_exporter_bind_address": "127.0.0.1"}, "--web.listen-address=127.0.0.1:9308"),
        ({"kafka_exporter_bind_address": ""}, "--web.listen-address=:9308"),
        ({"kafka_exporter_bind_address": "::"}, "--web.listen-address=[::]:9308"),
    ],
)
def test_danielqsj_variables(variables: dict[str, Any], expected: str) -> None:
    assert expected in arguments(**variables)


def test_klag_exporter_gets_no_empty_exclusion() -> None:
    names = {"__kafka_exporter_klag_host": "[::]", "__kafka_exporter_cluster": CLUSTER}
    empty = {"kafka_exporter_topic_exclude": "", "kafka_exporter_group_exclude": ""}
    lines = render("kafka_exporter", "klag-exporter.toml.j2", **names, **empty).splitlines()
    assert [line for line in lines if "blacklist" in line] == ["topic_blacklist = []", "group_blacklist = []"]


def test_klag_exporter_unit_and_configuration() -> None:
    names = {"__kafka_exporter_program": {"binary": "/opt/klag"}, "__kafka_exporter_cluster": CLUSTER}
    unit = render("kafka_exporter", "kafka_exporter.service.j2", kafka_exporter_implementation="klag-exporter", **names)
    assert "ExecStart=/opt/klag --config /etc/kafka_exporter/orders.toml\n" in unit
    lines = render("kafka_exporter", "klag-exporter.toml.j2", __kafka_exporter_klag_host="[::]", **names).splitlines()
    for line in (
        'http_host = "[::]"',
        'granularity = "partition"',
        "http_port = 9308",
        'bootstrap_servers = "b1:9092,b2:9092"',
        'topic_blacklist = ["^__"]',
        'group_blacklist = ["^(console-consumer-|console-share-consumer$|perf-consumer-)"]',
    ):
        assert line in lines


def test_a_lag_exporter_of_a_secured_cluster_has_a_certificate() -> None:
    """Either of them, with its own key, and no password."""
    cluster = {**CLUSTER, "secured": True}
    names = {"__kafka_exporter_program": {"binary": "/opt/x"}, "__kafka_exporter_cluster": cluster}
    text = render("kafka_exporter", "klag-exporter.toml.j2", __kafka_exporter_klag_host="[::]", **names)
    unit = render("kafka_exporter", "kafka_exporter.service.j2", kafka_exporter_implementation="danielqsj", **names)
    assert '"security.protocol" = "SSL"\n' in text
    assert '"ssl.key.location" = "/etc/kafka_exporter/orders.pem"\n' in text
    assert " --tls.key-file=/etc/kafka_exporter/orders.pem " in unit
    assert "password" not in text + unit


def test_grafana_ini_dials_nobody() -> None:
    defaults = load(ROLES / "grafana" / "vars" / "main.yml")["__grafana_defaults"]
    settings = combine(defaults, {"users": {"default_theme": "light"}}, recursive=True)
    text = render("grafana", "grafana.ini.j2", __grafana_settings=settings)
    parser = configparser.ConfigParser(interpolation=None)
    parser.read_string(text)
    assert parser["analytics"]["reporting_enabled"] == "false"
    assert parser["analytics"]["check_for_updates"] == "false"
    assert parser["plugins"]["preinstall_disabled"] == "true"
    assert parser["plugins"]["public_key_retrieval_disabled"] == "true"
    assert parser["news"]["news_feed_enabled"] == "false"
    assert parser["snapshots"]["external_enabled"] == "false"
    assert parser["security"]["admin_password"] == "$__file{/etc/grafana/admin_password}"
    assert dict(parser["users"]) == {"allow_sign_up": "false", "default_theme": "light"}


def test_grafana_provisioning() -> None:
    urls = {
        "__grafana_prometheus_url": "http://127.0.0.1:9090",
        "__grafana_prometheus_tls": False,
        "__grafana_alertmanager_url": "http://[fd00::1]:9093",
    }
    source = yaml.safe_load(render("grafana", "datasource.yml.j2", **urls))
    entry, alertmanager = source["datasources"]
    assert (source["prune"], entry["uid"], entry["editable"]) == (True, "kraftops-prometheus", False)
    assert entry["jsonData"] == {"httpMethod": "POST", "timeInterval": "15s"}
    assert (alertmanager["type"], alertmanager["url"]) == ("alertmanager", "http://[fd00::1]:9093")
    # Grafana takes it for Mimir's otherwise, whose API is another one.
    assert alertmanager["jsonData"] == {"implementation": "prometheus", "handleGrafanaManagedAlerts": False}
    (provider,) = yaml.safe_load(render("grafana", "provider.yml.j2"))["providers"]
    assert (provider["folder"], provider["allowUiUpdates"], provider["options"]) == (
        "Kafka",
        False,
        {"path": "/etc/grafana/dashboards/kafka"},
    )


@pytest.mark.parametrize("kind", ["elasticsearch", "grafana-opensearch-datasource"])
def test_grafana_data_source_of_the_logs(kind: str) -> None:
    names = {"__grafana_logs_urls": ["https://search-1:9200", "https://search-2:9200"], "grafana_logs_datasource": kind}
    said = {"__grafana_logs_user": "reader", "__grafana_logs_password": 'a$b"c', "__grafana_logs_ca": "-----BEGIN\nx\n"}
    (entry,) = yaml.safe_load(render("grafana", "logs_datasource.yml.j2", **names, **said))["datasources"]
    assert (entry["uid"], entry["type"], entry["url"]) == ("kraftops-logs", kind, "https://search-1:9200")
    assert (entry["basicAuth"], entry["basicAuthUser"]) == (True, "reader")
    assert entry["secureJsonData"] == {"basicAuthPassword": 'a$$b"c', "tlsCACert": "-----BEGIN\nx\n"}
    assert entry["jsonData"]["tlsAuthWithCACert"] is True
    assert entry["jsonData"]["index" if kind == "elasticsearch" else "database"] == "logs-kafka.*"
    assert ("version" in entry["jsonData"]) == (kind != "elasticsearch")
    nobody = {"__grafana_logs_user": "", "__grafana_logs_password": "", "__grafana_logs_ca": ""}
    (entry,) = yaml.safe_load(render("grafana", "logs_datasource.yml.j2", **names, **nobody))["datasources"]
    assert not {"basicAuth", "basicAuthUser"} & set(entry)
    assert "tlsAuthWithCACert" not in entry["jsonData"]
    assert set(entry["secureJsonData"].values()) == {""}


@pytest.mark.parametrize(
    ("name", "version", "has_limit", "hides"),
    [("ubuntu", "22.04", False, False), ("debian", "12", True, False), ("debian", "13", True, True)],
)
def test_mtail_gets_only_what_its_version_knows(name: str, version: str, has_limit: bool, hides: bool) -> None:
    names = {"__mtail_node": {"app_log_dir": "/l"}, "__mtail_programs": "/m", "__mtail_logs": "", "__mtail_hidden": []}
    system = host_system({"os": {"id": name, "version": version}, "machine": "x86_64"})
    program, unit = (
        render("mtail", f"kafka_{file}.j2", __mtail_system=system, **names) for file in ("log.mtail", "mtail.service")
    )
    assert (" limit " in program, "--http_debugging_endpoint=false" in unit) == (has_limit, hides)


@pytest.mark.parametrize(
    ("interval", "implementation", "expected"),
    [
        ("15s", "danielqsj", "45s"),
        ("30s", "danielqsj", "60s"),
        ("2m", "danielqsj", "2m"),
        ("15s", "klag-exporter", None),
    ],
)
def test_an_exporter_that_reads_while_it_is_scraped_gets_more_time(
    interval: str, implementation: str, expected: Any
) -> None:
    pace = scale_pace({"scrape_interval": interval, "scrape_timeout": "10s"}, 1, Findings())
    names = {"__prometheus_jobs": {"kafka_exporter": []}, "__prometheus_rules": pace, "__prometheus_prefix": ""}
    text = render("prometheus", "scrape.yml.j2", kafka_exporter_implementation=implementation, **names)
    [job] = yaml.safe_load(text)["scrape_configs"]
    assert (job.get("scrape_interval"), job.get("scrape_timeout")) == (expected, expected)


def prometheus_files(**variables: Any) -> dict[str, str]:
    """Return the scrape part of the configuration, for a Prometheus of ours or one that is there already."""
    pace = {"scrape_interval": "15s", "scrape_timeout": "10s", "evaluation_interval": "15s"}
    names = {
        "__prometheus_jobs": {"kafka": [{"labels": {}}], "alertmanager": [{"labels": variables.pop("labels", {})}]},
        "__prometheus_rules": pace,
        "__prometheus_tls_config": {"ca_file": "/tls/trust.pem"},
        "__kafka_model": {"alertmanagers": variables.pop("alertmanagers", []), **variables.pop("model", {})},
    }
    prefix = "" if to_bool(variables.get("prometheus_install", True)) else "kraftops-"
    return {
        name: render("prometheus", name, __prometheus_prefix=prefix, **names, **variables)
        for name in ("prometheus.yml.j2", "scrape.yml.j2")
    }


@pytest.mark.parametrize("install", [False, "false", "no"])
def test_prometheus_that_is_there_already(install: Any) -> None:
    """Its configuration is not ours: one file for scrape_config_files, whose targets lie beside it under names of ours."""
    variables = {"prometheus_install": install, "prometheus_targets_dir": "/srv/targets"}
    scrape = yaml.safe_load(prometheus_files(**variables)["scrape.yml.j2"])
    assert list(scrape) == ["scrape_configs"]
    files = [one["file_sd_configs"][0]["files"] for one in scrape["scrape_configs"]]
    assert files == [["/srv/targets/kraftops-kafka.json"], ["/srv/targets/kraftops-alertmanager.json"]]


@pytest.mark.parametrize(
    ("urls", "expected"),
    [
        ([], []),
        (
            ["http://monitor-1:9093", "https://alerts.example.com/team"],
            [("http", "/", "monitor-1:9093"), ("https", "/team", "alerts.example.com")],
        ),
        (["http://[fd00::1]:9093"], [("http", "/", "[fd00::1]:9093")]),
    ],
)
def test_where_alerts_go(urls: list[str], expected: list[tuple[str, str, str]]) -> None:
    config = yaml.safe_load(prometheus_files(alertmanagers=urls)["prometheus.yml.j2"])
    found = config["alerting"]["alertmanagers"]
    assert [(one["scheme"], one["path_prefix"], one["static_configs"][0]["targets"][0]) for one in found] == expected
    assert config["scrape_configs"][0]["file_sd_configs"] == [{"files": ["/etc/prometheus/targets/kafka.json"]}]


@pytest.mark.parametrize(
    ("peers", "expected"),
    [
        ([], ["--cluster.listen-address="]),
        (
            [
                {"address": "monitor-2", "alertmanager_cluster_port": 9094},
                {"address": "fd00::3", "alertmanager_cluster_port": 9095},
            ],
            ["--cluster.listen-address=0.0.0.0:9094", "--cluster.peer=monitor-2:9094", "--cluster.peer=[fd00::3]:9095"],
        ),
    ],
)
def test_alertmanagers_talk_to_each_other(peers: list[dict[str, Any]], expected: list[str]) -> None:
    assert cluster_options("monitor-1", peers) == expected


@pytest.mark.parametrize(
    ("address", "resolved", "said"),
    [
        ("fd00::2", [], "[fd00::2]:9094"),
        ("203.0.113.2", [], "203.0.113.2:9094"),
        ("monitor-1", ["fd00::2", "127.0.1.1", "fe80::1%eth0", "203.0.113.2"], "203.0.113.2:9094"),
    ],
)
def test_an_alertmanager_says_its_address_to_the_others(address: str, resolved: list[str], said: str) -> None:
    """It accepts no name, and finds out by itself only which private IPv4 address it has."""
    found = cluster_options(address, [{"address": "fd00::3", "alertmanager_cluster_port": 9094}], resolved)
    assert found[1] == f"--cluster.advertise-address={said}"


def cluster_options(address: str, peers: list[dict[str, Any]], resolved: Any = ("127.0.1.1",)) -> list[str]:
    advertised = advertised_address(address, "0.0.0.0", {address: {"addresses": resolved}})
    names = {"__alertmanager_home": "/opt/a", "__alertmanager_advertised": advertised}
    unit = render("alertmanager", "alertmanager.service.j2", __alertmanager_peers=peers, **names)
    assert ("AF_NETLINK" in unit) == bool(peers)
    line = unit.split("ExecStart=")[1].split("\nExecReload=")[0].replace("\\\n", " ")
    return [word for word in shlex.split(line) if word.startswith("--cluster")]


# --- TLS between monitoring programs ---


@pytest.mark.parametrize(
    ("role", "names"),
    [
        ("node_exporter", {"__node_exporter_binary": "/n"}),
        ("prometheus", {"__prometheus_home": "/p"}),
        ("alertmanager", {"__alertmanager_home": "/a", "__alertmanager_peers": []}),
    ],
)
def test_a_program_serves_tls(role: str, names: dict[str, Any]) -> None:
    """Only its unit differs, in the group that may read the key and in one argument."""
    plain, secured = (render(role, f"{role}.service.j2", __kafka_model=model, **names) for model in (PLAIN, SECURED))
    added = [line.strip() for line in secured.splitlines() if line not in plain.splitlines()]
    assert added == ["SupplementaryGroups=monitors", "--web.config.file=/tls/web.yml \\"]
    assert [line for line in plain.splitlines() if line not in secured.splitlines()] == []


def test_only_clients_with_a_certificate_are_accepted() -> None:
    served = yaml.safe_load(render("monitoring", "web.yml.j2", __kafka_model=SECURED))["tls_server_config"]
    assert (served["client_auth_type"], served["client_ca_file"]) == ("RequireAndVerifyClientCert", "/tls/trust.pem")
    assert (served["cert_file"], served["key_file"], served["min_version"]) == (*["/tls/host.pem"] * 2, "TLS12")


def test_prometheus_uses_its_certificate_where_targets_have_tls() -> None:
    """An existing Alertmanager may have a certificate of another authority."""
    url, label = "https://monitor-1:9093", {"__scheme__": "https"}
    config = yaml.safe_load(prometheus_files(alertmanagers=[url], labels=label, model=SECURED)["prometheus.yml.j2"])
    assert ["tls_config" in job for job in config["scrape_configs"]] == [False, True]
    assert config["alerting"]["alertmanagers"][0]["tls_config"] == {"ca_file": "/tls/trust.pem"}
    # Until they have restarted, some targets have TLS although the inventory no longer asks for it.
    config = yaml.safe_load(prometheus_files(labels=label)["prometheus.yml.j2"])
    assert ["tls_config" in job for job in config["scrape_configs"]] == [False, True]
    files = load(ROLES / "prometheus" / "vars" / "main.yml")["__prometheus_tls_config"]
    assert files == {"ca_file": TRUST_FILE, "cert_file": HOST_FILE, "key_file": HOST_FILE}
    existing = {**SECURED, "alertmanager_tls": False}
    config = yaml.safe_load(prometheus_files(alertmanagers=[url], model=existing)["prometheus.yml.j2"])
    assert "tls_config" not in config["alerting"]["alertmanagers"][0]


def test_grafana_asks_prometheus_with_its_certificate() -> None:
    """Its URL has the loopback address, but the certificate has the host's name."""
    names = {
        "__grafana_prometheus_url": "https://127.0.0.1:9090",
        "__grafana_prometheus_tls": True,
        "__grafana_alertmanager_url": "https://monitor-1:9093",
        "__grafana_node": {"address": "monitor-1"},
        "__grafana_tls_texts": {"tlsCACert": "$__file{/tls/trust.pem}"},
    }
    sources = yaml.safe_load(render("grafana", "datasource.yml.j2", __kafka_model=SECURED, **names))["datasources"]
    assert [(source["jsonData"]["tlsAuth"], source["jsonData"]["tlsAuthWithCACert"]) for source in sources] == [
        (True, True)
    ] * 2
    assert [source["secureJsonData"] for source in sources] == [names["__grafana_tls_texts"]] * 2
    assert sources[0]["jsonData"]["serverName"] == "monitor-1"


# --- Values that mean something in the format that they are written into ---

HOSTILE = "a#b;c 100% $x \"y\" 'z' \\"


def test_a_password_that_the_ini_format_would_cut() -> None:
    """The fixture of tests/lab/formats.py shows that Grafana reads it so."""
    settings = {"smtp": {"enabled": True, "port": 25, "user": "", "password": "a#b;c", "from_address": "k@x"}}
    text = render("grafana", "grafana.ini.j2", __grafana_settings=settings)
    assert text.splitlines()[1:6] == [
        "[smtp]",
        "enabled = true",
        "from_address = k@x",
        'password = """a#b;c"""',
        "port = 25",
    ]


UNITS: list[tuple[str, str, dict[str, Any], str]] = [
    ("prometheus", "prometheus.service.j2", {"__prometheus_home": "/p"}, "prometheus_arguments"),
    (
        "alertmanager",
        "alertmanager.service.j2",
        {"__alertmanager_home": "/a", "__alertmanager_peers": []},
        "alertmanager_arguments",
    ),
    ("node_exporter", "node_exporter.service.j2", {"__node_exporter_binary": "/n"}, "node_exporter_arguments"),
    (
        "mtail",
        "kafka_mtail.service.j2",
        {
            "__mtail_node": {"app_log_dir": "/l"},
            "__mtail_programs": "/m",
            "__mtail_logs": "/l/a.log",
            "__mtail_hidden": ["/x"],
            "__mtail_system": host_system({}),
        },
        "mtail_arguments",
    ),
    (
        "kafka_exporter",
        "kafka_exporter.service.j2",
        {"__kafka_exporter_program": {"binary": "/k"}, "__kafka_exporter_cluster": CLUSTER},
        "kafka_exporter_arguments",
    ),
    (
        "kafka_exporter",
        "kafka_exporter.service.j2",
        {
            "__kafka_exporter_program": {"binary": "/k"},
            "__kafka_exporter_cluster": CLUSTER,
            "kafka_exporter_implementation": "klag-exporter",
        },
        "kafka_exporter_arguments",
    ),
]


@pytest.mark.parametrize(("role", "template", "names", "variable"), UNITS)
def test_an_argument_reaches_the_program_as_it_was_said(
    role: str, template: str, names: dict[str, Any], variable: str
) -> None:
    text = render(role, template, **names, **{variable: [f"--said={HOSTILE}", "--plain=x"]})
    written = f"--said={HOSTILE}".replace("\\", "\\\\").replace('"', '\\"').replace("%", "%%").replace("$", "$$")
    assert f' "{written}"' in text
    assert " --plain=x" in text


@pytest.mark.parametrize(
    ("role", "template", "names", "variable"),
    [
        ("prometheus", "prometheus.service.j2", {"__prometheus_home": "/p"}, "prometheus_data_dir"),
        (
            "alertmanager",
            "alertmanager.service.j2",
            {"__alertmanager_home": "/a", "__alertmanager_peers": []},
            "alertmanager_data_dir",
        ),
        ("grafana", "grafana.service.j2", {"__grafana_home": "/g"}, "grafana_data_dir"),
    ],
)
def test_a_folder_with_a_blank_is_one_folder(role: str, template: str, names: dict[str, Any], variable: str) -> None:
    text = render(role, template, **names, **{variable: "/srv/100% full"})
    for setting in ("RequiresMountsFor", "ReadWritePaths"):
        assert f'\n{setting}="/srv/100%% full"\n' in text


def test_an_address_with_a_per_cent_sign_in_the_name_of_a_unit() -> None:
    names = {"__log_shipper_home": "/o", "__log_shipper_textfile_dir": "/t", "__log_shipper_urls": ["https://s/a%2Fb"]}
    text = render("log_shipper", "log_shipper.service.j2", __log_shipper_system=host_system({}), **names)
    assert "Kafka's logs to https://s/a%%2Fb\n" in text


def test_external_labels_and_folders_of_prometheus() -> None:
    """Prometheus 3 replaces $x in external labels; promtool of the claim `monitoring` reads the rest."""
    labels = {"site": "a: b # c", "price": "5$", "quoted": 'say "x"', "number": 7}
    names = {
        "__prometheus_rules": {"scrape_interval": "15s", "scrape_timeout": "10s"},
        "__prometheus_jobs": {"kafka": []},
        "__prometheus_prefix": "",
        "__kafka_model": {"alertmanagers": ["http://am:9093/a: b"]},
        "prometheus_rules_dir": '/srv/a "b"',
        "prometheus_targets_dir": "/srv/c: d",
    }
    for given in (labels, {}):
        found = yaml.safe_load(render("prometheus", "prometheus.yml.j2", prometheus_external_labels=given, **names))
        wanted = {name: str(value).replace("$", "$$") for name, value in given.items()}
        assert found["global"]["external_labels"] == wanted
    assert found["rule_files"] == ['/srv/a "b"/*.yml']
    assert found["alerting"]["alertmanagers"][0]["path_prefix"] == "/a: b"
    assert found["scrape_configs"][0]["file_sd_configs"][0]["files"] == ["/srv/c: d/kafka.json"]


def test_provisioning_with_dollars() -> None:
    """Grafana replaces $x in what it is provisioned with."""
    urls = {
        "__grafana_prometheus_url": "http://p/$a",
        "__grafana_prometheus_tls": False,
        "__grafana_alertmanager_url": "",
    }
    (entry,) = yaml.safe_load(render("grafana", "datasource.yml.j2", **urls))["datasources"]
    assert entry["url"] == "http://p/$$a"
    provider = yaml.safe_load(render("grafana", "provider.yml.j2", grafana_dashboards_dir="/d: $x"))["providers"][0]
    assert provider["options"] == {"path": "/d: $$x"}


RAW = re.compile(r"^(?!#|\{%).*\{\{ *((?!__)\w+_(?:arguments|url|urls|dir|bind_address|options))\b[^|}]*\}\}")


def test_no_template_writes_a_value_without_the_rules_of_its_format() -> None:
    """A variable that may hold anything is written through a filter that knows the format."""
    found = [
        f"{path.parent.parent.name}/{path.name}: {line}"
        for path in sorted(ROLES.glob("*/templates/*.j2"))
        for line in path.read_text(encoding="utf-8").splitlines()
        if RAW.match(line)
    ]
    assert found == []


@pytest.mark.parametrize(
    ("name", "version", "selinux", "program"),
    [
        ("debian", "13", True, "/usr/bin/stunnel4"),
        ("rhel", "9", False, "/usr/bin/stunnel"),
        ("rhel", "9", True, "/usr/bin/env /usr/bin/stunnel"),
    ],
)
def test_the_proxy_starts_as_its_system_needs_it(name: str, version: str, selinux: bool, program: str) -> None:
    system = host_system(
        {"os": {"id": name, "version": version}, "machine": "x86_64", "hardening": {"selinux": selinux}}
    )
    names = {"__kafka_model": SECURED, "__monitoring_system": system, "__monitoring_proxy_config": "/c"}
    assert f"\nExecStart={program} /c\n" in render("monitoring", "kafka_jmx_proxy.service.j2", **names)
