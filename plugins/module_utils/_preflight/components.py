# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a host for individual components, in plays that do not run the preflight of a whole cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import chain

from ansible.module_utils.parsing.convert_bool import boolean

from .._base.problems import Advice, Problem
from .._config.certificate_owners import EXPORTER
from .._host.operating_systems import ARCHITECTURES
from .._model.model import Model
from .._model.results import HostResults
from .._results.host_report import HostCertificate
from .access import cause_of
from .external import check_agent_port, check_process
from .firewall import check_firewall
from .nodes import check_host_java, check_unread
from .services import check_ports
from .system import check_host
from .users import check_other_users

AGENT = "jmx_exporter"


def check_trust(host: str, certificates: Iterable[HostCertificate]) -> list[Problem]:
    """Check that the control node has the authorities of the lag exporter: a new one would lock it out of its cluster."""
    why = "does not have the certificate authority that signed the lag exporter's certificate"
    fix = "Copy the folder from the control node that set up this cluster, or restore it from a backup"
    return [
        Problem(host, "kafka_tls_dir", item["folder"], why, fix)
        for item in certificates
        if item["trusted"] and not set(item["trusted"]) & {authority["id"] for authority in item["authorities"]}
    ]


def check_components(
    model: Model, host: str, roles: Collection[str], results: HostResults
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of one host that was asked."""
    if "report" not in results.components_report:
        return check_unread(host, cause_of(results.components_report))
    report = results.components_report["report"]
    services = [service for service in model.services[host] if service.installed and service.component in roles]
    problems, warnings = check_host(host, report, services)
    missing = model.missing_programs.get(host, {}).get(ARCHITECTURES.get(report["machine"], ""), [])
    problems += [Problem(**problem) for problem in missing if problem["variable"].startswith(tuple(roles))]
    refused, warned = check_other_users(host, [service.user for service in services], report)
    problems, warnings = problems + refused, warnings + warned
    if EXPORTER in roles:
        problems += check_trust(host, report.get("certificates", []))
    if "kafka_connect" in roles:
        installs = results.read_variable("host_install_java")
        version = model.clusters[model.workers[host].cluster].version
        refused, warned = check_firewall(model, host, report)
        problems += refused + check_host_java(host, installs is None or boolean(installs), report, version)
        warnings += warned
    if node := model.external_nodes.get(host):
        processes = results.installations.get("processes", [])
        for refused, warned in (check_process(node, processes), check_firewall(model, host, report)):
            problems, warnings = problems + refused, warnings + warned
        for port in chain.from_iterable(service.open_ports for service in services if service.component == AGENT):
            problems += check_agent_port(node, port, report, processes)
        services = [service for service in services if service.component != AGENT]
    return problems + check_ports(host, services, report), warnings
