# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about unused variables: misspelt ones, those of other collections, and any other with one of our prefixes."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from .._base.problems import Findings, list_hosts
from .._config.property_types import newest_definition
from .property_rules import RESERVED
from .variable_reader import HostReader
from .variable_types import prefix_of

# Our variables, each with the names that others use for the same thing. The names come from the defaults and documentation of
# cp-ansible (Confluent), amq_streams, sleighzy.kafka, Pigsty, prometheus.prometheus (formerly cloudalchemy), grafana.grafana and
# smaller roles. A name that begins with kafka_ also stands for the same name with a ROLE_PREFIX.
OTHER_NAMES: Mapping[str, str] = {
    # The account that runs Kafka. It looks like a typo of kafka_users, but no variable here has that meaning.
    "": "kafka_user",
    "alertmanager_arguments": "alertmanager_config_flags_extra",
    "alertmanager_data_dir": "alertmanager_db_dir alertmanager_storage_path",
    "alertmanager_external_url": "alertmanager_web_external_url",
    "alertmanager_port and alertmanager_bind_address": "alertmanager_web_listen_address",
    "alertmanager_receivers": "alertmanager_route alertmanager_slack_api_url",
    "alertmanager_smtp": "alertmanager_smtp_host",
    "alertmanager_urls": "prometheus_alertmanager_config prometheus_alertmanagers",
    "grafana_admin_password": "grafana_password grafana_security",
    "grafana_bind_address": "grafana_address grafana_http_addr",
    "grafana_dashboard_files": "grafana_dashboards",
    "grafana_port": "grafana_http_port",
    "grafana_root_url": "grafana_domain grafana_url",
    "grafana_settings": "grafana_admin_user grafana_ini grafana_smtp",
    "host_kafka_gid": "kafka_gid",
    "host_kafka_uid": "kafka_uid",
    "host_sysctl": "kafka_sysctl",
    "jmx_exporter_bind_address": "kafka_prometheus_bind_addr",
    "jmx_exporter_port": "kafka_jmx_exporter_port kafka_jmx_port kafka_jmxexporter_port kafka_prometheus_port",
    "kafka_app_log_dir": "amq_streams_broker_logs_dir kafka_broker_log_dir kafka_controller_log_dir",
    "kafka_app_log_dir (for server.log) or kafka_log_dirs (for the data)": (
        "kafka_log_dir kafka_log_path kafka_logs_dir"
    ),
    "kafka_artifacts": "amq_streams_common_download_url kafka_download_base_url kafka_download_url kafka_mirror",
    "kafka_broker_properties": "kafka_broker_custom_properties",
    "kafka_cluster_name": "kafka_cluster",
    "kafka_connect_java_options": "kafka_connect_custom_java_args",
    "kafka_connect_port": "kafka_connect_rest_port",
    "kafka_connectors": "kafka_connect_connectors",
    "kafka_controller_port": "kafka_peer_port",
    "kafka_controller_port and kafka_address": "kafka_controller_listeners",
    "kafka_controller_properties": "kafka_controller_custom_properties",
    "kafka_exporter_arguments": "amq_streams_exporter_server_extra_args kafka_exporter_options",
    "kafka_exporter_port": "amq_streams_exporter_server_port",
    "kafka_firewall_enabled": "amq_streams_firewalld_enabled",
    "kafka_gc_options": "kafka_java_performance_opts kafka_jvm_performance_opts",
    "kafka_heap": "kafka_heap_opts kafka_heap_size kafka_java_heap kafka_java_heap_opts kafka_max_heap",
    "kafka_heap and kafka_java_options": "kafka_service_environment_overrides",
    "kafka_internal_port": "kafka_listener_internal_port",
    "kafka_java_home": "custom_java_path",
    "kafka_java_options": "kafka_custom_java_args kafka_java_args kafka_jvm_opts kafka_opts",
    "kafka_log_dirs": "kafka_data kafka_data_dir kafka_data_dirs kafka_data_log_dirs kafka_data_path kafka_storage_dir",
    "kafka_log_file_count": "kafka_max_log_files",
    "kafka_log_levels": "kafka_log4j2_root_logger_level",
    "kafka_metadata_log_dir": "kafka_metadata_dir",
    "kafka_min_insync_replicas": "kafka_transaction_state_log_min_isr",
    "kafka_node_id": "broker_id kafka_broker_id kafka_id kafka_seq kafka_server_id",
    "kafka_port": "kafka_client_port",
    "kafka_port and kafka_address": (
        "amq_streams_broker_listeners amq_streams_kraft_listeners "
        "kafka_advertised_listeners kafka_broker_listeners kafka_custom_listeners kafka_default_listeners"
    ),
    "kafka_properties": "kafka_parameters",
    "kafka_rack": "kafka_rack_id",
    "kafka_replication_factor": (
        "kafka_default_internal_replication_factor kafka_default_replication_factor "
        "kafka_offsets_topic_replication_factor kafka_replicas kafka_transaction_state_log_replication_factor"
    ),
    "kafka_security": (
        "kafka_auth_enabled kafka_auth_scram_enabled kafka_sasl_enabled kafka_sasl_enabled_mechanisms "
        "kafka_sasl_protocol kafka_security_protocol kafka_ssl_enabled kafka_tls_enabled"
    ),
    "kafka_tls_port": "kafka_listener_tls_port kafka_ssl_port",
    "kafka_users": "kafka_listener_auth sasl_scram_users",
    "kafka_version": "amq_streams_common_product_version",
    "log_shipper_ca": "log_shipper_tls_ca",
    "node_exporter_arguments": (
        "node_exporter_collectors node_exporter_disabled_collectors node_exporter_enabled_collectors"
    ),
    "node_exporter_port and node_exporter_bind_address": "node_exporter_web_listen_address",
    "prometheus_alert_rules_files": "prometheus_rule_files",
    "prometheus_arguments": "prometheus_config_flags_extra",
    "prometheus_data_dir": "prometheus_db_dir prometheus_storage_tsdb_path",
    "prometheus_external_url": "prometheus_web_external_url",
    "prometheus_port and prometheus_bind_address": "prometheus_web_listen_address",
    "prometheus_retention_size": "prometheus_storage_retention_size",
    "prometheus_retention_time": (
        "prometheus_retention prometheus_retention_days prometheus_storage_retention prometheus_storage_retention_time"
    ),
    "prometheus_scrape_configs": "prometheus_scrape_config_files prometheus_static_targets_files prometheus_targets",
    "prometheus_scrape_interval and prometheus_external_labels": "prometheus_global",
    "the group kafka_controllers": "amq_streams_kraft_controller_quorum_voters kafka_controller_quorum_voters",
    "the groups kafka_controllers and kafka_brokers": "kafka_process_roles kafka_role",
}


def _index_other_names() -> dict[str, str]:
    hints: dict[str, str] = {}
    for ours, names in OTHER_NAMES.items():
        hints.update(dict.fromkeys(names.split(), ours))
    return hints


ELSEWHERE = _index_other_names()
ROLE_PREFIX = re.compile(r"^(kafka|amq_streams)_(broker|controller|kraft)_")
# The words that other projects use in place of ours, as in node_exporter_args.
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
# Words that our names omit, as in kafka_server_port.
SPARE = frozenset(["advertised", "broker", "custom", "extra", "jvm", "listener", "mb", "server", "size"])
_RECEIVER = re.compile(r"mail|notif|opsgenie|pagerduty|receiver|route|slack|teams|telegram|victorops|webhook")
# Many other roles use these prefixes too, so a name with one of them is reported only if there is a hint for it.
SHARED = ("", "host_")
# An inventory with more unknown names than this probably has many passwords in a vault. It is then cheaper to drop the names that
# templates use before looking for hints.
MANY = 200
CHOICE = "kafka_cluster"
RENAME = "Rename it, or use another prefix"
# What breaks unnoticed if the inventory misspells one of these variables.
MEANS = {"alertmanager_receivers": "so alerts reach no one"}


def find_hint(name: str, known: Collection[str]) -> str:
    """Return what to set instead of an unknown variable, or an empty string if nothing has the same meaning.

    Similar spelling is not enough: kafka_java_heap is not kafka_java_home.
    """
    spellings = (name.lower(), ROLE_PREFIX.sub("kafka_", name.lower()))
    for spelling in spellings:
        if spelling in known:
            return spelling
        if spelling in ELSEWHERE:
            return ELSEWHERE[spelling]
    for find in (_find_misspelt, _find_in_our_words, _find_property):
        for spelling in spellings:
            if hint := find(spelling, known):
                return hint
    return ""


def _find_misspelt(name: str, known: Collection[str]) -> str:
    """Return the variable that differs from a name only in underscores, or by typos within its words."""
    words = name.split("_")
    for variable in sorted(known):
        ours = variable.split("_")
        if "".join(words) == "".join(ours) or (len(words) == len(ours) and all(map(_is_typo, words, ours))):
            return variable
    return ""


def _is_typo(word: str, ours: str) -> bool:
    """Return whether two words are the same, except for one missing, extra or wrong letter, or swapped letters.

    A wrong letter in a word of two letters is no typo, but another word: kafka_node_ip is not kafka_node_id.
    """
    short, long = sorted((word, ours), key=len)
    if len(short) < len(long):
        return any(long[:index] + long[index + 1 :] == short for index in range(len(long)))
    differences = sum(first != second for first, second in zip(word, ours))
    return sorted(word) == sorted(ours) or (differences == 1 and len(word) > 2)


def _find_in_our_words(name: str, known: Collection[str]) -> str:
    """Return the variable that a name spells with other projects' words."""
    prefix = prefix_of(name)
    words = [WORDS.get(word, word) for word in name.removeprefix(prefix).split("_")]
    for variant in (words, [word for word in words if word not in SPARE]) if prefix not in SHARED else ():
        if f"{prefix}{'_'.join(variant)}" in known:
            return f"{prefix}{'_'.join(variant)}"
    return "alertmanager_receivers" if prefix == "alertmanager_" and _RECEIVER.search(name) else ""


def _find_property(name: str, _known: Collection[str]) -> str:
    """Return where to set a Kafka property that a name spells with underscores, such as kafka_num_partitions."""
    dotted = name.removeprefix("kafka_").replace("_", ".")
    for key in (dotted, dotted.removeprefix("server."), f"log.{dotted}") if name.startswith("kafka_") else ():
        definition = newest_definition(key)
        if definition is not None and definition.is_current and key not in RESERVED:
            return f"kafka_properties[{key}]"
    return ""


def refuse_play_variables(names: Collection[str], findings: Findings) -> None:
    """Refuse variables that a playbook sets, because the model is built only from the variables of the hosts."""
    for name in sorted(names):
        why = "set by a playbook (vars or vars_files), where it would be ignored"
        findings.problem(("", name), None, why, "Set it in the inventory, or with -e")


def refuse_cluster_choice(clusters: Mapping[str, str], readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Refuse `-e kafka_cluster=orders`, which seems to limit a run to one cluster. `clusters` maps each node to its cluster."""
    names = set(clusters.values())
    for host, cluster in clusters.items() if len(names) > 1 else ():
        if readers[host].has(CHOICE) and (chosen := str(readers[host].given(CHOICE))) != cluster:
            why = "does not select a cluster: the run would apply to all clusters"
            findings.problem(("", CHOICE), chosen, why, "Use --limit with the group of the cluster")
            return


def _find_unknown(readers: Collection[HostReader], known: Collection[str]) -> set[str]:
    """Return the unknown variables of all hosts. If there are many, leave out those that templates use."""
    unknown: set[str] = set()
    for reader in readers:
        unknown.update(name for name in reader.names() if name not in known)
    if len(unknown) <= MANY:
        return unknown
    unused: set[str] = set()
    for reader in readers:
        unused |= set(reader.names()) - reader.used_in_templates()
    return unknown & unused


def warn_unread(readers: Mapping[str, HostReader], known: Collection[str], findings: Findings) -> None:
    """Warn about each unused variable that has one of our prefixes, or for which there is a hint."""
    hosts: dict[str, list[str]] = {}
    # Look for each hint only once: most variables are set for a whole group, and a search compares all known names.
    unknown_names = _find_unknown(readers.values(), known)
    hints = {name: find_hint(name, known) for name in unknown_names if not name.startswith(("__", "ansible_"))}
    reported = {name for name, hint in hints.items() if hint or prefix_of(name) not in SHARED}
    for host, reader in readers.items():
        unread = [name for name in reader.names() if name in reported]
        used = reader.used_in_templates() if unread else set()
        for name in unread:
            if name not in used:
                hosts.setdefault(name, []).append(host)
    others: dict[tuple[tuple[str, ...], str], list[str]] = {}
    for name, where in hosts.items():
        if hint := hints[name]:
            why = "this variable is not used" + (f", {MEANS[hint]}" if hint in MEANS else "")
            for host in where:
                findings.warning("unused_variable", (host, name), None, why, f"Did you mean {hint}? {RENAME}")
        else:
            others.setdefault((tuple(where), prefix_of(name)), []).append(name)
    for (sharing, _prefix), unknown in others.items():
        why = f"{'this variable is' if len(unknown) == 1 else 'these variables are'} not used by this collection"
        fix = f"Check {'its name' if len(unknown) == 1 else 'their names'} in the roles' documentation, or use another prefix"
        for host in sharing:
            findings.warning("unused_variable", (host, list_hosts(sorted(unknown), 8)), None, why, fix)
