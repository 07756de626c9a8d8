# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose the mirror of a switch-over, and the hosts that it needs."""

from __future__ import annotations

from collections.abc import Collection

from .._base.next_step import AGAIN, NextStep, list_steps
from .._base.text import shorten_names
from .._model.connect import ABSENT
from .._model.model import Model
from .._results.switch_over import SwitchScope

OPTION = "kafka_switch_over_mirror"


def find_scope(model: Model, wanted: str, hosts: Collection[str]) -> SwitchScope:
    """Return the scope of a run on `hosts`. `wanted` is a mirror's name, `<target>:<name>`, or empty for the only mirror."""
    declared = []
    for target, connect in model.connect.items():
        declared += [(target, name) for name in connect.mirrors]
    present = [(target, name) for target, name in declared if model.connect[target].mirrors[name].state != ABSENT]
    chosen = [(target, name) for target, name in present if wanted in ("", name, f"{target}:{name}")]
    # The denial outlasts its mirror, and a cancellation lifts it.
    chosen = chosen or [(target, name) for target, name in declared if wanted == f"{target}:{name}"]
    if len(chosen) != 1:
        steps = [
            NextStep(f"To switch over to {target} with {name}", AGAIN, {OPTION: f"{target}:{name}"})
            for target, name in present
        ]
        return {
            "msg": f"{OPTION} = {wanted}: must name one mirror, but matches {len(chosen)}.",
            "next_steps": list_steps(steps or [NextStep("Declare a mirror in kafka_mirrors, and start it", "site")]),
        }
    [(target, name)] = chosen
    source, workers = model.connect[target].mirrors[name].source_cluster, model.connect[target].workers
    source_brokers, target_brokers = _list_secured(model, source), _list_secured(model, target)
    if missing := sorted({*workers, *source_brokers, *target_brokers} - {*hosts}):
        step = NextStep("Run again with all nodes and workers", AGAIN, limit="kafka,kafka_connect")
        return {
            "msg": f"--limit excludes {shorten_names(missing)}, which the switch-over needs.",
            "next_steps": list_steps([step]),
        }
    return {
        "mirror": name,
        "source": source,
        "target": target,
        "workers": workers,
        "source_brokers": source_brokers,
        "target_brokers": target_brokers,
        "locked": [model.clusters[cluster].nodes[0] for cluster in (source, target) if cluster in model.clusters],
    }


def _list_secured(model: Model, name: str) -> list[str]:
    """Leave out found clusters: if topics without ACLs are open there, a denial would also lock out their readers."""
    cluster = model.clusters.get(name)
    return cluster.brokers if cluster and cluster.secured and not cluster.is_found else []
