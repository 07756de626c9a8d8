# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the options of doctor.yml and what_if.yml."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterable, Iterator

from .._base.problems import Problem
from .._base.text import shorten_names
from .._model.model import Model

HOSTS, RACK = "kafka_what_if_hosts", "kafka_what_if_rack"


def check_question(model: Model, hosts: Iterable[str], racks: Iterable[str]) -> list[Problem]:
    """Return the hosts and racks that the inventory does not have."""
    known = sorted({node.rack for node in model.nodes.values() if node.rack})
    return [*_check_names(HOSTS, hosts, list(model.nodes), "Kafka node"), *_check_names(RACK, racks, known, "rack")]


def _check_names(variable: str, names: Iterable[str], known: Collection[str], what: str) -> Iterator[Problem]:
    for name in (name for name in names if name not in known):
        near = "".join(f"Did you mean {other}? " for other in difflib.get_close_matches(name, known, n=1))
        fix = (
            f"{near}Use one of {shorten_names(known, 12)}" if known else f"Set kafka_rack on the nodes, or use {HOSTS}"
        )
        yield Problem("", variable, name, f"the inventory has no such {what}", fix)
