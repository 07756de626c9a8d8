# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide what a worker's restart must not break. Connectors and tasks are both called jobs here, as in Connect's own code."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from .._model import connect as model
from .._results.connect import DeclaredConnector
from .connector_plan import add_aliases, list_plugins
from .logins import list_files
from .rest import PAUSED, RUNNING, STOPPED, LiveConnector, Status

Connectors = Mapping[str, LiveConnector]


def select_watched(live: Connectors, declared: Iterable[DeclaredConnector]) -> Connectors:
    """Leave out the connectors that this run ends, or gives new secrets: with the old ones, they may be unable to start again."""
    watched = dict(live)
    for connector in declared:
        if found := live.get(connector["name"]):
            old, new = (set(list_files(" ".join(config.values()))) for config in (found.config, connector["config"]))
            if connector["state"] != model.RUNNING or old - new:
                del watched[connector["name"]]
    return watched


def list_jobs(live: Connectors) -> dict[str, Status]:
    """Return the status of each connector and task, by its name for people."""
    jobs = {}
    for name, connector in live.items():
        jobs[f"connector {name}"] = connector.status
        jobs |= {f"task {number} of {name}": status for number, status in connector.tasks.items()}
    return jobs


def find_lost(ran: Collection[str], live: Connectors, healthy: Collection[str]) -> dict[str, Status]:
    """Return the jobs that ran, and now run on no healthy worker. Those that someone has deleted, paused or stopped are not lost."""
    lost = {}
    for name, status in list_jobs(live).items():
        is_running = status.state == RUNNING and status.worker in healthy
        if name in ran and not is_running and status.state not in (PAUSED, STOPPED):
            lost[name] = status
    return lost


def find_orphans(
    live: Connectors, declared: Iterable[DeclaredConnector], before: Iterable[str], after: Iterable[str]
) -> list[str]:
    """Return the connectors that stay and name a class that a worker had `before` but lacks `after`, each with that class."""
    leaving = {connector["name"] for connector in declared if connector["state"] == model.ABSENT}
    gone = add_aliases(before) - add_aliases(after)
    orphans = []
    for name in sorted(live.keys() - leaving):
        used = list_plugins(live[name].config)
        orphans += [f"{name} ({missing})" for missing in sorted(used & gone)]
    return orphans


def find_strangers(live: Connectors, urls: Iterable[str]) -> list[str]:
    """Return the addresses of workers that run jobs and have none of these URLs. Ports are ignored, because a roll may change them."""
    known = {url.partition("://")[2].rpartition(":")[0] for url in urls}
    busy = {status.worker.rpartition(":")[0] for status in list_jobs(live).values() if status.state == RUNNING}
    return sorted(busy - known)
