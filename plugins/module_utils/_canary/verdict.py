# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide from a round of the canary whether a rolling restart may go on."""

from __future__ import annotations

from collections.abc import Collection

from .result import CONNECT, LOGIN, NO_COORDINATOR, TLS, Probe, Round

BEFORE, BACK, AFTER = "before", "back", "after"


def judge_round(found: Round, gate: str, target: int, failed_before: Collection[int] = ()) -> list[Probe]:
    """Return the failures that count at a gate of the turn of `target`."""
    own = [probe for probe in found.failures if probe.node_id == target]
    if gate == BEFORE:
        # A broker that fails may always restart, because that may be its repair. So may a dedicated controller, which serves no client.
        is_usable = not own and any(probe.node_id == target for probe in found.probes)
        return [probe for probe in found.failures if is_usable and probe.node_id != NO_COORDINATOR]
    if gate == BACK:
        # This failure rolls the node back, so it must be new, and not one that other nodes can cause.
        return [probe for probe in own if target not in failed_before and probe.stage in (CONNECT, TLS, LOGIN)]
    return [probe for probe in found.failures if probe in own or probe.node_id not in failed_before]
