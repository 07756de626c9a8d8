# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters for the start of a run: which hosts take part, what to read from them, and which of them hold the locks."""

from __future__ import annotations

import gc
from dataclasses import asdict
from typing import Any, Literal, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import select_confirmed, split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import NextStep, list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import count_acknowledged, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.certificate_owners import (
    EXPORTER,
    find_owners,
    list_own_certificates,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._config.endpoints import set_client_protocols, set_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listener import CLIENT
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._host.operating_systems import JAVA, SYSTEMS, choose_system
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.sizes import fit_log_sizes
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import find_stopped
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import (
    find_reports,
    gather_answers,
    select_reports,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.cluster_identity import directories_of
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.components import check_components
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.monitoring import monitor_names
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.named_nodes import (
    STOPPED,
    find_named,
    refuse_skipped,
    split_limit,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.security import plan_course
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.services import find_installed, port_owners
from ansible_collections.kraftops.kafka.plugins.module_utils._results.host_report import (
    DeclaredSystem,
    Hardening,
    HostReport,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep
from ansible_collections.kraftops.kafka.plugins.module_utils._run.lock_majority import judge_answers, replaced_locks
from ansible_collections.kraftops.kafka.plugins.module_utils._tuning.tune import tune_nodes
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_answered


def running_first(hosts: Any, hostvars: Any, among: Any = None) -> list[str]:
    """Put the first host with a running Kafka before the others.

    The others keep their order, and a host without a result counts as not running. With `among`, only those hosts are kept.
    """
    kept = set(untag_value(hosts if among is None else among))
    names = [host for host in untag_value(hosts) if host in kept]
    # Every host asks this, so reading the variables of all hosts would take quadratic time.
    first = next((host for host in names if _is_running(host, hostvars)), None)
    return sorted(names, key=lambda host: host != first)


def _is_running(host: str, hostvars: Any) -> bool:
    return any(
        result.read_part("loaded", "state", "running") or result.read_part("report", "report", "kafka_active")
        for result in read_results(hostvars, [host]).values()
    )


def named_by(host: Any, limit: Any) -> bool:
    """Tell whether a limit names a host. A group or a wildcard selects a host, but does not name it."""
    return str(untag_value(host)) in split_limit(str(untag_value(limit)))


class SkippedNodes(TypedDict):
    """The refusals, and their ways out."""

    lines: list[str]
    next_steps: list[PlainNextStep]


def skipped_nodes(
    model: Any, hostvars: Any, hosts: Any, limit: Any = "", leaving: Any = (), renews: Any = False
) -> SkippedNodes:
    """Find the nodes that a run was started for, but would skip.

    A run skips nodes that are in maintenance, masked or removed. That is an error if its limit singles such a node out of its cluster,
    or if the node is `leaving`. A run that `renews` certificates also skips stopped nodes with TLS.
    """
    typed, results = from_plain(model), read_results(hostvars, hosts)
    nodes = [host for host in typed.nodes if host in results]
    skipped = dict(find_decision(results, "preflight").get("left_alone", {}))
    if renews:
        secured = [host for host in nodes if typed.clusters[typed.nodes[host].cluster].secured]
        skipped.update(dict.fromkeys(find_stopped(results, secured), STOPPED))
    named = [*find_named(typed, nodes, str(untag_value(limit)), skipped), *split_items(untag_value(leaving))]
    refusals = refuse_skipped(named, skipped)
    return {
        "lines": [f"{refusal.reason}." for refusal in refusals],
        "next_steps": list_steps(refusal.step for refusal in refusals),
    }


def preflight_questions(
    model: Any, host: str, part: Literal["kafka", "monitoring", "components"] = "kafka"
) -> dict[str, Any]:
    """Compute the options of host_info for a host.

    A host may have both Kafka and monitoring, and `part` chooses one. The part `components` asks about all its services. Of a node's
    `directories`, that of the metadata log is the first.
    """
    typed = from_plain(model)
    common = {"system": typed.systems.get(str(host), {}), "sources": list_sources(typed, str(host))}
    if part == "components":
        services = [service for service in typed.services[str(host)] if service.installed]
        return {
            **common,
            "ports": list(port_owners(services)),
            "users": list(dict.fromkeys(service.user for service in services)),
            "units": [f"{service.unit}.service" for service in services],
            "names": [monitor.address for monitor in typed.monitoring_nodes.values() if monitor.name == host],
            "certificates": [
                asdict(owner) for owner in find_owners(typed) if (owner.host, owner.file) == (host, EXPORTER)
            ],
        }
    services = find_installed(typed, str(host), monitoring=part == "monitoring")
    questions = {
        **common,
        "ports": list(port_owners(services)),
        "users": list(dict.fromkeys(service.user for service in services)),
        "certificates": [
            asdict(owner)
            for owner in find_owners(typed)
            if owner.host == host and (owner.file == EXPORTER) == (part == "monitoring")
        ],
    }
    if part == "monitoring":
        directories: list[str] = []
        for service in services:
            directories += service.directories.values()
        return {
            **questions,
            "directories": directories,
            "units": [f"{service.unit}.service" for service in services],
            "names": monitor_names(typed),
        }
    node = typed.nodes[str(host)]
    java_options = [f"-Xmx{node.heap}"]
    for options in node.java_options.values():
        java_options += options
    return {
        **questions,
        "directories": directories_of(node),
        "log_dir": node.app_log_dir,
        "java_options": java_options,
        "listener_certificates": list_own_certificates(typed.clusters[node.cluster], node),
        "plaintext_port": node.ports.get(CLIENT, 0),
        "names": sorted({other.address for other in typed.nodes_of(node.cluster)}),
        "tls_dir": typed.clusters[node.cluster].tls_dir,
    }


class HostSystem(TypedDict):
    """What roles need to know about the system of a host."""

    java_packages: list[str]
    java_home: str
    """Where those packages install Java. Both are empty on an unsupported system."""
    manager: str
    mtail_has_limit: bool
    mtail_hides_profiler: bool
    openssl_packages: list[str]
    programs: dict[str, str]
    selinux: bool
    """Whether SELinux confines rsyslog and stunnel."""
    upgrade_release: str


def host_system(report: HostReport) -> HostSystem:
    """Find the package manager and the programs of a host's operating system. The report of host_info may be empty."""
    # Only these parts are copied, because a whole report is large.
    declared: DeclaredSystem = untag_value(report["system"] or {}) if "system" in report else {}
    supported = choose_system(untag_value(report["os"]), declared) if "os" in report else None
    hardening: Hardening = untag_value(report["hardening"]) if "hardening" in report else {}
    system = supported or SYSTEMS[0]
    return {
        "java_packages": system.name_packages([JAVA]) if supported else [],
        "java_home": system.java_home(untag_value(report["machine"])) if supported else "",
        "manager": system.manager,
        "mtail_has_limit": system.mtail_has_limit,
        "mtail_hides_profiler": system.mtail_hides_profiler,
        "openssl_packages": system.name_packages(["openssl"]),
        "programs": dict(system.programs),
        "selinux": system.confines_services and bool(hardening.get("selinux")),
        "upgrade_release": system.upgrade_release,
    }


def component_verdict(model: Any, hostvars: Any, host: str, roles: Any) -> dict[str, list[str]]:
    """Check a host before single roles run on it, in a user's own play or as a host of the group kafka_external."""
    [(name, results)] = read_results(hostvars, [host]).items()
    typed = from_plain(model)
    problems, advice = check_components(typed, name, untag_value(roles), results)
    warnings, acknowledged = typed.sift_warnings(advice)
    return {
        "problems": [format_finding(asdict(problem)) for problem in problems],
        "warnings": [format_finding(warning) for warning in warnings] + count_acknowledged(acknowledged),
    }


def current_model(model: Any, hostvars: Any, secure: Any = False) -> dict[str, Any]:
    """Add the listeners that the nodes have to the model.

    The model of the inventory assumes that clusters are as secure as kafka_security says, but a running cluster may not be there yet.
    The result has the addresses by which the nodes can be reached now, and the listeners that they have after the run. With `secure`,
    the run takes the next step between plaintext and TLS.

    The nodes get the values that fit their hosts. One whose file system is too small for log files of the default size
    gets a size that fits.
    """
    typed = from_plain(model)
    reports = find_reports(gather_answers(read_results(hostvars, typed.nodes))[0])
    typed = fit_log_sizes(tune_nodes(typed, reports), reports)
    courses = {
        name: plan_course(cluster, select_reports(reports, cluster.nodes), bool(untag_value(secure)))
        for name, cluster in typed.clusters.items()
    }
    steps: dict[str, int] = {}
    for course in courses.values():
        steps.update(course.after)
    typed = set_client_protocols(typed, {name: course.client_protocol for name, course in courses.items()})
    return to_plain(set_steps(typed, steps, [name for name, course in courses.items() if course.secured]))


def lock_hosts(model: Any, hosts: Any) -> list[str]:
    """List the hosts that hold the locks for the clusters of a run, in the same order for every run.

    These are the declared controllers of each cluster with a node or worker in the run, even if they do not answer or are outside its
    limit. A run without any node or worker, such as one limited to monitoring hosts, affects all clusters.
    """
    known, run = untag_value(model), {str(host) for host in untag_value(hosts)}
    clusters, nodes = known["clusters"], run & set(known["nodes"])
    of_workers = {worker["cluster"] for host, worker in known.get("workers", {}).items() if host in run}
    controllers: list[str] = []
    for name in sorted(clusters):
        if not (nodes or of_workers) or name in of_workers or nodes & set(clusters[name]["nodes"]):
            controllers += clusters[name]["controllers"]
    return controllers


def lock_verdict(
    model: Any, results: Any, hosts: Any, majority: Any = True, broken: Any = False, optional: Any = ()
) -> dict[str, list[Any]]:
    """Decide whether a run holds the locks of its clusters.

    It needs the lock on a majority of the declared controllers. Two runs that see different parts of a cluster cannot both have one.
    Where no majority is required, only the lock of another run blocks this one.

    results: those of kafka_cluster_lock in a loop over `hosts`. A controller without a result counts as not answering.
    broken: the clusters that need no majority because the operator breaks their lock, or true for all.
    optional: the clusters that need no majority because they may be down.

    In the result, `replaced` names the owners of the locks that were replaced.
    """
    answers = {str(result["item"]): result for result in untag_value(results) if not result.get("skipped")}
    clusters, asked = untag_value(model)["clusters"], {str(host) for host in untag_value(hosts)}
    refusals: list[str] = []
    notes: list[str] = []
    steps: list[NextStep] = []
    for name in sorted(clusters):
        controllers = clusters[name]["controllers"]
        if not asked & set(controllers):
            continue
        needs_majority = (
            bool(majority)
            and name not in optional
            and not select_confirmed("kafka_break_lock", untag_value(broken), name)
        )
        verdict = judge_answers(name, controllers, answers, needs_majority)
        refusals += verdict.refusals
        notes += verdict.notes
        steps += verdict.steps
    return {"refusals": refusals, "notes": notes, "replaced": replaced_locks(answers), "next_steps": list_steps(steps)}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_component_verdict": component_verdict,
            "_current_model": current_model,
            "_host_system": host_system,
            "_lock_hosts": accept_answered(lock_hosts),
            "_lock_verdict": lock_verdict,
            "_named_by": named_by,
            "_preflight_questions": preflight_questions,
            "_running_first": running_first,
            "_skipped_nodes": skipped_nodes,
        }


# The main process loads the filters before the first action plugin, so _preload.py comes too late for the first tasks.
# Ansible loads the files of this folder in alphabetical order, so this line must end the last one.
gc.freeze()
