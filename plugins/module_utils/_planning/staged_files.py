# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stage server.properties of a running node before its turn: everything except properties that need a restart."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Optional

from .._base.secrets import DIGEST
from .._config.synonyms import Properties
from .._results.plan import StagedFile
from .facts import with_known_secrets
from .phase import Phase


def stage_files(phase: Phase, on_disk: Mapping[str, dict[str, str]], hosts: Iterable[str]) -> dict[str, StagedFile]:
    """Return the properties that each file defers, by host, without hosts whose whole file must wait for their turn."""
    files = {host: stage_file(phase.properties[host], on_disk[host], phase.deferred[host]) for host in hosts}
    return {host: staged for host, staged in files.items() if staged is not None}


def stage_file(desired: Properties, on_disk: dict[str, str], deferred: list[str]) -> Optional[StagedFile]:
    """Return the properties that a node's file must defer (`deferred`) and their `previous` values, never a secret.

    None when an old secret would have to stay: it is not known here, so the node's turn writes the whole file.
    """
    current = with_known_secrets(on_disk, dict(desired))
    waiting = [key for key in deferred if current.get(key) != desired.get(key)]
    previous = {key: current[key] for key in waiting if key in current}
    if any(DIGEST.fullmatch(value) for value in previous.values()):
        return None
    return {"deferred": waiting, "previous": previous}


def apply_stage(desired: dict[str, str], staged: StagedFile) -> dict[str, str]:
    """Return the properties for a node's file before its turn; `staged` is what stage_file returned."""
    return {**{key: value for key, value in desired.items() if key not in staged["deferred"]}, **staged["previous"]}
