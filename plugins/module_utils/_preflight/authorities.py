# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replace the authority of a cluster without cutting off any host, whoever signs the certificates.

First all hosts trust both authorities, then they get certificates of the new one, and then they stop trusting the previous one. Kafka
reads both files when it starts, so each step ends with a restart of all nodes. The next step follows from what each host has.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from .._base.next_step import AGAIN, NO_LIMIT, NextStep, list_steps
from .._base.problems import Obstacle, Problem, list_hosts
from .._base.text import count_things
from .._base.units import format_duration
from .._config.certificate_owners import find_owners
from .._model.model import Model
from .._results.host_report import CertificateFacts, HostCertificate, HostReport
from .._results.preflight import AuthorityStep, ClusterCertificates
from .supplied import check_supplied

Reports = list[tuple[str, HostReport]]
Certificates = list[tuple[str, HostCertificate]]
"""Hosts with one certificate each, of one cluster."""

ADD, USE, DROP = "add", "use", "drop"
EXPLAINED = {
    ADD: "step 1 of 3: a new authority is created, and all hosts trust both. Then give the new ca.crt to all clients, and run this again",
    USE: "step 2 of 3: all hosts get certificates of the new authority. Then run this again",
    DROP: "step 3 of 3: all hosts stop trusting the previous authority. After that, clients can stop trusting it too",
}


def judge_certificates(
    model: Model, reports: Reports, outside: Container[str]
) -> tuple[list[Problem], dict[str, ClusterCertificates]]:
    """Return all problems with certificates, and for each cluster the `lines` to print and the next `step` in replacing its authority."""
    problems = check_supplied(reports, outside)
    clusters: dict[str, ClusterCertificates] = {}
    for name, cluster in model.clusters.items():
        certificates: Certificates = []
        for host, report in reports:
            certificates += [(host, item) for item in report.get("certificates", []) if item["cluster"] == name]
        if not certificates:
            continue
        problems += check_authorities(certificates)
        present = {item["file"] for _host, item in certificates}
        silent = [owner.host for owner in find_owners(model) if owner.cluster == name and owner.file not in present]
        clusters[name] = {
            "lines": describe_certificates(name, certificates, reports[0][1]["clock"]["time"]),
            "in_run": any(host in cluster.nodes and host not in outside for host, _item in certificates),
            "authority": {"folder": cluster.tls_dir, "cluster": name, "days": cluster.tls_days},
            **choose_step(name, certificates, silent),
        }
    return problems, clusters


def check_authorities(certificates: Certificates) -> Iterator[Problem]:
    """Yield why a change of ca.crt, or a certificate of another authority, would cut off a host of a cluster."""
    for name, item in certificates:
        kept, root = {authority["id"] for authority in item["authorities"]}, item["installed"].get("root")
        # Until it restarts, Kafka uses a previous certificate. Certificates from the cluster's own authority were checked before the step.
        needed = root not in kept or (item["mode"] != "own" and item["path"] in item["changed"])
        if root and needed and kept & set(item["trusted"]) and _loses_trust(certificates, kept):
            why = "no longer contains the authority that signed this host's certificate"
            fix = "Put that authority back until all hosts have certificates from the new one"
            yield Problem(name, f"{item['folder']}/ca.crt", "", why, fix)
        refusing = [other for other, its in certificates if _refuses(its, item["root"])]
        if item["root"] and item["root"] != root and refusing:
            why = f"belongs to an authority that {list_hosts(refusing)} will trust only after a restart"
            fix = "Add that authority to ca.crt, run kraftops.kafka.site with the previous certificates, and then use this certificate"
            text = "Add the new authority to ca.crt, and put the previous certificates back until this run has ended"
            yield Obstacle(name, f"{item['folder']}/{item['file']}", "", why, fix, NextStep(text, "site"))


def _loses_trust(certificates: Certificates, kept: set[str]) -> bool:
    return any(set(item["trusted"]) - kept for _name, item in certificates)


def _refuses(item: HostCertificate, root: str) -> bool:
    """Return whether a host that has a certificate may not have loaded an authority yet."""
    if not item["installed"] or item["installed"]["root"] == root:
        return False
    return root not in item["trusted"] or item["trust"] in item["changed"]


def choose_step(cluster: str, certificates: Certificates, silent: list[str]) -> AuthorityStep:
    """Return the next `step` of a change of the cluster's own authority, and a `text` that explains it.

    There is no step while some hosts have not completed the previous step, or if the change is `refused`; `next_steps` say what to do.
    `silent` are hosts that did not answer.
    """
    authorities = certificates[0][1]["authorities"]
    behind = [name for name, item in certificates if not _is_current(item)]
    refused, way_out = "", NextStep("Replace the authority by hand, as docs/certificates.md describes")
    if certificates[0][1]["mode"] != "own":
        refused = "another authority signs its certificates. Follow docs/certificates.md to replace it"
    elif any(authority["issuer"] != authority["subject"] for authority in authorities):
        refused = "its authority is an intermediate one. Follow docs/certificates.md to replace it"
    elif silent:
        refused = (
            f"{list_hosts(silent)} did not answer, and may need the previous authority. Start each such host, "
            "or remove it from the inventory"
        )
        text = f"Make {list_hosts(silent)} reachable, or remove the hosts that are gone from the inventory. Then run again with all hosts"
        way_out = NextStep(text, AGAIN, limit=NO_LIMIT)
    if refused or behind:
        text = (
            refused
            or f"first, {list_hosts(behind)} must load the current files. This run does that; then run this again"
        )
        next_steps = list_steps([way_out] if refused else [])
        return {"step": "", "text": f"{cluster}: {text}.", "refused": bool(refused), "next_steps": next_steps}
    step = ADD
    if len(authorities) > 1:
        step = USE if any(authority["waits"] for authority in authorities[1:]) else DROP
    return {"step": step, "text": f"{cluster}: {EXPLAINED[step]}.", "refused": False, "next_steps": []}


def _is_current(item: HostCertificate) -> bool:
    """Return whether a host uses exactly what the control node has for it."""
    ids = {authority["id"] for authority in item["authorities"]}
    return set(item["trusted"]) == ids and item["installed"].get("root") == item["root"] and not item["changed"]


def describe_certificates(cluster: str, certificates: Certificates, now: float) -> list[str]:
    """Return when the certificates of a cluster and its authorities expire, as readable lines."""
    authorities = certificates[0][1]["authorities"]
    names = {authority["id"]: authority["subject"] for authority in authorities}
    lines = [
        f"  {name}: {_describe_end(item['installed'], now)}, signed under {names.get(item['installed']['root'], 'another authority')}"
        if item["installed"]
        else f"  {name}: no certificate yet"
        for name, item in certificates
    ]
    title = f"{cluster}: {count_things(len(certificates), 'certificate')}, files in {certificates[0][1]['folder']}"
    return [title, *lines, *(f"  authority {item['subject']}: {_describe_end(item, now)}" for item in authorities)]


def _describe_end(certificate: CertificateFacts, now: float) -> str:
    left = certificate["ends"] - now
    return f"expires in {format_duration(left)}" if left > 0 else "has expired"
