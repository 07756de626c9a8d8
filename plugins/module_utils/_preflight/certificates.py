# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the control node has the certificate authority of a cluster."""

from __future__ import annotations

from .._base.identity import find_certificates
from .._base.problems import Problem
from .._config.listeners import find_step
from .._model.model import FOUND, Cluster
from .._results.host_report import HostReport


def check_certificates(cluster: Cluster, reports: dict[str, HostReport]) -> list[Problem]:
    """Return the problems of one cluster. A report has C(trust) from the host and C(authority) from the control node."""
    problems: list[Problem] = []
    if cluster.security == FOUND:
        return problems
    for name, report in reports.items():
        problems += [Problem(name, path, "", why, fix) for path, why, fix in report.get("listener_findings", ())]
        # On the way back to plaintext, a cluster still needs its certificates.
        if cluster.security == "plaintext" and not find_step(report.get("network") or {}, cluster.listener_names):
            continue
        trusted = find_certificates(report.get("trust", ""))
        if trusted and not trusted & find_certificates(report.get("authority") or ""):
            why = "does not have the certificate authority that signed this node's certificate"
            fix = "Copy the folder from the control node that set up this cluster, or restore it from a backup"
            problems.append(Problem(name, "kafka_tls_dir", cluster.tls_dir, why, fix))
    return problems
