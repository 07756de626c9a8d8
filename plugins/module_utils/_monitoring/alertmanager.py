# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build Alertmanager's configuration: routes, receivers and inhibitions, with secrets in separate files."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain
from typing import Any, TypedDict

from .._base.problems import Findings
from .alertmanager_secrets import Secrets
from .patterns import find_fault

SEVERITIES = ("critical", "warning", "info")
# Receivers only get info alerts on request.
USUAL = ("critical", "warning")
NOBODY, WATCHDOG = "nobody", "watchdog"
NEAR = 0.85
NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,62}")
RECEIVERS = "alertmanager_receivers"
# Alertmanager's own integrations (`receiver` in its configuration).
KINDS = tuple(
    f"{kind}_configs"
    for kind in (
        "discord",
        "email",
        "incidentio",
        "jira",
        "mattermost",
        "msteams",
        "msteamsv2",
        "opsgenie",
        "pagerduty",
        "pushover",
        "rocketchat",
        "slack",
        "sns",
        "telegram",
        "victorops",
        "webex",
        "webhook",
        "wechat",
    )
)
# The keys that each requires, or their file (`url_file`), unless a global setting provides them; | separates alternatives.
NEEDED = {
    "discord_configs": ("webhook_url",),
    "email_configs": ("to",),
    "incidentio_configs": ("url",),
    "jira_configs": ("project",),
    "mattermost_configs": ("webhook_url",),
    "msteams_configs": ("webhook_url",),
    "msteamsv2_configs": ("webhook_url",),
    "opsgenie_configs": ("api_key",),
    "pagerduty_configs": ("routing_key|service_key",),
    "pushover_configs": ("user_key", "token"),
    "slack_configs": ("api_url|app_token",),
    "sns_configs": ("topic_arn|target_arn|phone_number",),
    "telegram_configs": ("bot_token", "chat_id"),
    "victorops_configs": ("api_key", "routing_key"),
    "webex_configs": ("room_id",),
    "webhook_configs": ("url",),
    "wechat_configs": ("api_secret",),
}
# Keys whose value is an address.
ADDRESSES = ("url", "webhook_url", "api_url")
MATCHER = re.compile(r"""\{?\s*("[^"]+"|[^\s=!~"{}]+)\s*(=~|!~|!=|=)\s*(.*?)\}?""", re.DOTALL)
OWN_KEYS = frozenset(("name", "severities", "matchers"))


class Inhibition(TypedDict):
    """While the alert `source` fires, it `hides` the alerts whose labels in `equal` have the same values."""

    source: str
    hides: list[str]
    equal: list[str]


@dataclass(frozen=True)
class Wishes:
    """The settings from the inventory; names as in the filter alertmanager_config."""

    receivers: list[Any] = field(default_factory=list)
    watchdog: dict[str, Any] = field(default_factory=dict)
    smtp: dict[str, Any] = field(default_factory=dict)
    timings: dict[str, dict[str, str]] = field(default_factory=dict)
    inhibitions: list[Inhibition] = field(default_factory=list)
    secrets_dir: str = "/etc/alertmanager/secrets"


def build_configuration(wishes: Wishes, findings: Findings) -> tuple[dict[str, Any], list[dict[str, str]]]:
    """Return the configuration, and the files of its secrets with their content."""
    good = list(_checked(wishes, findings))
    secrets = Secrets(wishes.secrets_dir)
    receivers = [{"name": NOBODY}, {"name": WATCHDOG, **_targets(WATCHDOG, wishes.watchdog, secrets)}]
    receivers += [{"name": receiver["name"], **_targets(receiver["name"], receiver, secrets)} for receiver in good]
    smtp = {f"smtp_{key}": value for key, value in wishes.smtp.items()}
    config = {
        "global": secrets.without("global", ("global",), smtp),
        "route": _routes(good, wishes.timings),
        "inhibit_rules": [_inhibition(inhibition) for inhibition in wishes.inhibitions],
        "receivers": receivers,
    }
    return config, secrets.files


def _targets(name: str, receiver: Mapping[str, Any], secrets: Secrets) -> dict[str, Any]:
    kinds = {key: value for key, value in receiver.items() if key not in OWN_KEYS}
    return {
        kind: secrets.without(f"{name}-{kind.removesuffix('_configs')}", (kind,), settings)
        for kind, settings in kinds.items()
    }


def _routes(receivers: list[dict[str, Any]], timings: dict[str, dict[str, str]]) -> dict[str, Any]:
    """Return routes to every receiver of a severity; alerts without a receiver are still visible in Alertmanager."""
    wanted = []
    for severity in SEVERITIES:
        wanted += [
            {
                "matchers": [f'severity="{severity}"', *receiver.get("matchers", [])],
                "receiver": receiver["name"],
                "continue": True,
                **timings.get(severity, {}),
            }
            for receiver in receivers
            if severity in receiver.get("severities", USUAL)
        ]
    heart = {"matchers": ['alertname="Watchdog"'], "receiver": WATCHDOG, **timings.get(WATCHDOG, {})}
    return {"receiver": NOBODY, "group_by": ["cluster", "alertname"], "routes": [heart, *wanted]}


def _inhibition(rule: Inhibition) -> dict[str, list[str]]:
    return {
        "source_matchers": [f'alertname="{rule["source"]}"'],
        "target_matchers": [f'alertname=~"{"|".join(rule["hides"])}"'],
        "equal": rule["equal"],
    }


def _checked(wishes: Wishes, findings: Findings) -> Iterator[dict[str, Any]]:
    """Yield the valid receivers; report the others. Never show a value: it may be secret."""
    seen = {NOBODY, WATCHDOG}
    for index, receiver in enumerate(wishes.receivers):
        if not isinstance(receiver, dict) or not NAME.fullmatch(str(receiver.get("name", ""))):
            _refuse(
                findings,
                str(index),
                "must be a mapping with a valid name",
                "Use a name of letters, digits, _, . and -",
            )
            continue
        name = str(receiver["name"])
        faults = [*_faults(receiver, wishes), *(["the name is already in use"] if name in seen else [])]
        for why in faults:
            _refuse(findings, name, why, "See the role's documentation for the options of a receiver")
        seen.add(name)
        if not faults:
            yield receiver
    kinds = [key for key in wishes.watchdog if not _is_kind(key)]
    if kinds:
        findings.problem(
            ("", "alertmanager_watchdog"), None, f"unknown keys: {', '.join(kinds)}", "Use keys that end with _configs"
        )


def _faults(receiver: dict[str, Any], wishes: Wishes) -> Iterator[str]:
    unknown = sorted(key for key in receiver if key not in OWN_KEYS and not _is_kind(key))
    if unknown:
        yield f"unknown keys: {', '.join(unknown)}"
    kinds = [key for key in receiver if _is_kind(key)]
    if not kinds:
        yield "no *_configs, so it would notify no one"
    for key in kinds:
        near = [] if key in KINDS else difflib.get_close_matches(key, KINDS, n=1, cutoff=NEAR)
        if near:
            yield f"{key} is unknown to Alertmanager (did you mean {near[0]}?)"
        elif not isinstance(receiver[key], list) or not all(isinstance(item, dict) for item in receiver[key]):
            yield f"{key} must be a list of mappings"
        elif not receiver[key]:
            yield f"{key} is empty, so it would notify no one"
        else:
            faults = chain.from_iterable(_item_faults(key, item) for item in receiver[key])
            yield from dict.fromkeys(faults)
    matchers = receiver.get("matchers", [])
    if not isinstance(matchers, list) or not all(_is_matcher(item) for item in matchers):
        yield "matchers must be a list of strings such as 'topic=\"orders\"'"
    severities = receiver.get("severities", list(USUAL))
    if not isinstance(severities, list) or not severities or set(map(str, severities)) - set(SEVERITIES):
        yield f"severities must be a list of {', '.join(SEVERITIES)}"
    if "email_configs" in kinds:
        yield from _mail_faults(wishes.smtp)


def _mail_faults(smtp: Mapping[str, Any]) -> Iterator[str]:
    if not {"smarthost", "from"} <= set(smtp):
        yield "email needs alertmanager_smtp with smarthost and from"
    elif not re.fullmatch(r".+:[A-Za-z0-9]+", str(smtp["smarthost"])):
        yield "the smarthost of alertmanager_smtp needs a port, as in mail:587"


def _item_faults(kind: str, item: Mapping[str, Any]) -> Iterator[str]:
    """Return what Alertmanager would reject, and what would reach no one: it does not check addresses, as it reads them from files."""
    needed = []
    for need in NEEDED.get(kind, ()):
        names = need.split("|")
        needed += names
        if not any(item.get(name) or item.get(f"{name}_file") for name in names):
            yield f"{kind} needs {' or '.join(names)}"
    for name in ADDRESSES:
        if name in needed and item.get(name) and not re.match(r"https?://[^/\s]", str(item[name])):
            yield f"the {name} of {kind} must start with http:// or https:// and a host"


def _is_matcher(text: Any) -> bool:
    found = MATCHER.fullmatch(text) if isinstance(text, str) else None
    return found is not None and (not found[2].endswith("~") or not find_fault(found[3].strip('"')))


def _is_kind(key: str) -> bool:
    return str(key).endswith("_configs")


def _refuse(findings: Findings, name: str, why: str, fix: str) -> None:
    findings.problem(("", f"{RECEIVERS}[{name}]"), None, why, fix)
