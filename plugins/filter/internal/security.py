# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters for certificates, logins and firewalls."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Literal, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._access.loaded_logins import (
    check_loaded_logins,
    find_stale_passwords,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import DAYS
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._base.text import count_things
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import target_step
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth import allow_urls
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth_sources import list_oauth_files, list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import (
    ROLE,
    drop_worker,
    explain_strangers,
    find_openings,
    list_services,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import (
    HostResults,
    find_decision,
    read_results,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._results.oauth import OAuthNeeds
from ansible_collections.kraftops.kafka.plugins.module_utils._results.preflight import AuthorityOptions
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.firewall_rules import WantedPorts


def own_authorities(model: Any) -> list[AuthorityOptions]:
    """List the CAs that the collection creates for an inventory."""
    typed = from_plain(model)
    own = [cluster for cluster in typed.clusters.values() if target_step(cluster) and cluster.tls_mode == "own"]
    authorities: list[AuthorityOptions] = [
        {"folder": cluster.tls_dir, "cluster": cluster.name, "days": cluster.tls_days} for cluster in own
    ]
    for group in typed.connect.values():
        authorities.append({"folder": typed.workers[group.workers[0]].authority, "cluster": "connect", "days": DAYS})
    if typed.monitoring_tls:
        authorities.append({"folder": typed.monitoring_tls.folder, "cluster": "monitoring", "days": DAYS})
    return authorities


def requesting_hosts(hosts: Any, hostvars: Any) -> list[str]:
    """Find the nodes and monitoring hosts that request certificates from another authority than the cluster's own."""
    return [host for host, results in read_results(hostvars, hosts).items() if _has_request(results)]


def _has_request(results: HostResults) -> bool:
    for report in (results.report.get("report", {}), results.monitoring_report.get("report", {})):
        if any(item["mode"] == "csr" for item in report.get("certificates", ())):
            return True
    return False


class UnsignedRequests(TypedDict):
    """What to print, and whether the run has to wait for the signatures."""

    lines: list[str]
    needed: bool


def unsigned_requests(hosts: Any, hostvars: Any) -> UnsignedRequests:
    """Describe the certificate requests that wait for a signature. They are `needed` if a host has no valid certificate until then."""
    waiting = []
    for results in read_results(hostvars, hosts).values():
        waiting += [answer for answer in results.requested.get("results", ()) if answer.get("reason")]
    if not waiting:
        return {"lines": [], "needed": False}
    needed = not all(answer["usable"] for answer in waiting)
    folders = ", ".join(sorted({str(Path(answer["file"]).parent) for answer in waiting}))
    verb = "is waiting" if len(waiting) == 1 else "are waiting"
    then = "run again" if needed else "run again; until then, the current certificates remain in use"
    return {
        "lines": [
            f"{count_things(len(waiting), 'certificate request')} {verb} for a signature in {folders}: "
            f"sign them, put each certificate beside its request as <name>.crt, and {then}.",
            *(f"  {Path(answer['file']).name}: certificate {answer['reason']}" for answer in waiting),
        ],
        "needed": needed,
    }


def secured_brokers(hosts: Any, hostvars: Any) -> list[str]:
    """Return the first broker of each secured cluster that takes part in the run, for a play that needs any one of them."""
    present = [str(host) for host in untag_value(hosts)]
    model = find_decision(read_results(hostvars, present), "model")
    clusters = from_plain(model).clusters.values() if model else ()
    found = (
        next((name for name in cluster.brokers if name in present), "") for cluster in clusters if cluster.has_users
    )
    return [name for name in found if name]


def oauth_needs(model: Any, host: str, java_options: Any = ()) -> OAuthNeeds:
    """List the files, JVM options and key sources that a node needs for OAUTHBEARER.

    For a node without that mechanism, the lists are empty, and its own `java_options` are unchanged.
    """
    typed = from_plain(model)
    node = typed.nodes[str(host)]
    cluster, options = typed.clusters[node.cluster], [str(option) for option in untag_value(java_options)]
    sources = list_sources(cluster, node, options)
    return {
        "files": list_oauth_files(cluster, node),
        "java_options": allow_urls(options, [source["url"] for source in sources]),
        "sources": sources,
    }


def login_check(model: Any, hostvars: Any, digest_key: str = "") -> dict[str, list[str]]:
    """Tell which brokers still accept logins that have left the inventory (`stale`), and which could not be compared (`unchecked`).

    A broker reads its listeners, mechanisms, PLAIN passwords, OAuth settings and super users only when it starts.
    """
    use_key(digest_key)
    typed = from_plain(model)
    return check_loaded_logins(typed, read_results(hostvars, typed.nodes))._asdict()


def stale_logins(declared: Any, loaded: Any) -> list[str]:
    """List the JAAS properties in which a running broker has other PLAIN passwords than the `plain_logins` of its node.

    A broker reads these passwords only when it starts. Only digests are compared.
    """
    return find_stale_passwords(untag_value(declared), untag_value(loaded))


def firewall_ports(model: Any, host: str, leaving: Any = (), without_worker: bool = False) -> WantedPorts:
    """Compute the options of firewall_rules for a host: its ports, and who may reach each.

    `leaving` are the nodes that leave their cluster in this run. With `without_worker`, the run uninstalls the host's Connect worker.
    """
    typed = drop_worker(from_plain(model), str(host)) if without_worker else from_plain(model)
    where = (typed, str(host), untag_value(leaving))
    return {
        "ports": [
            {"port": item.port, "protocol": item.protocol, "sources": item.sources} for item in find_openings(*where)
        ],
        "users": sorted({service.user for service in list_services(*where)}),
    }


def firewall_hosts(hosts: Any, hostvars: Any, detail: Literal["changed", "held"]) -> list[str]:
    """Find the hosts whose firewall has any difference (`changed`) or rules to remove (`held`), among those that were compared."""
    path = ("components", ROLE, "steps", "firewall_rules", str(detail))
    return [host for host, results in read_results(hostvars, hosts).items() if results.read_part("compared", *path)]


def firewall_obstacle(model: Any, host: str, summary: Any, leaving: Any = ()) -> str:
    """Say why no firewall rule of a node may be removed, or return an empty string.

    A node that is missing in the inventory, but is still in the `summary` of kafka_cluster_info, must not be cut off unless it is
    `leaving`.
    """
    return explain_strangers(from_plain(model), str(host), untag_value(summary), untag_value(leaving))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_firewall_hosts": firewall_hosts,
            "_firewall_obstacle": firewall_obstacle,
            "_firewall_ports": firewall_ports,
            "_login_check": login_check,
            "_oauth_needs": oauth_needs,
            "_own_authorities": own_authorities,
            "_requesting_hosts": requesting_hosts,
            "_secured_brokers": secured_brokers,
            "_stale_logins": stale_logins,
            "_unsigned_requests": unsigned_requests,
        }
