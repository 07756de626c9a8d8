# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that configure Prometheus, Alertmanager, Grafana, the lag exporters and the canary."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from ipaddress import ip_address
from types import MappingProxyType
from typing import Any, Optional

from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import SETTINGS_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.canary import find_settings
from ansible_collections.kraftops.kafka.plugins.module_utils._files.marked_yaml import has_secrets, write_mapping
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_dashboards import read_runbooks
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_exporter_ports import keep_ports
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import rule_settings as _rule_settings
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import scrape_targets as _scrape
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.alertmanager import (
    Inhibition,
    Wishes,
    build_configuration,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.config_secrets import is_secret
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboard_links import link_logs
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboards import write_dashboard
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.data_sources import name_file, write_source
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.grafana_access import (
    GrafanaAccess,
    describe_access,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.rule_text import RECORD
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.web_addresses import (
    list_web_options,
    resolve_root_url,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import find_unchanged_exporters
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel
from ansible_collections.kraftops.kafka.plugins.plugin_utils import _rule_files


class ScrapeTargets(PlainFindings):
    """The targets of all jobs."""

    jobs: dict[str, list[_scrape.Target]]
    exporters: dict[str, str]


def scrape_targets(model: PlainModel, hostvars: Any = None) -> ScrapeTargets:
    """Compute the scrape targets of Prometheus by job, and the URL of each host's node_exporter.

    Without `hostvars`, every node_exporter is as the inventory says.
    """
    typed = from_plain(model)
    unchanged = find_unchanged_exporters(read_results(hostvars or {}, typed.nodes))
    jobs = _scrape.scrape_targets(typed, unchanged)
    return {"jobs": jobs, "exporters": _scrape.find_exporters(jobs), **Findings().plain()}


def prometheus_rules(
    sources: Mapping[str, str],
    model: PlainModel,
    settings: _rule_settings.RuleOptions,
    render: bool = True,
    added: Optional[Mapping[str, str]] = None,
) -> dict[str, Any]:
    """Build the Prometheus rule files from the text of the collection's rules, and scale the scrape interval and timeout.

    Without `render`, the filter only checks the settings, which takes much less time. `added` has the text of the user's own rule
    files, because some intermediate series are recorded only if those use them.
    """
    findings = Findings()
    given = untag_value(settings)
    # Without plain(), because rules may contain {{ }} of Prometheus' own templates.
    parsed = _rule_files.parse({str(name): str.__str__(text) for name, text in sources.items()})
    chosen = _rule_settings.check_settings(given, _rule_files.thresholds(parsed), findings)
    pace = _rule_settings.scale_pace(given, chosen.scale, findings)
    chosen = replace(chosen, used_records=frozenset(RECORD.findall("\n".join((added or {}).values()))))
    chosen = replace(chosen, values={**_rule_settings.find_limits(given, pace), **chosen.values})
    groups = _rule_files.build_groups(
        parsed, from_plain(model), replace(chosen, runbooks=read_runbooks() if render else {}), findings
    )
    files = _rule_files.format_files(groups) if render else {}
    messages = findings.plain()
    return {"files": files, **pace, **messages, "lines": [format_finding(problem) for problem in messages["problems"]]}


EMPTY: Mapping[str, Any] = MappingProxyType({})


def alertmanager_config(
    receivers: Any,
    *,
    watchdog: Mapping[str, Any] = EMPTY,
    smtp: Mapping[str, Any] = EMPTY,
    timings: Mapping[str, Mapping[str, str]] = EMPTY,
    inhibitions: Sequence[Inhibition] = (),
    secrets_dir: str = Wishes.secrets_dir,
) -> dict[str, Any]:
    """Build the configuration of Alertmanager. Invalid receivers are reported and omitted.

    watchdog: Alertmanager's own lists for the alert Watchdog, such as `webhook_configs`.
    smtp: Alertmanager's `smtp_*` settings without the prefix.
    timings: `group_wait`, `group_interval` and `repeat_interval` for each severity, and for `watchdog`.

    Each secret that Alertmanager can read from a file goes into one of the files `secrets`. The others are marked in the `text`, so
    that a diff hides them, and make it `private`.
    """
    findings = Findings()
    wishes = Wishes(
        receivers=untag_value(receivers),
        watchdog=untag_value(watchdog),
        smtp=untag_value(smtp),
        timings=untag_value(timings),
        inhibitions=untag_value(inhibitions),
        secrets_dir=untag_value(secrets_dir),
    )
    config, secrets = build_configuration(wishes, findings)
    messages, text = findings.plain(), write_mapping(config, is_secret)
    return {
        "config": config,
        "text": text,
        "private": has_secrets(text),
        "secrets": secrets,
        "lines": [format_finding(problem) for problem in messages["problems"]],
        **messages,
    }


def advertised_address(address: str, bound: str, names: Any) -> str:
    """Find the IP address that a host tells its peers, or an empty string if its name resolves only to a loopback address there.

    Alertmanager accepts no name as its advertised address, and by itself finds only a private IPv4 address. `bound` is the address that
    it is bound to, and `names` is what host_info has resolved on that host.
    """
    resolved = sorted(names.get(address, {}).get("addresses", []), key=lambda text: (":" in text, text))
    return next((str(text) for text in (address, bound, *resolved) if _is_usable(str(text))), "")


def _is_usable(text: str) -> bool:
    try:
        found = ip_address(text)
    except ValueError:
        return False
    return not (found.is_unspecified or found.is_loopback or found.is_link_local)


def web_options(external_url: Any, arguments: Any) -> list[str]:
    """List the options of Prometheus or Alertmanager for its external URL, which may be empty.

    If the URL has a path, the options keep the program's own addresses at `/`. The user's `arguments` may set the URL or route prefix.
    """
    return list_web_options(str(external_url), [str(argument) for argument in arguments])


def grafana_access(settings: Mapping[str, Any]) -> GrafanaAccess:
    """Tell from the settings of grafana.ini how a client on Grafana's host can use it.

    Behind a proxy or with single sign-on, Grafana may answer under a `path`, accept no password (`login`), and create no
    `administrator`.
    """
    return describe_access(settings)


def grafana_address(node: Any, root_url: Any, server: Any) -> str:
    """Find the address at which people open Grafana, without a trailing slash.

    The section `server` of grafana_settings fills the placeholders of the root URL. If that URL is empty, or only Grafana can resolve
    it, the result is the address on the monitoring host.
    """
    own = Endpoint(str(node["address"]), int(node["grafana_port"]))
    return resolve_root_url(str(root_url), own, untag_value(server))


def grafana_data_sources(entries: Any, folder: str, group: str) -> list[dict[str, Any]]:
    """Return the provisioning file of each data source, as config_files takes it.

    Grafana gets every text as it is written, also one with a dollar sign.
    """
    private = {"group": str(group), "mode": "0640", "sensitive": True}
    return [
        {"path": f"{folder}/{name_file(entry)}", "content": write_source(entry), **private}
        for entry in untag_value(entries)
    ]


def logs_link(content: str, url: str) -> str:
    """Add a link to a log search after each link of a dashboard that leads to the event counts of a node.

    The URL may have Grafana's placeholders, such as `${__field.labels.instance}`.
    """
    if not url:
        return content
    board = json.loads(content)
    link_logs(board, str(url))
    return write_dashboard(board)


# Every release writes it, whichever exporter runs; unlike a listener, it is there while the exporter is down.
PORT = re.compile(rb"^http_port = (\d+)$", re.MULTILINE)


def with_exporter_ports(model: Any, files: Any) -> dict[str, Any]:
    """Return the model with the ports that the lag exporters already have on the monitoring host.

    This applies to several clusters without a kafka_exporter_port of their own. A new one gets the first free port. `files` are the
    results of slurp for the exporters' configuration files, with the cluster's name in `item`.
    """
    texts = {file["item"]: base64.b64decode(file.get("content", "")) for file in untag_value(files, templated=False)}
    existing = {name: int(found[1]) for name, text in texts.items() if (found := PORT.search(text))}
    return to_plain(keep_ports(from_plain(model), existing))


def canary_settings(model: Any) -> list[dict[str, Any]]:
    """Return how the canary reaches each cluster. It uses the listener for clients that all brokers have throughout the run."""
    return [asdict(settings) for settings in find_settings(from_plain(model))]


def canary_hosts(hosts: Any, hostvars: Any, monitors: Any) -> dict[str, list[str]]:
    """Return the hosts that set the canary up, or remove it.

    These are the `monitors`, and one of the `brokers` of each cluster, preferably one that runs. `all` adds an idle Kafka node, because
    Ansible ends the whole run if a play loses all its hosts. A cluster is `unreached` if its canary is to be removed, but it has no
    broker in the run.
    """
    nodes, names = ([str(host) for host in untag_value(given)] for given in (hosts, monitors))
    results = read_results(hostvars, [*names, *nodes])
    plain = find_decision(results, "model")
    if not plain:
        return {"monitors": [], "brokers": [], "all": [], "unreached": []}
    model = from_plain(plain)
    compared = {
        name: results[name].read_part("compared", "components", "kafka_canary") for name in names if name in results
    }
    differing = [name for name, component in compared.items() if component and component["changed"]]
    # Its password is not a step, so the comparison does not know it.
    probing = [
        name for name in model.monitoring[:1] if name in names and any(item.canary for item in model.clusters.values())
    ]
    changes: list[str] = []
    for name in differing:
        changes += compared[name].get("lines", [])
    brokers, unreached = [], []
    for cluster in (item for item in model.clusters.values() if item.canary or differing):
        present = [name for name in cluster.brokers if name in nodes]
        running = (name for name in present if results[name].read_part("report", "report", "kafka_active"))
        brokers += [next(running, present[0])] if present else []
        if not present and not cluster.canary and f"remove {SETTINGS_FILE.format(cluster.name)}" in changes:
            unreached.append(cluster.name)
    chosen = sorted({*differing, *probing})
    idle = [name for name in nodes if name not in chosen][:1] if chosen or brokers else []
    playing = list(dict.fromkeys([*chosen, *brokers, *idle]))
    return {"monitors": chosen, "brokers": brokers, "all": playing, "unreached": unreached}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_advertised_address": advertised_address,
            "_alertmanager_config": alertmanager_config,
            "_canary_hosts": canary_hosts,
            "_canary_settings": canary_settings,
            "_grafana_access": grafana_access,
            "_grafana_address": grafana_address,
            "_grafana_data_sources": grafana_data_sources,
            "_logs_link": logs_link,
            "_prometheus_rules": prometheus_rules,
            "_scrape_targets": scrape_targets,
            "_web_options": web_options,
            "_with_exporter_ports": with_exporter_ports,
        }
