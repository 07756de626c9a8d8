# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Do for a dashboard that was exported for sharing what Grafana's import does, and its provisioning does not."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Optional

from .dashboard_links import walk_mappings
from .data_sources import Fault, Source

PLACEHOLDER = re.compile(r"\$\{([^{}]+)\}")
# Every Grafana has these, by type and uid.
BUILT_IN = (Source("Expression", "__expr__", "__expr__"), Source("-- Grafana --", "grafana", "grafana"))
RENAMED_TYPES = {"postgres": "grafana-postgresql-datasource", "testdata": "grafana-testdata-datasource"}
OF_EXPORT = ("__inputs", "__requires", "__elements")


def fill_inputs(board: dict[str, Any], sources: Sequence[Source]) -> tuple[dict[str, Any], list[Fault]]:
    """Return a copy of a dashboard with its inputs filled in, and a fault for each one that is used and cannot be filled."""
    inputs = {**dict(_guess_inputs(board)), **{str(item.get("name")): item for item in _list(board.get("__inputs"))}}
    faults: dict[str, Fault] = {}

    def fill(placeholder: re.Match[str]) -> str:
        name = placeholder[1]
        if name not in inputs:
            return placeholder[0]
        if inputs[name].get("type") != "datasource":
            if inputs[name].get("value") is None:
                faults[name] = (f"its input {name} has no value", "Set its value under __inputs in the file")
            return str(inputs[name].get("value"))
        wanted = str(inputs[name].get("pluginId") or "")
        source = _find_source(wanted, sources)
        if source is None:
            faults[name] = _explain_missing(name, wanted)
        return source.uid if source else placeholder[0]

    def copy(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: copy(item) for key, item in _inline_panel(value, board.get("__elements")).items()}
        if isinstance(value, list):
            return [copy(item) for item in value]
        return PLACEHOLDER.sub(fill, value) if isinstance(value, str) else value

    filled: dict[str, Any] = copy({key: value for key, value in board.items() if key not in OF_EXPORT})
    _choose_sources(filled, sources)
    return filled, list(faults.values())


def _choose_sources(board: dict[str, Any], sources: Sequence[Source]) -> None:
    """Set each selector of data sources. An export forgets the choice, and Grafana would then take any of the type."""
    for variable in _list_variables(board):
        is_unset = variable.get("type") == "datasource" and not variable.get("current") and not variable.get("regex")
        if is_unset and (source := _find_source(str(variable.get("query")), sources)):
            variable["current"] = {"text": source.name, "value": source.uid}


def _list(value: Any) -> list[dict[str, Any]]:
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def _list_variables(board: dict[str, Any]) -> list[dict[str, Any]]:
    templating = board.get("templating")
    return _list(templating.get("list")) if isinstance(templating, dict) else []


def _guess_inputs(board: dict[str, Any]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the inputs of a file that has lost its `__inputs`: data sources such as ${DS_PROMETHEUS} that are no variable."""
    variables = {str(variable.get("name")) for variable in _list_variables(board)}
    types: dict[str, str] = {}
    for reference in (part["datasource"] for part in walk_mappings(board) if "datasource" in part):
        known = reference if isinstance(reference, dict) else {"uid": reference}
        placeholder = PLACEHOLDER.fullmatch(str(known.get("uid")))
        if placeholder and placeholder[1].startswith("DS_") and placeholder[1].partition(":")[0] not in variables:
            name = placeholder[1]
            types[name] = known.get("type") or types.get(name) or ("prometheus" if "PROM" in name else "")
    for name, kind in types.items():
        yield name, {"type": "datasource", "pluginId": kind}


def _find_source(kind: str, sources: Sequence[Source]) -> Optional[Source]:
    wanted = RENAMED_TYPES.get(kind, kind)
    fitting = (source for source in (*sources, *BUILT_IN) if RENAMED_TYPES.get(source.type, source.type) == wanted)
    return next(fitting, None)


def _explain_missing(name: str, kind: str) -> Fault:
    by_hand = f"eplace ${{{name}}} in the file with the uid of a data source"
    if not kind:
        return f"its input {name} does not say which type of data source it needs", f"R{by_hand}"
    return f"its input {name} needs a data source of type {kind}", f"Add one to grafana_datasources, or r{by_hand}"


def _inline_panel(panel: dict[str, Any], elements: Any) -> dict[str, Any]:
    """Return a library panel that came with the export as an ordinary one, because provisioning creates no library."""
    reference = panel.get("libraryPanel")
    if not isinstance(reference, dict):
        return panel
    for element in _list(list(elements.values()) if isinstance(elements, dict) else elements):
        if element.get("uid") == reference.get("uid") and isinstance(element.get("model"), dict):
            return {key: value for key, value in {**element["model"], **panel}.items() if key != "libraryPanel"}
    return panel
