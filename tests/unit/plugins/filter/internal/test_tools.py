"""The filter tools."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import FilterModule
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tool_connection import find_routes
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import MARK, tool_files


def test_tools(fleet: Any) -> None:
    fleet.model["clusters"]["orders"]["bootstrap"] = ["broker-1:9092"]
    result = FilterModule().filters()["_tools"](fleet.whole_model(), "broker-1", "/opt/jdk/bin/java")
    model = from_plain(fleet.whole_model())
    node, cluster = model.nodes["broker-1"], model.clusters["orders"]
    files = tool_files(node, cluster, "/opt/jdk/bin/java", find_routes(model, model.nodes["broker-1"]))
    assert result == {"problems": [], "warnings": [], "files": files, "stale": {"/usr/local/bin/kafka-*": MARK}}
    assert [MARK in one["content"] for one in files if one["path"].startswith("/usr/local/bin/")] == [True] * (
        len(files) - 1
    )
    assert "exec /opt/jdk/bin/java " in result["files"][1]["content"]
    assert "target=--bootstrap-server servers=broker-1:9092" in result["files"][1]["content"]


def test_another_folder_gets_a_script_that_calls_each_tool(fleet: Any) -> None:
    result = FilterModule().filters()["_tools"](fleet.whole_model(), "broker-1", "java", "/usr/sbin")
    files = {file["path"]: file["content"] for file in result["files"]}
    assert files["/usr/sbin/kafka-topics"].endswith(f'{MARK}\nexec /usr/local/bin/kafka-topics "$@"\n')
    assert list(result["stale"]) == ["/usr/local/bin/kafka-*", "/usr/sbin/kafka-*"]
