# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The data sources that the inventory adds to Grafana, in the form of its provisioning."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base import values
from .._files.formats import yaml_string


class Source(NamedTuple):
    """What a dashboard must know of a data source."""

    name: str
    uid: str
    type: str


PROMETHEUS = Source("Kafka Prometheus", "kraftops-prometheus", "prometheus")
ALERTMANAGER = Source("Kafka Alertmanager", "kraftops-alertmanager", "alertmanager")
LOGS = Source("Kafka logs", "kraftops-logs", "elasticsearch")
OURS = (PROMETHEUS, ALERTMANAGER, LOGS)
UID = re.compile(r"[A-Za-z0-9_-]{1,40}")
UID_FIX = "Use up to 40 letters, digits, hyphens and underscores"
# Older provisioning files have these keys at the top level of an entry, where Grafana ignores them.
PASSWORDS = ("password", "basicAuthPassword")
TEXTS = ("name", "type", "uid", "url", "access", "user", "database", "basicAuthUser", "orgName")
SWITCHES = ("basicAuth", "withCredentials", "isDefault", "editable")
NUMBERS = ("orgId", "version")
MAPPINGS = ("jsonData", "secureJsonData", "caching")
KEYS = (*TEXTS, *PASSWORDS, *SWITCHES, *NUMBERS, *MAPPINGS, "correlations")
MAIN_ORGANIZATION = 1

Entry = Mapping[str, Any]
# Why something is wrong, and what to do. Neither quotes a value that may be secret.
Fault = tuple[str, str]


def find_faults(entries: Sequence[Entry]) -> Iterator[tuple[str, Fault]]:
    """Yield what Grafana would refuse or ignore, each with the name of its entry, or else its position."""
    taken = {}
    for source in OURS:
        for key, value in (("name", source.name), ("uid", source.uid)):
            taken[MAIN_ORGANIZATION, key, value] = "the collection's data source"
    for position, entry in enumerate(entries, 1):
        label = str(entry["name"]) if isinstance(entry.get("name"), str) and entry["name"] else f"entry {position}"
        faults = list(_check_entry(entry))
        yield from ((label, fault) for fault in faults)
        given = _drop_empty(entry)
        claims = [(key, str(given[key])) for key in ("name", "uid") if key in given]
        for key, value in claims + [("isDefault", "true")] * (not faults and _is_default(given)):
            claim = (_find_organization(given), key, value)
            if claim in taken:
                fix = "Make only one of them the default" if key == "isDefault" else f"Use another {key}"
                yield label, (f"{taken[claim]} has {key}: {value} too", fix)
            taken.setdefault(claim, f"entry {position}")


def _check_entry(entry: Entry) -> Iterator[Fault]:
    given = _drop_empty(entry)
    for key in (key for key in ("name", "type") if key not in given):
        yield f"{key} is missing", "Write it as {name: Loki, type: loki, url: 'http://loki:3100'}"
    # A key without a value may be the rest of a password that YAML has cut at a comma.
    unknown = [str(key) if entry[key] is not None else "a key without a value" for key in entry if key not in KEYS]
    if unknown:
        yield f"unknown key: {', '.join(unknown)}", f"Valid keys are {', '.join(KEYS)}"
    for key, value in given.items():
        try:
            _check_value(key, value)
        except values.BadValueError as bad:
            yield f"{key} is {bad.why}", bad.fix


def _check_value(key: str, value: Any) -> None:
    if key in TEXTS:
        values.parse_text(value)
    elif key in SWITCHES:
        values.yes_or_no(value)
    elif key in NUMBERS:
        values.parse_integer(value, 1 if key == "orgId" else 0)
    elif key in MAPPINGS and not isinstance(value, dict):
        raise values.BadValueError("not a mapping", "Write it as {key: value}")
    elif key == "correlations" and not (isinstance(value, list) and all(isinstance(item, dict) for item in value)):
        raise values.BadValueError("not a list of mappings", "Write it as in Grafana's provisioning")
    if key == "uid" and not UID.fullmatch(str(value)):
        raise values.BadValueError("not one that Grafana accepts", UID_FIX)
    # YAML turns 010 into 8, and cuts {password: a,b} at the comma.
    if key in PASSWORDS and not isinstance(value, str):
        raise values.BadValueError("not a string", "Quote it")
    if key == "secureJsonData" and not all(isinstance(secret, str) for secret in value.values()):
        raise values.BadValueError("not a mapping of strings", "Quote each value")


def _drop_empty(entry: Entry) -> dict[str, Any]:
    return {key: value for key, value in entry.items() if value not in (None, "")}


def _is_default(entry: Entry) -> bool:
    return values.yes_or_no(entry.get("isDefault") or False)


def _find_organization(entry: Entry) -> Any:
    found = str(entry.get("orgId") or entry.get("orgName") or MAIN_ORGANIZATION)
    return int(found) if found.isdecimal() else found


def has_expansion(entry: Entry) -> bool:
    """Return whether an entry seems to count on Grafana's own handling of dollar signs."""
    return bool(re.search(r'\$__(file|env|vault)\{|\$\$\{|"\$\{[A-Z][A-Z0-9_]*\}"', json.dumps(entry)))


def list_sources(entries: Sequence[Entry], has_alertmanager: bool, logs_type: str) -> list[Source]:
    """Return the data sources that dashboards can use, the preferred ones first; `logs_type` is empty without shipped logs."""
    usable = [
        entry
        for entry in entries
        if entry.get("name") and entry.get("type") and _find_organization(entry) == MAIN_ORGANIZATION
    ]
    usable.sort(key=lambda entry: str(entry.get("isDefault")).lower() not in ("true", "yes"))
    added = [Source(str(entry["name"]), _find_uid(entry), str(entry["type"])) for entry in usable]
    return [PROMETHEUS, *added, *[ALERTMANAGER] * has_alertmanager, *[LOGS._replace(type=logs_type)] * bool(logs_type)]


def _find_uid(entry: Entry) -> str:
    """Return the uid of a data source. Without one, Grafana's provisioning derives it from the name in this way."""
    return str(entry.get("uid") or f"P{hashlib.sha256(str(entry['name']).encode()).hexdigest()[:16].upper()}")


def name_file(entry: Entry) -> str:
    """Return the name of a data source's file. The plan shows no line of it, so the name must say which one it is."""
    words = "-".join(re.findall("[a-z0-9]+", str(entry["name"]).lower()))[:60]
    digest = hashlib.sha256(f"{_find_organization(entry)}/{entry['name']}".encode()).hexdigest()[:8]
    return f"kraftops-{words}-{digest}.yml"


def write_source(entry: Entry) -> str:
    """Return the provisioning file of one valid data source."""
    given = _drop_empty(entry)
    # With a version, Grafana ignores every change until someone raises it.
    given.pop("version", None)
    given |= {key: values.yes_or_no(given[key]) for key in SWITCHES if key in given}
    if passwords := {key: given.pop(key) for key in PASSWORDS if key in given}:
        given["secureJsonData"] = {**passwords, **given.get("secureJsonData", {})}
    lines = ["# Ansible managed: an entry of grafana_datasources.", "apiVersion: 1"]
    # Grafana remembers this for the data source, and deletes it when no file names it any more.
    lines.append("prune: true")
    if "uid" in given:
        # Grafana cannot change the uid of an existing data source, and may then refuse to start.
        identity = {key: given[key] for key in ("name", "orgId", "orgName") if key in given}
        lines.append(f"deleteDatasources: {_write_value([identity])}")
    return "\n".join([*lines, f"datasources: {_write_value([given])}", ""])


def _write_value(value: Any) -> str:
    """Return data as YAML. Grafana expands $NAME in every string, but not in keys; $$ is a literal dollar."""
    if isinstance(value, Mapping):
        pairs = sorted(f"{yaml_string(str(key))}: {_write_value(item)}" for key, item in value.items())
        return f"{{{', '.join(pairs)}}}"
    if isinstance(value, list):
        return f"[{', '.join(_write_value(item) for item in value)}]"
    return yaml_string(value.replace("$", "$$")) if isinstance(value, str) else json.dumps(value)
