# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the folders of the control node that hold the CAs, before any host is contacted."""

from __future__ import annotations

import os
from collections.abc import Mapping
from functools import partial

from .._base.problems import Findings
from .._config.certificate_owners import find_owners
from .._config.listeners import target_step
from .._files.lasting_folder import AWX_VARIABLES, find_obstacle
from .._model.model import Model
from .variable_reader import HostReader

CERTIFICATE = "ca.crt"


def check_folders(model: Model, readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Report folders that are unsuitable for a new CA, and missing files from an external CA."""
    for cluster in filter(target_step, model.clusters.values()):
        where = (cluster.name, "kafka_tls_dir")
        if cluster.tls_mode == "own":
            _check_new(where, cluster.tls_dir, readers[cluster.nodes[0]], findings)
        elif not os.path.exists(os.path.join(cluster.tls_dir, CERTIFICATE)):
            fix = "Put the certificate of your root CA there"
            findings.warning("certificate_missing", where, cluster.tls_dir, f"has no {CERTIFICATE}", fix)
    for owner in (owner for owner in find_owners(model) if owner.mode == "files"):
        if not any(os.path.exists(os.path.join(owner.folder, f"{owner.file}.{end}")) for end in ("crt", "pem")):
            fix = "Put <host>.crt and <host>.key there, as well as kafka_exporter.crt and kafka_exporter.key"
            why = "has no certificate"
            findings.warning("certificate_missing", (owner.file, "kafka_tls_dir"), owner.folder, why, fix)
    for name, group in model.connect.items():
        worker = model.workers[group.workers[0]]
        _check_new((name, "kafka_tls_dir"), worker.authority, readers[worker.name], findings)
    if model.monitoring_tls:
        _check_new(("", "monitoring_tls_dir"), model.monitoring_tls.folder, next(iter(readers.values())), findings)


def _check_new(where: tuple[str, str], folder: str, reader: HostReader, findings: Findings) -> None:
    """Check the folder of a new CA. A CI job might only validate the inventory, so it gets a warning; a real run is refused later."""
    if os.path.exists(os.path.join(folder, CERTIFICATE)):
        return
    variables = {name: reader.given(name) for name in ("inventory_dir", *AWX_VARIABLES) if reader.has(name)}
    if "inventory_dir" in variables and not os.path.isabs(folder):
        why = "missing, and the hosts do not come from an inventory file, so there is no default folder for the CA"
        findings.problem(where, None, why, f"Set {where[1]} to a folder on the control node")
    elif obstacle := find_obstacle(folder, variables):
        report = findings.problem if obstacle.is_awx else partial(findings.warning, "authority_folder")
        report(where, folder, obstacle.why, obstacle.fix)
