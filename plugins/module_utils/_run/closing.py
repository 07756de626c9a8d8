# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The last lines of a run: what it did, and after a first start what people need to use the cluster."""

from __future__ import annotations

import os
import shlex
from collections import Counter
from collections.abc import Mapping

from .._base.endpoint import Endpoint
from .._base.identity import LISTENER_FILES
from .._base.text import count_things, shorten_names
from .._config.listeners import list_listeners
from .._model.model import Cluster, Model
from .._model.results import RunResults, find_decision
from .._results.run_report import ClusterReport, ReportDocument
from .change_report import CHANGED, RESTARTED, STARTED, read_result

LOGINS = {"SASL_SSL": "SASL_SSL, with the mechanism {}", "SSL": "SSL, with a certificate for each client"}


def describe_run(model: Model, report: ReportDocument, results: RunResults) -> list[str]:
    """Return the last lines; `report` is the document of the run."""
    check, lines, access = report["check_mode"], [], []
    # Of these hosts, the report says what went wrong.
    failed = {host for host in results if any(line.startswith(f"{host}: ") for line in report["undone"])}
    monitoring = {host: results[host] for host in model.monitoring if host in results and host not in failed}
    for name, cluster in model.clusters.items():
        lines += describe_cluster(cluster, report["clusters"][name], results, check, not report["undone"])
        lines += describe_open_logins(model, cluster, results) + describe_unused_keys(model, cluster, results)
        lines += describe_workers(model, name, results, check)
        if not check and is_first_start(cluster, report["clusters"][name], results):
            answers = find_decision(results, "check")["answers"][name]
            access += ["", *answers, "", *describe_access(cluster, results)]
    lines += describe_monitoring(model, monitoring, check)
    addresses = describe_addresses(model, monitoring)
    if access:
        sources = " ".join(f"-i {shlex.quote(source)}" for source in next(iter(results.values())).inventories)
        return [*lines, *access, *addresses, "Next:", f"  ansible-playbook {sources} kraftops.kafka.status"]
    return lines + (addresses if not check and find_set_up(model.monitoring, monitoring) else [])


def is_first_start(cluster: Cluster, report: ClusterReport, results: RunResults) -> bool:
    """Return whether this run has started all brokers for the first time; an interrupted one may have started the controllers."""
    if any(report["nodes"][host]["result"] != STARTED for host in cluster.brokers):
        return False
    return not all(results[host].read_part("preflight", "nodes", host, "started") for host in cluster.brokers)


def describe_cluster(
    cluster: Cluster, report: ClusterReport, results: RunResults, check: bool, complete: bool
) -> list[str]:
    """Return what the run did to a cluster, in one line; nothing if it has compared none of its nodes."""
    hosts = [host for host in cluster.nodes if host in results]
    if not any(results[host].compared for host in hosts):
        return []
    counts = Counter(node["result"] for node in report["nodes"].values())
    parts = [f"{count_things(counts[word], 'node')} {word}" for word in (STARTED, RESTARTED) if counts[word]]
    if live := {change["key"] for change in report["live"]}:
        parts.append(f"{shorten_names(sorted(live))} set live")
    if counts[CHANGED]:
        parts.append(f"files {CHANGED} on {count_things(counts[CHANGED], 'node')}")
    if components := find_set_up(hosts, results):
        parts.append(f"{', '.join(components)} set up{'' if complete else ', except as listed below'}")
    if any(read_result(results[host].users_done).get("changed") for host in hosts):
        parts.append("users changed")
    if topics := _list_created_topics(cluster, results):
        parts.append(f"{count_things(len(topics), 'topic')} created")
    if not parts:
        return [f"{cluster.name}: no node {'would be' if check else 'was'} set up or restarted."]
    return [f"{cluster.name}: {'without --check: ' if check else ''}{'; '.join(parts)}."]


def describe_workers(model: Model, cluster: str, results: RunResults, check: bool) -> list[str]:
    """Return what the run did to the workers of a cluster, and name those that work for it without being in the inventory."""
    hosts = model.connect[cluster].workers if cluster in model.connect else []
    read = [results[host] for host in hosts if host in results and "need" in results[host].connect_state]
    if not read:
        return []
    counts: Counter[str] = Counter()
    strangers = set()
    for result in read:
        strangers.update(result.connect_state["strangers"])
        if (need := result.connect_state["need"]) and (check or result.read_part("connect_turn") == "done"):
            counts[STARTED if need == "start" else RESTARTED] += 1
        elif result.failure("connect"):
            counts["not finished"] += 1
    done = "; ".join(f"{count_things(count, 'worker')} {word}" for word, count in counts.items())
    lines = [
        f"{cluster}: Kafka Connect: {'without --check: ' if check and done else ''}{done or 'no worker needs a restart'}."
    ]
    if strangers:
        lines.append(
            f"{cluster}: not in the group kafka_connect, but running tasks: {shorten_names(sorted(strangers))}. "
            "Run `systemctl disable --now kafka_connect kafka_connect_probe.timer` there."
        )
    return lines


def describe_open_logins(model: Model, cluster: Cluster, results: RunResults) -> list[str]:
    """Return the logins that the run has left open. The stage of the users has said more, but long before the end of the run."""
    answers = (results[host].users_done for host in cluster.brokers if host in results)
    left = next((answer["undeclared"] for answer in answers if "undeclared" in answer), None)
    if left is None:
        return []
    lines = []
    if names := shorten_names([*left["passwords"], *left["principals"]]):
        lines.append(f"{cluster.name}: not in kafka_users, but not locked out (see above): {names}.")
    with_plain = (host for host in cluster.brokers if model.nodes[host].plain_logins)
    if skipped := shorten_names(host for host in with_plain if host not in results or not results[host].compared):
        lines.append(f"{cluster.name}: the PLAIN passwords were neither checked nor changed on {skipped}.")
    return lines


def describe_unused_keys(model: Model, cluster: Cluster, results: RunResults) -> list[str]:
    """Return the listeners' own keys that this run's restarts have put out of use. They stay, because a rollback needs them."""
    hosts: dict[str, list[str]] = {}
    for host in (host for host in cluster.brokers if host in results and results[host].turn_ready.get("cluster_id")):
        before = results[host].read_part("report", "report", "network") or {}
        used = {listener.certificate for listener in list_listeners(cluster, model.nodes[host])}
        for path in sorted(value for value in {*before.values()} - used if value.startswith(LISTENER_FILES)):
            hosts.setdefault(path, []).append(host)
    return [
        f"{cluster.name}: no listener uses the private key in {path} any more. Delete that file on {shorten_names(names)}."
        for path, names in hosts.items()
    ]


def find_set_up(hosts: list[str], results: RunResults) -> list[str]:
    """Return the components that differed on some of the hosts, and so were set up."""
    changed = []
    for host in hosts:
        if host in results:
            components = results[host].compared.get("components", {})
            changed += [name for name, component in components.items() if component["changed"]]
    return list(dict.fromkeys(changed))


def describe_monitoring(model: Model, results: RunResults, check: bool) -> list[str]:
    """Return what the run did to each monitoring host that it has compared."""
    lines = []
    for host in model.monitoring:
        if host in results and results[host].compared and host not in model.nodes and _is_monitoring(host, results):
            components = ", ".join(find_set_up([host], results))
            done = f"{'without --check: ' if check else ''}{components} set up"
            lines.append(f"{host}: {done if components else 'exporters, Prometheus and Alertmanager need no change'}.")
    return lines


def _is_monitoring(host: str, results: RunResults) -> bool:
    return "prometheus" in results[host].compared.get("components", {})


def describe_access(cluster: Cluster, results: RunResults) -> list[str]:
    """Return what an application needs to use a new cluster."""
    rows = {"bootstrap servers": ",".join(cluster.client_servers)}
    if cluster.secured:
        rows["protocol"] = LOGINS[cluster.client_protocol].format(" or ".join(cluster.mechanisms))
        rows["CA certificate"] = f"{os.path.join(cluster.tls_dir, 'ca.crt')} (give it to clients)"
        if cluster.tls_mode == "own":
            rows["CA key"] = (
                f"{os.path.join(cluster.tls_dir, 'ca.key')} (encrypt it and BACK IT UP: without it, no certificate can be renewed)"
            )
        users = []
        for host in cluster.brokers:
            if host in results:
                users += results[host].users_done.get("users", [])
        rows["users"] = shorten_names(users) or "none, so no application can log in: declare kafka_users"
    else:
        rows["protocol"] = "PLAINTEXT: everyone on the network may do everything"
    topics = _list_created_topics(cluster, results)
    rows["topics"] = shorten_names(topics) or "none: declare kafka_topics"
    return [f"Cluster {cluster.name} has started.", *_format_rows(rows)]


def describe_addresses(model: Model, results: RunResults) -> list[str]:
    """Return the addresses of Grafana and Prometheus on the hosts where this run has set them up or found them."""
    lines = []
    for host, node in model.monitoring_nodes.items():
        if host not in results or not _is_monitoring(host, results):
            continue
        rows = {}
        if server := results[host].grafana:
            scheme = "http" if server["protocol"] == "http" else "https"
            rows["Grafana"] = server["root_url"] or f"{scheme}://{Endpoint(node.address, int(server['port']))}"
        if node.prometheus_install:
            scheme = "https" if model.monitoring_tls else "http"
            rows["Prometheus"] = f"{scheme}://{Endpoint(node.address, node.prometheus_port)}"
        lines += _format_rows(rows)
    return lines


def _list_created_topics(cluster: Cluster, results: RunResults) -> list[str]:
    topics = []
    for host in cluster.brokers:
        if host in results:
            topics += results[host].topics_created.get("created", [])
    return topics


def _format_rows(rows: Mapping[str, str]) -> list[str]:
    return [f"  {name + ':':<19}{value}" for name, value in rows.items()]
