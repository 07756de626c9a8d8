# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes that a run was started for, but would skip. That is an error, unlike skipping a node in a run on a whole cluster."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping

from .._base.next_step import AGAIN, NextStep, Refusal
from .._model.model import Model
from .maintenance import MAINTENANCE, MASKED, REMOVED

STOPPED = "not running"


def split_limit(limit: str) -> set[str]:
    """Return the patterns of a limit. Colons separate them too, but may also be part of an IPv6 address."""
    return {*re.split(r"[,:\s]+", limit), *re.split(r"[,\s]+", limit)}


def find_named(model: Model, hosts: Collection[str], limit: str, skipped: Collection[str]) -> Iterator[str]:
    """Yield the nodes that a limit singles out of their cluster: by name, or because the run would skip all others that it selects."""
    names = split_limit(limit)
    for cluster in model.clusters.values() if limit else ():
        chosen = [host for host in cluster.nodes if host in hosts]
        if len(chosen) < len(cluster.nodes) and set(chosen) <= set(skipped):
            yield from chosen
        elif len(chosen) < len(cluster.nodes) or len(chosen) == 1:
            yield from (host for host in chosen if host in names)


def refuse_skipped(named: Iterable[str], skipped: Mapping[str, str]) -> list[Refusal]:
    """Return a refusal for each named node that is skipped; `skipped` has the reasons."""
    hosts = [host for host in dict.fromkeys(named) if host in skipped]
    return [
        Refusal(f"{host}: {skipped[host]}, so this run would skip it", _advise(host, skipped[host])) for host in hosts
    ]


def _advise(host: str, why: str) -> NextStep:
    steps = {
        MAINTENANCE: NextStep(f"If {host} may be changed again, remove its kafka_maintenance", AGAIN),
        MASKED: NextStep(
            f"If {host} may be changed again, unmask its unit (systemctl unmask --runtime kafka.service)", AGAIN
        ),
        REMOVED: NextStep(
            f"Delete {host} from the inventory. Only to add it to its cluster again", "replace", {"kafka_replace": host}
        ),
        STOPPED: NextStep(f"Start {host}, which also renews any certificate that is due", "site", limit=host),
    }
    return steps[why]
