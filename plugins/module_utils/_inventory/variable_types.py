# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How to check every variable of every role: by its type in the role's argument_specs, and more strictly where possible.

Ansible also checks argument_specs, but host by host when the role starts, after other hosts have changed. It also accepts a string
as a list, splits it at commas, and leaves the value unchanged; here a value is rejected before any host is contacted.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._base import values
from .._base.untag import untag_value
from . import external_variables as _external
from . import java_variables as _java
from . import monitoring_variables as _monitoring
from . import value_parsers as _parsers
from .reader import Readable
from .value_parsers import Parse

# The roles' own prefixes, the longest first: kafka_exporter_port is not a variable of the role kafka.
PREFIXES = (
    "kafka_exporter_",
    "node_exporter_",
    "alertmanager_",
    "jmx_exporter_",
    "log_shipper_",
    "prometheus_",
    "grafana_",
    "kafka_",
    "mtail_",
    "host_",
)
# Used only on hosts of the group monitoring. node_exporter is on all hosts, and Grafana links to the shipped logs.
MONITORING = ("alertmanager_", "grafana_", "kafka_exporter_", "prometheus_")
EVERYWHERE = ("node_exporter_", "log_shipper_", "kafka_artifacts", "monitoring_tls", "host_download_proxy")


def prefix_of(name: str) -> str:
    """Return which of our prefixes a name has, or an empty string."""
    return next((prefix for prefix in PREFIXES if name.startswith(prefix)), "")


def is_used(name: str, on_kafka: bool, on_monitoring: bool) -> bool:
    """Return whether a variable is used on a host of these groups."""
    if name.startswith(EVERYWHERE):
        return True
    return on_monitoring if prefix_of(name) in MONITORING else on_kafka


# Stricter than their types in argument_specs. Variables of the model are in _inventory.READERS.
FINER: Mapping[str, Parse] = {
    "alertmanager_arguments": _monitoring.parse_arguments(
        {
            "cluster.advertise-address": "",
            "cluster.listen-address": "alertmanager_cluster_port",
            "config.file": "",
            "data.retention": "alertmanager_retention",
            "storage.path": "alertmanager_data_dir",
            "web.external-url": "alertmanager_external_url",
        }
    ),
    "alertmanager_content_dir": _monitoring.folder_with("inhibitions.yml"),
    "alertmanager_retention": _monitoring.parse_go_duration,
    "alertmanager_timings": _monitoring.parse_timings,
    "grafana_content_dir": _monitoring.folder_with("*.json"),
    "grafana_dashboards_dir": values.parse_service_directory,
    "grafana_provisioning_dir": values.parse_service_directory,
    "grafana_scrape_interval": _monitoring.parse_prometheus_duration,
    "grafana_settings": _monitoring.parse_settings,
    "host_sysctl": _parsers.parse_sysctl,
    "jmx_exporter_content_dir": _monitoring.folder_with("kafka.yml.j2"),
    "kafka_accept_new_disk": _parsers.parse_names,
    "kafka_acls_remove": _parsers.parse_switch,
    "kafka_artifacts_catalogue": values.artifacts_catalogue,
    "kafka_balance_batch": _parsers.at_least(1),
    "kafka_balance_cancel": _parsers.parse_switch,
    "kafka_balance_drain": _parsers.parse_names,
    "kafka_balance_exclude_brokers": _parsers.parse_names,
    "kafka_balance_exclude_topics": _parsers.parse_names,
    "kafka_balance_execute": _parsers.parse_switch,
    "kafka_balance_network": _parsers.at_least(0, 100),
    "kafka_balance_throttle": _parsers.parse_throttle,
    "kafka_balance_tolerance": _parsers.number_between(0, 100),
    "kafka_break_lock": _parsers.parse_switch,
    "kafka_change_roles": _parsers.parse_names,
    "kafka_confirm_data_loss": _parsers.parse_names,
    "kafka_exporter_arguments": _monitoring.parse_arguments(
        {
            "config": "",
            "group.exclude": "kafka_exporter_group_exclude",
            "group.filter": "kafka_exporter_group_filter",
            "kafka.version": "",
            "no-offset.show-all": "kafka_exporter_show_all",
            "offset.show-all": "kafka_exporter_show_all",
            "topic.exclude": "kafka_exporter_topic_exclude",
            "topic.filter": "kafka_exporter_topic_filter",
            "web.listen-address": "kafka_exporter_port",
        }
    ),
    "kafka_exporter_group_exclude": _monitoring.parse_pattern,
    "kafka_exporter_group_filter": _monitoring.parse_pattern,
    "kafka_exporter_poll_interval": _monitoring.parse_go_duration,
    "kafka_exporter_topic_exclude": _monitoring.parse_pattern,
    "kafka_exporter_topic_filter": _monitoring.parse_pattern,
    "kafka_external_password": _external.parse_line,
    "kafka_gc_options": _java.parse_options,
    "kafka_java_home": _java.parse_home,
    "kafka_java_options": _java.parse_options_without_collector,
    "kafka_jmx_agent": _java.parse_agent,
    "kafka_doctor_bundle_max_bytes": _parsers.at_least(1),
    "kafka_doctor_minutes": _parsers.at_least(1),
    "kafka_doctor_timeout": _parsers.at_least(1),
    "kafka_logs_max_bytes": _parsers.at_least(1),
    "kafka_logs_minutes": _parsers.at_least(1),
    "kafka_reboot_timeout": _parsers.at_least(1),
    "kafka_recover_without": _parsers.parse_names,
    "kafka_remove": _parsers.parse_names,
    "kafka_roll_silenced_alerts": _monitoring.parse_alerts,
    "kafka_roll_stall_timeout": _parsers.at_least(1),
    "kafka_start_stall_timeout": _parsers.at_least(1),
    "kafka_topics_allow_delete": _parsers.parse_switch,
    "kafka_start_timeout": _parsers.at_least(1),
    "kafka_what_if_hosts": _parsers.parse_names,
    "kafka_what_if_rack": _parsers.parse_names,
    "log_shipper_memory_max": _parsers.parse_memory,
    "log_shipper_urls": lambda value: values.parse_elements(
        value, values.parse_text, "addresses", '["https://search-1:9200"]'
    ),
    "mtail_arguments": _monitoring.parse_arguments(
        {
            "address": "mtail_bind_address",
            "poll_interval": "mtail_poll_interval",
            "port": "mtail_port",
            "progs": "",
        }
    ),
    "mtail_poll_interval": _monitoring.parse_go_duration,
    "node_exporter_arguments": _monitoring.parse_arguments(
        {"collector.textfile.directory": "node_exporter_textfile_dir"}
    ),
    "node_exporter_network_speed": _parsers.parse_speeds,
    "node_exporter_textfile_dir": values.parse_service_directory,
    "prometheus_alert_rules_files": _monitoring.parse_file_patterns,
    "prometheus_arguments": _monitoring.parse_arguments(
        {
            "config.file": "",
            "storage.tsdb.path": "prometheus_data_dir",
            "storage.tsdb.retention.size": "prometheus_retention_size",
            "storage.tsdb.retention.time": "prometheus_retention_time",
        }
    ),
    "prometheus_content_dir": _monitoring.folder_with("*.yml"),
    "prometheus_external_labels": _parsers.parse_scalars,
    "prometheus_rules_dir": values.parse_service_directory,
    "prometheus_retention_time": _monitoring.parse_retention_time,
    "prometheus_scrape_interval": _monitoring.parse_prometheus_duration,
    "prometheus_scrape_timeout": _monitoring.parse_prometheus_duration,
    "prometheus_targets_dir": values.parse_service_directory,
}


def options_of(specs: Any) -> dict[str, dict[str, Any]]:
    """Return all options of all entry points by name, from the parsed meta/argument_specs.yml of all roles."""
    found: dict[str, dict[str, Any]] = {}
    for role in untag_value(specs or [], templated=False):
        for entry in role["argument_specs"].values():
            for name, option in entry.get("options", {}).items():
                found.setdefault(name, option)
    return found


def readers_of(options: Mapping[str, Mapping[str, Any]], finer: Mapping[str, Parse]) -> Readable:
    """Return the parser of each variable: the stricter one if there is one, else by its type."""
    return {name: (finer.get(name) or _reader(option), option.get("default")) for name, option in options.items()}


def _reader(option: Mapping[str, Any]) -> Parse:
    if "choices" in option:
        return values.one_of(*option["choices"])
    if option["type"] == "list":
        if "options" in option:
            return _list_of_entries(option["options"])
        return _list_of(option.get("elements", "raw"))
    return _SCALARS[option["type"]]


def _list_of(kind: str) -> Parse:
    what, example = ("mappings", '[{"name": "a"}]') if kind == "dict" else ("strings", '["a", "b"]')
    parse = _dict_inside if kind == "dict" else _SCALARS[kind]
    return lambda value: values.parse_elements(value, parse, what, example, secret=kind == "dict")


def _list_of_entries(options: Mapping[str, Any]) -> Parse:
    """Return a parser of mappings whose keys argument_specs defines; Ansible would check them only in the middle of a run."""
    inside = {key: _reader(option) for key, option in options.items()}
    required = [key for key, option in options.items() if option.get("required")]

    def entry(value: Any) -> dict[str, Any]:
        if not isinstance(value, dict):
            raise values.BadValueError("not a mapping", 'Use a list such as [{"name": "a"}]')
        found = values.parse_mapping(value)
        missing = [key for key in required if found.get(key) is None]
        if missing:
            raise values.BadValueError(f"missing {', '.join(missing)}", f"Set {' and '.join(missing)}")
        unknown = [key for key in found if key not in inside]
        if unknown:
            raise values.BadValueError(f"unknown: {', '.join(unknown)}", f"Valid keys are {', '.join(inside)}")
        for key, item in found.items():
            if item is None:
                continue
            try:
                inside[key](item)
            except values.BadValueError as bad:
                raise values.BadValueError(f"{key} is {bad.why}", bad.fix, bad.secret) from bad
        return found

    return lambda value: values.parse_elements(value, entry, "mappings", '[{"name": "a"}]')


def _dict_inside(value: Any) -> dict[str, Any]:
    """Return an element of a list of mappings; it may hold a secret."""
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping", 'Use a list such as [{"name": "a"}]', secret=True)
    return values.parse_mapping(value, secret=True)


def _any(value: Any) -> Any:
    return value


_SCALARS: Mapping[str, Parse] = {
    "bool": values.yes_or_no,
    "dict": lambda value: values.parse_mapping(value, secret=True),
    "float": _parsers.parse_number,
    "int": _parsers.at_least(0),
    "path": values.parse_text,
    "raw": _any,
    "str": values.parse_text,
}


def finer_readers(readable: Readable) -> dict[str, Parse]:
    """Return the stricter parsers of all variables, including those of the model."""
    return {**FINER, **{name: parse for name, (parse, _stand_in) in readable.items()}}
