# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about unused variables: misspelt ones, those of other collections, and any other with one of our prefixes."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Mapping

from .._base.problems import Findings, list_hosts
from .._config.property_types import newest_definition
from .reader import HostReader
from .reserved_properties import RESERVED
from .variable_types import prefix_of

# What others call our variables: the collections cp-ansible (Confluent), amq_streams, prometheus.prometheus (before:
# cloudalchemy) and grafana.grafana, and Pigsty, according to their defaults and documentation; the rest comes from individual roles.
ELSEWHERE: Mapping[str, str] = {
    "alertmanager_config_flags_extra": "alertmanager_arguments",
    "alertmanager_db_dir": "alertmanager_data_dir",
    "alertmanager_route": "alertmanager_receivers",
    "alertmanager_storage_path": "alertmanager_data_dir",
    "alertmanager_web_external_url": "alertmanager_external_url",
    "alertmanager_web_listen_address": "alertmanager_port and alertmanager_bind_address",
    "alertmanager_slack_api_url": "alertmanager_receivers",
    "alertmanager_smtp_host": "alertmanager_smtp",
    "amq_streams_broker_broker_id": "kafka_node_id",
    "amq_streams_broker_data_dir": "kafka_log_dirs",
    "amq_streams_broker_java_heap_opts": "kafka_heap",
    "amq_streams_broker_java_opts": "kafka_java_options",
    "amq_streams_broker_java_performance_opts": "kafka_gc_options",
    "amq_streams_broker_listener_port": "kafka_port",
    "amq_streams_broker_logs_dir": "kafka_app_log_dir",
    "amq_streams_broker_prometheus_port": "jmx_exporter_port",
    "amq_streams_broker_topics": "kafka_topics",
    "broker_id": "kafka_node_id",
    "grafana_address": "grafana_bind_address",
    "grafana_admin_user": "grafana_settings",
    "grafana_dashboards": "grafana_dashboard_files",
    "grafana_domain": "grafana_root_url",
    "grafana_http_addr": "grafana_bind_address",
    "grafana_http_port": "grafana_port",
    "grafana_ini": "grafana_settings",
    "grafana_security": "grafana_admin_password",
    "grafana_smtp": "grafana_settings",
    "grafana_url": "grafana_root_url",
    "kafka_broker_custom_java_args": "kafka_java_options",
    "kafka_broker_cluster_name": "kafka_cluster_name",
    "kafka_broker_custom_listeners": "kafka_port and kafka_address",
    "kafka_broker_custom_properties": "kafka_broker_properties",
    "kafka_broker_heap_size": "kafka_heap",
    "kafka_broker_id": "kafka_node_id",
    "kafka_broker_default_internal_replication_factor": "kafka_replication_factor",
    "kafka_broker_default_listeners": "kafka_port and kafka_address",
    "kafka_broker_jmxexporter_port": "jmx_exporter_port",
    "kafka_broker_listeners": "kafka_port and kafka_address",
    "kafka_broker_log_dir": "kafka_app_log_dir",
    "kafka_broker_rack": "kafka_rack",
    "kafka_broker_service_environment_overrides": "kafka_heap and kafka_java_options",
    "kafka_cluster": "kafka_cluster_name",
    "kafka_controller_cluster_name": "kafka_cluster_name",
    "kafka_controller_custom_java_args": "kafka_java_options",
    "kafka_controller_custom_properties": "kafka_controller_properties",
    "kafka_controller_jmxexporter_port": "jmx_exporter_port",
    "kafka_controller_listeners": "kafka_controller_port and kafka_address",
    "kafka_controller_log_dir": "kafka_app_log_dir",
    "kafka_controller_quorum_voters": "the group kafka_controllers",
    "kafka_controller_service_environment_overrides": "kafka_heap and kafka_java_options",
    "kafka_data": "kafka_log_dirs",
    "kafka_data_dir": "kafka_log_dirs",
    "kafka_data_dirs": "kafka_log_dirs",
    "kafka_download_url": "kafka_artifacts",
    "kafka_exporter_options": "kafka_exporter_arguments",
    "kafka_gid": "host_kafka_gid",
    "kafka_heap_opts": "kafka_heap",
    "kafka_heap_size": "kafka_heap",
    "kafka_id": "kafka_node_id",
    "kafka_jmx_exporter_port": "jmx_exporter_port",
    "kafka_jmx_port": "jmx_exporter_port",
    "kafka_jvm_opts": "kafka_java_options",
    "kafka_advertised_listeners": "kafka_port and kafka_address",
    "kafka_mirror": "kafka_artifacts",
    "kafka_opts": "kafka_java_options",
    "kafka_parameters": "kafka_properties",
    "kafka_peer_port": "kafka_controller_port",
    "kafka_replicas": "kafka_replication_factor",
    "kafka_role": "the groups kafka_controllers and kafka_brokers",
    "kafka_sasl_enabled": "kafka_security",
    "kafka_security_protocol": "kafka_security",
    "kafka_seq": "kafka_node_id",
    "kafka_server_id": "kafka_node_id",
    "kafka_ssl_enabled": "kafka_security",
    "kafka_tls_enabled": "kafka_security",
    "kafka_uid": "host_kafka_uid",
    "node_exporter_collectors": "node_exporter_arguments",
    "node_exporter_disabled_collectors": "node_exporter_arguments",
    "node_exporter_enabled_collectors": "node_exporter_arguments",
    "node_exporter_web_listen_address": "node_exporter_port and node_exporter_bind_address",
    "prometheus_alertmanager_config": "alertmanager_urls",
    "prometheus_alertmanagers": "alertmanager_urls",
    "prometheus_config_flags_extra": "prometheus_arguments",
    "prometheus_db_dir": "prometheus_data_dir",
    "prometheus_global": "prometheus_scrape_interval and prometheus_external_labels",
    "prometheus_retention": "prometheus_retention_time",
    "prometheus_retention_days": "prometheus_retention_time",
    "prometheus_rule_files": "prometheus_alert_rules_files",
    "prometheus_scrape_config_files": "prometheus_scrape_configs",
    "prometheus_static_targets_files": "prometheus_scrape_configs",
    "prometheus_storage_retention": "prometheus_retention_time",
    "prometheus_storage_retention_size": "prometheus_retention_size",
    "prometheus_storage_retention_time": "prometheus_retention_time",
    "prometheus_storage_tsdb_path": "prometheus_data_dir",
    "prometheus_targets": "prometheus_scrape_configs",
    "prometheus_web_external_url": "prometheus_external_url",
    "prometheus_web_listen_address": "prometheus_port and prometheus_bind_address",
}
# Other projects' words for ours, and words that ours omit: kafka_broker_port, node_exporter_extra_args.
WORDS: Mapping[str, str] = {
    "args": "arguments",
    "az": "rack",
    "enable": "install",
    "enabled": "install",
    "flags": "arguments",
    "host": "address",
    "hostname": "address",
    "hosts": "urls",
    "ip": "address",
    "isr": "insync_replicas",
    "listen": "bind",
    "memory": "heap",
    "opts": "options",
    "pass": "password",
    "path": "dir",
    "servers": "urls",
    "storage": "data",
    "username": "user",
    "xmx": "heap",
    "zone": "rack",
}
SPARE = frozenset(
    ["advertised", "broker", "client", "custom", "extra", "jvm", "listener", "mb", "server", "size", "tls"]
)
_RECEIVER = re.compile(r"mail|notif|opsgenie|pagerduty|receiver|route|slack|teams|telegram|victorops|webhook")
# Prefixes that many others use too: only names close to one of ours are reported.
SHARED = ("", "host_")
CLOSE, ALIKE, ALMOST = 0.85, 0.72, 0.9
NAMED = 3
# More unknown names than this are passwords in a vault. It is then cheaper to leave out first those that templates use.
MANY = 200
CHOICE = "kafka_cluster"
RENAME = "Rename it, or use another prefix"
# What an ignored variable breaks silently.
MEANS = {"alertmanager_receivers": "so alerts reach no one"}


def suggest_variables(name: str, known: Collection[str]) -> list[str]:
    """Return the variables that a name may stand for, the closest first."""
    if name.lower() in known:
        return [name.lower()]
    prefix = prefix_of(name)
    if prefix in SHARED:
        return difflib.get_close_matches(name, sorted(known), n=1, cutoff=ALMOST)
    stem = name[len(prefix) :]
    ranked = {
        variable: _likeness(stem, variable[len(prefix) :])
        for variable in sorted(known)
        if prefix_of(variable) == prefix
    }
    best = max(ranked.values(), default=0.0)
    ours = _in_our_words(prefix, stem, known) if best < ALMOST else ""
    if ours:
        return [ours]
    return [
        variable
        for variable, likeness in sorted(ranked.items(), key=lambda item: (-item[1], item[0]))
        if likeness >= ALIKE and (best < CLOSE or likeness == best)
    ][:NAMED]


def _in_our_words(prefix: str, stem: str, known: Collection[str]) -> str:
    """Return our variable with the same words, or an empty string."""
    words = [WORDS.get(word, word) for word in stem.lower().split("_")]
    for variant in (words, [word for word in words if word not in SPARE]):
        if f"{prefix}{'_'.join(variant)}" in known:
            return f"{prefix}{'_'.join(variant)}"
    return "alertmanager_receivers" if prefix == "alertmanager_" and _RECEIVER.search(stem) else ""


def _as_property(name: str) -> list[str]:
    """Return where to set a Kafka property that a name spells with underscores, such as kafka_num_partitions."""
    begin = next((prefix for prefix in ("kafka_", "amq_streams_broker_") if name.lower().startswith(prefix)), None)
    if begin is None:
        return []
    dotted = name[len(begin) :].lower().replace("_", ".")
    for stem in (dotted, dotted.removeprefix("broker."), dotted.removeprefix("server."), f"log.{dotted}"):
        known = newest_definition(stem)
        if known is not None and known.is_current and stem not in RESERVED:
            return [f"kafka_properties[{stem}]"]
    return []


def _likeness(stem: str, other: str) -> float:
    """Return how similar two names are without their prefix; a name whose words all occur in the other is similar."""
    likeness = difflib.SequenceMatcher(None, stem, other).ratio()
    words, others = ({word.rstrip("s") for word in name.split("_")} for name in (stem, other))
    return max(likeness, ALIKE) if words <= others else likeness


def refuse_play_variables(names: Collection[str], findings: Findings) -> None:
    """Refuse variables that a playbook sets beside the inventory; the model of the clusters is read from the hosts' variables alone."""
    for name in sorted(names):
        why = "set by a playbook (vars or vars_files), where it would be ignored"
        findings.problem(("", name), None, why, "Set it in the inventory, or with -e")


def refuse_cluster_choice(clusters: Mapping[str, str], readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Refuse `-e kafka_cluster=orders`, which looks as if it kept a run away from other clusters. `clusters` has that of each node."""
    names = set(clusters.values())
    for host, cluster in clusters.items() if len(names) > 1 else ():
        if readers[host].has(CHOICE) and (chosen := str(readers[host].given(CHOICE))) != cluster:
            why = "does not choose a cluster: the run would work on all of them"
            findings.problem(("", CHOICE), chosen, why, "Use --limit with the group of the cluster")
            return


def warn_unread(readers: Mapping[str, HostReader], known: Collection[str], findings: Findings) -> None:
    """Warn about each unused variable with one of our prefixes, or almost one."""
    hosts: dict[str, list[str]] = {}
    # Most variables are set for a group, and each lookup compares all names.
    unknown_names = {name for reader in readers.values() for name in reader.names() if name not in known}
    if len(unknown_names) > MANY:
        unknown_names &= {
            name for reader in readers.values() for name in {*reader.names()} - reader.used_in_templates()
        }
    worth = {name for name in unknown_names if _is_worth_a_word(name, known)}
    for host, reader in readers.items():
        unread = [name for name in reader.names() if name in worth]
        used = reader.used_in_templates() if unread else set()
        for name in unread:
            if name not in used:
                hosts.setdefault(name, []).append(host)
    others: dict[tuple[str, str], list[str]] = {}
    for name, where in hosts.items():
        right = [ELSEWHERE[name]] if name in ELSEWHERE else suggest_variables(name, known) or _as_property(name)
        if right:
            why = ", ".join(
                ["this variable is not used", *(MEANS[variable] for variable in right if variable in MEANS)]
            )
            findings.warning((list_hosts(where), name), None, why, f"Did you mean {' or '.join(right)}? {RENAME}")
        else:
            others.setdefault((list_hosts(where), prefix_of(name)), []).append(name)
    for (listed_hosts, _prefix), unknown in others.items():
        why = f"{'this variable is' if len(unknown) == 1 else 'these variables are'} not used by this collection"
        findings.warning(
            (listed_hosts, list_hosts(sorted(unknown), 8)),
            None,
            why,
            f"Check {'its name' if len(unknown) == 1 else 'their names'} in the roles' documentation, or use another prefix",
        )


def _is_worth_a_word(name: str, known: Collection[str]) -> bool:
    if name.startswith(("__", "ansible_")):
        return False
    return (
        name in ELSEWHERE or prefix_of(name) not in SHARED or bool(suggest_variables(name, known) or _as_property(name))
    )
