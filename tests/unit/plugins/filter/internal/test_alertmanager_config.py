"""The configuration of Alertmanager: who is told what, what hides what, and no secret in it."""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import (
    FilterModule,
    alertmanager_config,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._files.marked_yaml import hide_marked
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.silences import NEVER
from tests.unit.plugins.staged import staged

ROOT = Path(__file__).resolve().parents[5]
DEFAULTS = yaml.safe_load((ROOT / "roles/alertmanager/defaults/main.yml").read_text(encoding="utf-8"))
INHIBITIONS = yaml.safe_load((ROOT / "templates/alertmanager/inhibitions.yml").read_text(encoding="utf-8"))
SECRET = "s3cr3t"
HOOK = {"webhook_configs": [{"url": f"http://hook/{SECRET}"}]}
SEE = "See the role's documentation for the options of a receiver."


def routes(*receivers: dict[str, Any]) -> list[tuple[str, list[str]]]:
    """Return receiver and matchers of every route after the Watchdog's."""
    config = alertmanager_config(list(receivers))["config"]
    return [(one["receiver"], one["matchers"]) for one in config["route"]["routes"][1:]]


def test_who_is_told_what() -> None:
    chat = {"name": "chat", "severities": ["info", "critical"], "matchers": ['cluster="orders"'], **HOOK}
    assert routes({"name": "team", **HOOK}, chat) == [
        ("team", ['severity="critical"']),
        ("chat", ['severity="critical"', 'cluster="orders"']),
        ("team", ['severity="warning"']),
        ("chat", ['severity="info"', 'cluster="orders"']),
    ]


def test_without_receivers_everything_can_be_looked_at() -> None:
    config = alertmanager_config([], timings=DEFAULTS["alertmanager_timings"])["config"]
    assert config["route"]["receiver"] == "nobody"
    assert config["route"]["group_by"] == ["cluster", "alertname"]
    assert config["receivers"] == [{"name": "nobody"}, {"name": "watchdog"}]
    assert config["route"]["routes"] == [
        {
            "matchers": ['alertname="Watchdog"'],
            "receiver": "watchdog",
            "group_wait": "0s",
            "group_interval": "1m",
            "repeat_interval": "5m",
        }
    ]


TOLD = [
    ({"severity": "critical", "cluster": "orders"}, "oncall,team"),
    ({"severity": "warning", "cluster": "orders"}, "team"),
    ({"severity": "warning", "cluster": "audit"}, "nobody"),
    ({"severity": "info", "cluster": "orders"}, "nobody"),
    ({"severity": "critical", "cluster": "orders", "alertname": "Watchdog"}, "watchdog"),
]


@pytest.mark.parametrize(("labels", "receivers"), TOLD)
def test_amtool_reads_the_routes_as_meant(tmp_path: Path, labels: dict[str, str], receivers: str) -> None:
    oncall = {"name": "oncall", "severities": ["critical"], **HOOK}
    team = {"name": "team", "matchers": ['cluster="orders"'], **HOOK}
    made = alertmanager_config([oncall, team], inhibitions=INHIBITIONS, secrets_dir=str(tmp_path))
    (tmp_path / "alertmanager.yml").write_text(yaml.safe_dump(made["config"]))
    command = [
        staged("alertmanager", "amtool"),
        "config",
        "routes",
        "test",
        f"--config.file={tmp_path}/alertmanager.yml",
    ]
    words = [f"{name}={value}" for name, value in labels.items()]
    assert subprocess.run([*command, *words], check=True, capture_output=True, text=True).stdout.strip() == receivers


def test_times_of_a_severity() -> None:
    config = alertmanager_config([{"name": "a", **HOOK}], timings={"warning": {"group_wait": "3s"}})["config"]
    assert [one.get("group_wait") for one in config["route"]["routes"]] == [None, None, "3s"]
    assert all(one["continue"] for one in config["route"]["routes"][1:])


SECRETS: list[tuple[dict[str, Any], dict[str, Any], list[str]]] = [
    (HOOK, {"webhook_configs": [{"url_file": "/d/a-webhook-0-url"}]}, ["/d/a-webhook-0-url"]),
    (
        {
            "slack_configs": [
                {"api_url": f"https://x/{SECRET}", "channel": "#kafka"},
                {"api_url": f"https://y/{SECRET}"},
            ]
        },
        {
            "slack_configs": [
                {"api_url_file": "/d/a-slack-0-api_url", "channel": "#kafka"},
                {"api_url_file": "/d/a-slack-1-api_url"},
            ]
        },
        ["/d/a-slack-0-api_url", "/d/a-slack-1-api_url"],
    ),
    (
        {"webhook_configs": [{"url_file": "/x", "http_config": {"basic_auth": {"username": "u", "password": SECRET}}}]},
        {
            "webhook_configs": [
                {
                    "url_file": "/x",
                    "http_config": {
                        "basic_auth": {
                            "username": "u",
                            "password_file": "/d/a-webhook-0-http_config-basic_auth-password",
                        }
                    },
                }
            ]
        },
        ["/d/a-webhook-0-http_config-basic_auth-password"],
    ),
    (
        {"pagerduty_configs": [{"routing_key": SECRET}]},
        {"pagerduty_configs": [{"routing_key_file": "/d/a-pagerduty-0-routing_key"}]},
        ["/d/a-pagerduty-0-routing_key"],
    ),
]


@pytest.mark.parametrize(("given", "kept", "files"), SECRETS)
def test_secrets_have_files_of_their_own(given: dict[str, Any], kept: dict[str, Any], files: list[str]) -> None:
    found = alertmanager_config([{"name": "a", **given}], secrets_dir="/d")
    assert found["problems"] == []
    assert found["config"]["receivers"][2] == {"name": "a", **kept}
    assert [one["path"] for one in found["secrets"]] == files
    assert all(SECRET in one["content"] for one in found["secrets"])
    assert SECRET not in json.dumps(found["config"])


def test_secrets_of_mail_and_watchdog() -> None:
    smtp = {"smarthost": "mail:25", "from": "k@x", "auth_username": "k", "auth_password": SECRET}
    found = alertmanager_config(
        [{"name": "m", "email_configs": [{"to": "a@x"}]}], smtp=smtp, watchdog=HOOK, secrets_dir="/d"
    )
    assert found["config"]["global"] == {
        "smtp_smarthost": "mail:25",
        "smtp_from": "k@x",
        "smtp_auth_username": "k",
        "smtp_auth_password_file": "/d/global-smtp_auth_password",
    }
    assert found["config"]["receivers"][1] == {
        "name": "watchdog",
        "webhook_configs": [{"url_file": "/d/watchdog-webhook-0-url"}],
    }
    assert SECRET not in json.dumps(found["config"])


URL, HIDDEN_URL = "https://example.com/api/", f"https://example.com/{SECRET}"
OAUTH = {"client_id": "a", "token_url": URL}
# Every integration, with each key that holds a secret or has the name of one.
FULL = {
    "discord": {"webhook_url": HIDDEN_URL},
    "email": {"to": "a@example.com", "auth_password": SECRET, "auth_secret": SECRET},
    "incidentio": {"url": HIDDEN_URL, "alert_source_token": SECRET},
    "jira": {"api_url": URL, "project": "A", "issue_type": "Bug"},
    "mattermost": {"webhook_url": HIDDEN_URL},
    "msteams": {"webhook_url": HIDDEN_URL},
    "msteamsv2": {"webhook_url": HIDDEN_URL},
    "opsgenie": {"api_url": URL, "api_key": SECRET},
    "pagerduty": {"url": URL, "routing_key": SECRET},
    "pushover": {"url": URL, "user_key": SECRET, "token": SECRET},
    "rocketchat": {"api_url": URL, "token": SECRET, "token_id": SECRET},
    "slack": {"api_url": HIDDEN_URL, "actions": [{"type": "button", "text": "Runbook", "url": URL}]},
    "sns": {"api_url": URL, "topic_arn": "a", "sigv4": {"region": "a", "access_key": "a", "secret_key": SECRET}},
    "telegram": {"api_url": URL, "bot_token": SECRET, "chat_id": 5},
    "victorops": {"api_url": URL, "api_key": SECRET, "routing_key": "kafka"},
    "webex": {"api_url": URL, "room_id": "a", "http_config": {"authorization": {"credentials": SECRET}}},
    "webhook": {"url": HIDDEN_URL},
    "wechat": {"api_url": URL, "api_secret": SECRET, "corp_id": "a"},
}
CLIENTS = [
    {"bearer_token": SECRET},
    {"tls_config": {"cert": "a", "key": SECRET}},
    {"oauth2": {**OAUTH, "client_secret": SECRET}},
    {
        "oauth2": {
            **OAUTH,
            "grant_type": "urn:ietf:params:oauth:grant-type:jwt-bearer",
            "client_certificate_key": SECRET,
        }
    },
    {"http_headers": {"X-Key": {"secrets": [SECRET]}}},
    {"proxy_url": f"http://user:{SECRET}@proxy:3128"},
    {"proxy_url": "http://proxy:3128", "proxy_connect_header": {"X-Login": [SECRET]}},
]


@pytest.mark.parametrize(
    ("kind", "item"), [*FULL.items(), *(("webhook", {"url": URL, "http_config": client}) for client in CLIENTS)]
)
def test_alertmanager_accepts_each_integration_and_no_secret_is_shown(tmp_path, kind, item):
    """The files of the secrets do not exist here, because the role validates the configuration before it writes anything."""
    smtp = {"smarthost": "mail:25", "from": "k@example.com"}
    made = alertmanager_config([{"name": "a", f"{kind}_configs": [item]}], smtp=smtp, secrets_dir=str(tmp_path))
    assert made["problems"] == []
    (tmp_path / "alertmanager.yml").write_text(made["text"])
    command = [staged("alertmanager", "amtool"), "check-config", str(tmp_path / "alertmanager.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout
    assert yaml.safe_load(made["text"]) == made["config"]
    assert SECRET not in hide_marked(made["text"])
    assert made["private"] or SECRET not in made["text"]


def test_the_users_own_keys_keep_their_names():
    details = {"url": URL, "token": "none"}
    made = alertmanager_config([{"name": "a", "pagerduty_configs": [{"routing_key": SECRET, "details": details}]}])
    assert made["config"]["receivers"][2]["pagerduty_configs"][0]["details"] == details


def test_a_configuration_without_secrets_is_not_private():
    assert not alertmanager_config([{"name": "a", **HOOK}], inhibitions=INHIBITIONS)["private"]


REFUSED: list[tuple[dict[str, Any], str]] = [
    ({"name": "a"}, "no *_configs, so it would notify no one"),
    ({"name": "a", "webhook": SECRET, **HOOK}, "unknown keys: webhook"),
    ({"name": "a", "webhook_configs": {"url": SECRET}}, "webhook_configs must be a list of mappings"),
    ({"name": "a", "severities": ["page"], **HOOK}, "severities must be a list of critical, warning, info"),
    ({"name": "a", "severities": [], **HOOK}, "severities must be a list of critical, warning, info"),
    ({"name": "a", "email_configs": [{"to": "x"}]}, "email needs alertmanager_smtp with smarthost and from"),
]


@pytest.mark.parametrize(("receiver", "why"), REFUSED)
def test_refused(receiver: dict[str, Any], why: str) -> None:
    found = alertmanager_config([receiver, {"name": "b", **HOOK}])
    assert found["lines"] == [f"alertmanager_receivers[a]: {why}. {SEE}"]
    assert SECRET not in json.dumps(found["lines"])
    assert [one["name"] for one in found["config"]["receivers"]] == ["nobody", "watchdog", "b"]


@pytest.mark.parametrize("receiver", [SECRET, {"url": SECRET}, {"name": "a/b", **HOOK}])
def test_no_name(receiver: Any) -> None:
    assert alertmanager_config([receiver])["lines"] == [
        "alertmanager_receivers[0]: must be a mapping with a valid name. Use a name of letters, digits, _, . and -."
    ]


@pytest.mark.parametrize("name", ["a", "nobody", "watchdog"])
def test_a_name_twice(name: str) -> None:
    found = alertmanager_config([{"name": "a", **HOOK}, {"name": name, **HOOK}])
    assert found["lines"] == [f"alertmanager_receivers[{name}]: the name is already in use. {SEE}"]


def test_a_watchdog_that_is_none() -> None:
    assert alertmanager_config([], watchdog={"url": SECRET})["lines"] == [
        "alertmanager_watchdog: unknown keys: url. Use keys that end with _configs."
    ]


def test_what_hides_what() -> None:
    rules = alertmanager_config([], inhibitions=INHIBITIONS)["config"]["inhibit_rules"]
    assert rules[0] == {
        "source_matchers": ['alertname="KafkaNodeDown"'],
        "target_matchers": [
            'alertname=~"KafkaNodeRestarted|KafkaBrokerNotRunning|KafkaJmxScrapeError|KafkaScrapeSlow|KafkaNodeExporterDown|KafkaLogCounterDown"'
        ],
        "equal": ["cluster", "instance"],
    }


def test_the_worst_is_never_hidden() -> None:
    """Whatever else is wrong: lost data, and what may lose it, is told."""
    hidden = {name for rule in INHIBITIONS for name in rule["hides"]}
    never = {
        "KafkaOfflinePartitions",
        "KafkaUnderMinIsrPartitions",
        "KafkaUncleanLeaderElection",
        "KafkaNoActiveController",
        "KafkaOfflineLogDir",
        "KafkaConsumerLostData",
        "KafkaNodeDown",
        "Watchdog",
    }
    assert hidden & never == set()
    assert all({"cluster"} <= set(rule["equal"]) for rule in INHIBITIONS)
    assert not [rule for rule in INHIBITIONS if rule["source"] in rule["hides"]]


def alert_names() -> set[str]:
    """Return the names of all alerts."""
    texts = [path.read_text(encoding="utf-8") for path in (ROOT / "templates/rules").glob("*.yml")]
    return {name for text in texts for name in re.findall(r"^ *- alert: (\w+)$", text, re.MULTILINE)}


def test_every_name_is_one_of_an_alert() -> None:
    """What hides, what is hidden, what a roll silences and what never may be: a misspelt name would do nothing."""
    roll = yaml.safe_load((ROOT / "roles/kafka_roll/defaults/main.yml").read_text(encoding="utf-8"))
    names = {name for rule in INHIBITIONS for name in [rule["source"], *rule["hides"]]}
    assert (names | NEVER | set(roll["kafka_roll_silenced_alerts"])) - alert_names() == set()


def test_a_warning_hides_nothing_critical() -> None:
    rules = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "templates/rules").glob("*.yml"))
    severity = dict(re.findall(r"- alert: (\w+)\n(?: .*\n)*? +severity: (\w+)", rules))
    order = ["info", "warning", "critical"]
    worse = [
        (rule["source"], name)
        for rule in INHIBITIONS
        for name in rule["hides"]
        if order.index(severity[name]) > order.index(severity[rule["source"]])
    ]
    assert worse == []


MAIL = {"smarthost": "mail:25", "from": "kafka@example.com"}
ITEMS = [
    ("webhook", {}),
    ("webhook", {"url": "chat"}),
    ("webhook", {"url": "http://chat"}),
    ("webhook", {"url_file": "/etc/hook"}),
    ("slack", {"channel": "#kafka"}),
    ("slack", {"api_url": "https://hooks.example.com/x"}),
    ("slack", {"app_token": "x"}),
    ("pagerduty", {}),
    ("pagerduty", {"service_key": "x"}),
    ("opsgenie", {}),
    ("opsgenie", {"api_key": "x"}),
    ("discord", {}),
    ("msteamsv2", {"webhook_url": "https://teams.example.com/x"}),
    ("pushover", {"user_key": "x"}),
    ("pushover", {"user_key": "x", "token": "y"}),
    ("telegram", {"bot_token": "x"}),
    ("telegram", {"bot_token": "x", "chat_id": 5}),
    ("victorops", {"routing_key": "x"}),
    ("email", {}),
    ("email", {"to": "oncall@example.com"}),
    ("sns", {}),
    ("jira", {}),
]


@pytest.mark.parametrize(("kind", "item"), ITEMS)
def test_receivers_are_judged_as_alertmanager_does(tmp_path: Path, kind: str, item: dict[str, Any]) -> None:
    file = tmp_path / "alertmanager.yml"
    told = {"name": "a", f"{kind}_configs": [item]}
    mail = {f"smtp_{key}": value for key, value in MAIL.items()}
    file.write_text(yaml.safe_dump({"global": mail, "route": {"receiver": "a"}, "receivers": [told]}))
    done = subprocess.run(
        [staged("alertmanager", "amtool"), "check-config", str(file)], capture_output=True, check=False
    )
    problems = alertmanager_config([told], smtp=MAIL)["problems"]
    assert (done.returncode == 0) == (problems == [])


@pytest.mark.parametrize(
    ("matcher", "good"),
    [
        ('topic="orders"', True),
        ("topic=~orders.*", True),
        ("severity critical", False),
        ("=x", False),
        ("topic=~*", False),
    ],
)
def test_matchers(tmp_path: Path, matcher: str, good: bool) -> None:
    receiver = {"name": "a", "webhook_configs": [{"url": "http://chat"}], "matchers": [matcher]}
    assert (alertmanager_config([receiver])["problems"] == []) == good


def test_plugin() -> None:
    assert FilterModule().filters()["_alertmanager_config"] is alertmanager_config


def test_slack_can_update_its_messages(tmp_path):
    login = {"authorization": {"credentials": SECRET}}
    slack = {"api_url": "https://slack.com/api/chat.postMessage", "update_message": True, "http_config": login}
    made = alertmanager_config([{"name": "a", "slack_configs": [slack]}], secrets_dir=str(tmp_path))
    assert (made["problems"], [file["content"] for file in made["secrets"]]) == ([], [SECRET])
    (tmp_path / "alertmanager.yml").write_text(made["text"])
    subprocess.run([staged("alertmanager", "amtool"), "check-config", str(tmp_path / "alertmanager.yml")], check=True)
