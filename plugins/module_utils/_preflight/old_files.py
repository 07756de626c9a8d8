# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check what another installation has left in /opt/kafka and /etc/kafka."""

from __future__ import annotations

from .._base.problems import Advice, Problem
from .._base.program_dirs import APART, USUAL
from .._base.text import shorten_names
from .._host.installation import find_predecessor
from .._model.model import Node
from .._results.host_report import HostReport


def check_old_files(node: Node, report: HostReport) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings. A node that is already set up only gets warnings, because moving its programs takes a restart."""
    name, old = node.name, report.get("old_files", {})
    problems, warnings = [], []
    if old.get("programs") and node.program_dir == USUAL:
        why = f"is shared with another installation ({old['programs']}), so deleting that one could delete this node's programs"
        fix = f"Set kafka_program_dir: {APART}"
        if find_predecessor(report) and not report["manifest"]:
            problems.append(Problem(name, "kafka_program_dir", USUAL, why, fix))
        else:
            fix += (
                " and run kraftops.kafka.site, which restarts the nodes one at a time, before you delete anything there"
            )
            warnings.append(Advice(name, "kafka_program_dir", USUAL, why, fix, "shared_program_dir"))
    if old.get("open_secrets"):
        why = "may have keys or passwords, and every user of the host can read them"
        fix = "Delete what is no longer needed, and restrict the rest with chmod o="
        warnings.append(Advice(name, shorten_names(old["open_secrets"]), "", why, fix, "readable_secrets"))
    return problems, warnings
