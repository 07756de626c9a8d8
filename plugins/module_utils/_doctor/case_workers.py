# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Put together what a cluster's Connect workers have answered."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .._connect.layout import name_mirror_connectors
from .._connect.mirror_config import matches_pattern
from .._connect.rest import STOPPED
from .._model.connect import ABSENT
from .._results.doctor import ConnectorAnswer
from .._results.mirror import MirrorAudit, MirrorLag
from .case import Case, Host


def list_serving(case: Case) -> list[Host]:
    """Return the workers that have passed their health check."""
    return [host for host in case.workers if "worker" in host.symptoms and not host.symptoms["worker"]["error"]]


def get_connectors(case: Case) -> dict[str, ConnectorAnswer]:
    """Return the connectors of the whole group, which every healthy worker knows."""
    return next((host.symptoms["worker"]["connectors"] for host in list_serving(case)), {})


def map_declared(case: Case) -> dict[str, str]:
    """Return the declared state of each connector, including those of mirrors."""
    if not case.connect:
        return {}
    states = {name: connector.state for name, connector in case.connect.connectors.items()}
    for name, mirror in case.connect.mirrors.items():
        states |= dict.fromkeys(name_mirror_connectors(name), mirror.state)
    return states


def is_active(case: Case, mirror: str) -> bool:
    """Return whether a mirror is known to exist, and is neither stopped nor switched over."""
    source = get_connectors(case).get(name_mirror_connectors(mirror)[0])
    return bool(source and source["status"]["state"] != STOPPED and not source["switched_over"])


def find_lags(case: Case) -> dict[str, tuple[Host, MirrorLag]]:
    """Return the newest measurement of each active mirror, if it is recent, with the worker that took it."""
    lags: dict[str, tuple[Host, MirrorLag]] = {}
    for host in list_serving(case):
        for name, lag in host.symptoms["worker"]["probe"].get("lags", {}).items():
            is_recent = host.symptoms["time"] - lag["time"] < case.limits.connect_probe_age_seconds
            if is_recent and is_active(case, name) and (name not in lags or lag["time"] > lags[name][1]["time"]):
                lags[name] = host, lag
    return lags


def find_audits(case: Case) -> dict[str, tuple[Host, MirrorAudit]]:
    """Return the same for the comparisons of the copies, which stopped mirrors have too."""
    audits: dict[str, tuple[Host, MirrorAudit]] = {}
    for host in list_serving(case):
        for name, audit in host.symptoms["worker"]["probe"].get("audits", {}).items():
            is_recent = host.symptoms["time"] - audit["time"] < case.limits.connect_probe_age_seconds
            if is_recent and (name not in audits or audit["time"] > audits[name][1]["time"]):
                audits[name] = host, audit
    return audits


def is_copied(case: Case, group: str, topic: str) -> bool:
    """Return whether a group's offsets in a topic are a mirror's copies, which no application uses before the switch-over."""
    for name, mirror in case.connect.mirrors.items() if case.connect else ():
        source = get_connectors(case).get(name_mirror_connectors(name)[0])
        topics = [f"{mirror.prefix}.{pattern}" for pattern in mirror.topics] if mirror.prefix else mirror.topics
        is_over = mirror.state == ABSENT or (source and source["switched_over"])
        if not is_over and _matches(mirror.groups, group) and _matches(topics, topic):
            return True
    return False


def _matches(patterns: Iterable[str], name: str) -> bool:
    return any(matches_pattern(pattern, name) for pattern in patterns)


def list_connect_gaps(case: Case) -> Iterator[str]:
    """Yield what could not be checked."""
    if case.workers and not list_serving(case):
        yield f"the connectors and mirrors of {case.name}: no healthy worker was read"
    for name in case.connect.mirrors if case.connect else ():
        if is_active(case, name) and name not in find_lags(case):
            why = "no worker that was read has a recent measurement; see journalctl -u kafka_connect_probe"
            yield f"the lag of the mirror {name} into {case.name}: {why}"
    for name, (_host, audit) in find_audits(case).items():
        if audit["unchecked"]:
            yield f"the copies of the mirror {name} into {case.name}: {audit['unchecked']}"
