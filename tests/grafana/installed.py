"""The dashboards as the role writes them."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_dashboards import (
    OURS,
    match_folder,
    read_matches,
    read_runbooks,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboards import (
    complete_dashboards,
    select_dashboards,
)


def install_dashboards(runbook_url: str = "", root_path: str = "") -> dict[str, str]:
    """Return the text of each file by its name."""
    selection = select_dashboards(read_matches([match_folder(OURS)])[0], {}, {}, [])
    return complete_dashboards(selection, read_runbooks(), runbook_url, "", root_path)
