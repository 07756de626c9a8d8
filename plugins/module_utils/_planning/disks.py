# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A change of a running node's directories: what its turn has to do besides the restart."""

from __future__ import annotations

from dataclasses import dataclass, field

from .._base.confirmations import split_items
from .._model.model import Node
from .._model.results import HostResults
from .._results.plan import PlannedDisks


@dataclass(frozen=True)
class DiskChange:
    """All lists are data directories."""

    leaving: list[str] = field(default_factory=list)
    """Those that the process uses, and the inventory no longer lists."""
    healthy: list[str] = field(default_factory=list)
    """Those of them that have not failed, and are emptied first."""
    kept_meanwhile: list[str] = field(default_factory=list)
    """Those of them whose replicas move to directories that the process does not have yet. That takes one more restart."""
    blank: list[str] = field(default_factory=list)
    """Those that are formatted at the turn."""
    moves_metadata: bool = False

    @property
    def changes_copies(self) -> bool:
        """Whether the broker may have other copies after its restart than before."""
        return bool(self.leaving or self.blank)

    def as_dict(self) -> PlannedDisks:
        """Return it for the tasks of the turn."""
        return {
            "leaving": self.leaving,
            "healthy": self.healthy,
            "kept_meanwhile": self.kept_meanwhile,
            "blank": self.blank,
            "moves_metadata": self.moves_metadata,
        }


def find_disk_change(node: Node, results: HostResults) -> DiskChange:
    """Return the change of a node; none if it does not run."""
    if not results.read_part("loaded", "state", "running"):
        return DiskChange()
    loaded = results.read_part("loaded", "state", "properties") or results.read_part(
        "loaded", "state", "disk", "properties"
    )
    decision = results.read_part("preflight", "nodes", node.name) or {}
    used = split_items(loaded.get("log.dirs")) if node.is_broker else []
    leaving = [path for path in used if path not in node.log_dirs]
    counts = results.data.get("replicas", {})
    blank = [path for path in decision.get("added", {}).get("directories", ()) if path in node.log_dirs]
    is_growing = bool(blank or set(node.log_dirs) - set(used))
    return DiskChange(
        leaving,
        [path for path in leaving if path in counts],
        [path for path in leaving if counts.get(path) and is_growing],
        blank,
        bool(decision.get("metadata_from")),
    )
