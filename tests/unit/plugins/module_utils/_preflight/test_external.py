"""The id of an external node comes from its directories."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._host.storage import meta_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.external import find_node_id
from tests.unit.plugins.module_utils._adoption.found import make_process


def test_a_directory_without_a_node_id_is_passed_over(tmp_path: Path) -> None:
    (tmp_path / "meta.properties").write_text("version=0\ncluster.id=q1Sh-9_ISia_zwGINzRvyQ\n")
    process: Any = make_process(0, "broker", "/srv/data")
    process["directories"] = {str(tmp_path): meta_properties(str(tmp_path)), **process["directories"]}
    assert find_node_id(process) == 0
    del process["directories"]["/srv/data"]
    assert find_node_id(process) is None
