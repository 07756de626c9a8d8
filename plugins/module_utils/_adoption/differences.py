# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the properties of a found node with the properties that this collection would set."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Optional

from .._base.problems import HIDDEN
from .._base.secrets import reference_of
from .._base.text import shorten_names
from .._config.found import PROVIDER
from .._config.property_types import find_definition, normalize_value, split_list
from .._config.synonyms import FAMILY_DEFAULTS, head_of, stated_value
from .found_node import FoundNode
from .java_options import find_metrics_agent

ABSENT = "(not set)"
OWN_USER, OWN_UNIT, OWN_FILE = "kafka", "kafka.service", "/etc/kafka/server.properties"
OWN_RULES = "/etc/kafka/jmx_exporter.yml"
LOG_CONFIGS = ("-Dlog4j2.configurationFile=", "-Dlog4j.configurationFile=", "-Dlog4j.configuration=")
METRICS = "dashboards and alerts that rely on the old rules may lose their metrics"
LEVELS = "declare log levels in kafka_log_levels"
PROTOCOLS = "listener.security.protocol.map"
# How Kafka's definitions say that a property has no default.
NO_DEFAULT = ("(none)", "(null)", "")


@dataclass(frozen=True)
class TakeoverChange:
    """A property that would change. A value that is not set is shown with Kafka's default, if it has one."""

    host: str
    key: str
    before: str
    after: str
    why: str = ""


def compare_installation(node: FoundNode, version: str, app_log_dir: str) -> list[TakeoverChange]:
    """Return what would change besides the properties: who runs Kafka, which version, and with which files."""
    config = next(filter(None, map(node.find_option, LOG_CONFIGS)), None)
    logs = node.find_option("-Dkafka.logs.dir=") or ABSENT
    pairs = [
        ("version", node.process["version"], version, ""),
        ("user", node.process["user"], OWN_USER, "the new user must own Kafka's directories"),
        ("unit", node.unit, OWN_UNIT, ""),
        ("file", node.process["path"], OWN_FILE, ""),
        ("log configuration", config or ABSENT, "/etc/kafka", LEVELS),
        ("logs", logs, app_log_dir, ""),
        ("metrics", find_metrics_agent(node.process["jvm_options"]) or ABSENT, OWN_RULES, METRICS),
    ]
    return [
        TakeoverChange(node.host, what, before, after, why) for what, before, after, why in pairs if before != after
    ]


def compare_properties(
    node: FoundNode, desired: Mapping[str, str], reasons: Mapping[str, str], version: str
) -> list[TakeoverChange]:
    """Return what would change on a node; `reasons` say why the collection does not keep a property."""
    # The provider for the secrets changes nothing that a client or a node sees.
    desired = {key: value for key, value in desired.items() if not key.startswith(f"config.providers.{PROVIDER}.")}
    if node.keeps_security:
        del desired["config.providers"]
        desired |= {key: value for key, value in node.properties.items() if key == "config.providers"}
    # The model hides values that may be secret. The inventory has them from the node.
    desired |= {key: value for key, value in node.properties.items() if reference_of(desired.get(key))}
    changes = [TakeoverChange(node.host, key, HIDDEN, ABSENT, reasons[key]) for key in node.secrets if key in reasons]
    for key in sorted({head_of(name) for name in (*node.properties, *desired)} - {*node.secrets}):
        before, after = (stated_value(key, properties) for properties in (node.properties, desired))
        default = _find_default(key, version)
        if _order_map(key, before or default) != _order_map(key, after or default):
            why = next((reasons[name] for name in reasons if head_of(name) == key), "")
            changes.append(
                TakeoverChange(node.host, key, _show_value(before, default), _show_value(after, default), why)
            )
    return changes


def _order_map(key: str, value: Optional[str]) -> Optional[str]:
    """Return the protocols of the listeners sorted, because their order means nothing."""
    return ",".join(sorted(split_list(value))) if key == PROTOCOLS and value else value


def _find_default(key: str, version: str) -> Optional[str]:
    """Return Kafka's default, normalised for comparison, or None."""
    if key in FAMILY_DEFAULTS:
        return FAMILY_DEFAULTS[key]
    definition = find_definition(key, version)
    if definition is None or definition.default in NO_DEFAULT:
        return None
    return normalize_value(key, definition.default)


def _show_value(value: Optional[str], default: Optional[str]) -> str:
    if value is not None:
        return value or "(empty)"
    return ABSENT if default is None else f"{default} (Kafka's default)"


def format_changes(changes: Iterable[TakeoverChange]) -> list[str]:
    """Return changes as lines; hosts with the same change share a line."""
    hosts: dict[tuple[str, str, str, str], list[str]] = {}
    for change in changes:
        hosts.setdefault((change.key, change.before, change.after, change.why), []).append(change.host)
    return [
        f"{shorten_names(names)}: {key}: {before} → {after}" + (f" ({why})" if why else "")
        for (key, before, after, why), names in hosts.items()
    ]
