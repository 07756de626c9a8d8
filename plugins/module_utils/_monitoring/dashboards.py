# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which dashboards Grafana gets, and find the errors in the user's dashboards."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple, NoReturn

from .._base.values import BadValueError
from . import runbook_dashboard
from .dashboard_inputs import fill_inputs
from .dashboard_links import COUNTED, link_logs, link_runbooks
from .data_sources import UID, UID_FIX, Fault, Source
from .runbook_links import DASHBOARD

EXPORT_FIX = "Use a file that Grafana has exported as JSON, or narrow the pattern"
OF_COLLECTION = "a dashboard of the collection"
RESERVED = {
    ("uid", DASHBOARD): OF_COLLECTION,
    ("title", runbook_dashboard.TITLE.lower()): OF_COLLECTION,
    ("file name", runbook_dashboard.FILE): OF_COLLECTION,
    ("uid", "kraftops-kafka"): "the folder Kafka",
}


class DashboardFault(NamedTuple):
    """What is wrong with a file."""

    path: str
    why: str
    fix: str


@dataclass
class Selection:
    """The text of each dashboard by its file name, without the runbooks, and the findings."""

    texts: dict[str, str] = field(default_factory=dict)
    problems: list[DashboardFault] = field(default_factory=list)
    # About files of grafana_content_dir, which are installed all the same.
    warnings: list[DashboardFault] = field(default_factory=list)
    taken: dict[tuple[str, str], str] = field(default_factory=dict)

    @property
    def has_runbooks(self) -> bool:
        """Whether grafana_content_dir has a dashboard that takes the place of the runbooks."""
        return any(self.taken[claim] != owner for claim, owner in RESERVED.items() if owner == OF_COLLECTION)


def _refuse_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is not JSON")


def parse_dashboard(text: str) -> dict[str, Any]:
    """Return the dashboard in a file, without the envelope of Grafana's API; raise BadValueError if there is none."""
    try:
        data = json.loads(text, parse_constant=_refuse_constant)
    except (ValueError, RecursionError) as error:
        raise BadValueError(f"not a dashboard, because it is not JSON ({error})", EXPORT_FIX) from None
    if isinstance(data, dict) and isinstance(data.get("dashboard"), dict):
        data = data["dashboard"]
    if _is_resource(data) and "elements" not in data["spec"]:
        data = {**data["spec"], "uid": data["metadata"].get("name")}
    content = data["spec"] if _is_resource(data) else data
    if not isinstance(content, dict) or not isinstance(content.get("title"), str) or not content["title"].strip():
        raise BadValueError("not a dashboard, because it has no title", EXPORT_FIX)
    if not _is_resource(data) and not any(isinstance(content.get(key), list) for key in ("panels", "rows")):
        raise BadValueError(
            "not a dashboard, because it has no panels", "Export it from Grafana with the Classic model"
        )
    return dict(data)


def _is_resource(data: Any) -> bool:
    """Return whether data is a dashboard in Kubernetes resource format, the only format for Grafana's schema v2."""
    is_dashboard = isinstance(data, dict) and str(data.get("apiVersion")).startswith("dashboard.grafana.app/")
    return is_dashboard and all(isinstance(data.get(key), dict) for key in ("metadata", "spec"))


def write_dashboard(board: Mapping[str, Any]) -> str:
    """Return the text of a dashboard's file."""
    # Half of an emoji is valid in JSON, but not in UTF-8.
    return json.dumps(board, indent=2, ensure_ascii=False).encode("utf-8", "backslashreplace").decode() + "\n"


def drop_unused(ours: Mapping[str, str], has_workers: bool) -> dict[str, str]:
    """Leave out the dashboard of Connect if there are no workers. Its uid and file name are then free for one of the user's."""
    return {path: text for path, text in ours.items() if has_workers or not path.endswith("/kafka-connect.json")}


def select_dashboards(
    ours: Mapping[str, str], replacing: Mapping[str, str], added: Mapping[str, str], sources: Sequence[Source]
) -> Selection:
    """Return the dashboards for Grafana's folder, from the texts of files by their paths."""
    selection = Selection(taken=dict(RESERVED))
    for path, text in ours.items():
        selection.texts[posixpath.basename(path)] = text
        # These names are needed only to check added dashboards, and most runs add none.
        if added:
            selection.taken |= {(key, value.lower()): OF_COLLECTION for key, value in _identify(path, json.loads(text))}
    for path, text in replacing.items():
        selection.warnings += [DashboardFault(path, *fault) for fault in _add_file(selection, path, text, sources)]
    for path, text in added.items():
        selection.problems += [DashboardFault(path, *fault) for fault in _add_file(selection, path, text, sources)]
    return selection


def _identify(path: str, board: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    yield "file name", posixpath.basename(path)
    resource = _is_resource(board)
    uid = board["metadata"].get("name") if resource else board.get("uid")
    if uid:
        yield "uid", str(uid)
    if board:
        yield "title", (board["spec"] if resource else board)["title"].strip()


def _add_file(selection: Selection, path: str, text: str, sources: Sequence[Source]) -> list[Fault]:
    """Add a file of the user to the selection; return its faults."""
    board: dict[str, Any] = {}
    try:
        board = parse_dashboard(text)
        filled, faults = fill_inputs(board, sources)
        text = text if filled == json.loads(text) else write_dashboard(filled)
    except BadValueError as bad:
        faults = [(bad.why, bad.fix)]
    selection.texts[posixpath.basename(path)] = text
    if board and not path.endswith(".json"):
        faults.append(("Grafana reads only files whose names end in .json", "Rename it"))
    for key, value in _identify(path, board):
        if key == "uid" and not UID.fullmatch(value):
            faults.append((f"Grafana does not accept its uid {value}", UID_FIX))
        # If a uid or a title occurs twice, Grafana stops updating every dashboard of the folder.
        if owner := selection.taken.get((key, value.lower())):
            faults.append((f"its {key} {value} is already used by {owner}", f"Give it another {key}"))
        selection.taken[key, value.lower()] = path
    return faults


def complete_dashboards(
    selection: Selection, runbooks: Mapping[str, str], runbook_url: str, logs_url: str, root_path: str
) -> dict[str, str]:
    """Return all files of Grafana's folder by name: the selection with its links, and the runbooks."""
    texts = {name: _link_dashboard(text, runbooks, runbook_url, logs_url) for name, text in selection.texts.items()}
    if not selection.has_runbooks:
        texts[runbook_dashboard.FILE] = write_dashboard(runbook_dashboard.build_dashboard(runbooks, root_path))
    return dict(sorted(texts.items()))


def _link_dashboard(text: str, runbooks: Mapping[str, str], runbook_url: str, logs_url: str) -> str:
    has_logs, has_alerts = bool(logs_url) and COUNTED in text, f"/d/{DASHBOARD}?" in text or "/docs/runbooks/" in text
    if not (has_logs or has_alerts):
        return text
    try:
        board = parse_dashboard(text)
    except BadValueError:
        return text
    if has_logs:
        link_logs(board, logs_url)
    if has_alerts:
        link_runbooks(board, runbooks, runbook_url)
    return write_dashboard(board)
