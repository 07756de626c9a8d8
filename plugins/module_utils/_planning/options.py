# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The operator's options for a plan."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from .._base.confirmations import select_confirmed


@dataclass(frozen=True)
class Options:
    """The options of a plan; the filter cluster_plans documents them."""

    confirmed: frozenset[str] = frozenset()
    remove_unmanaged: bool = False
    everything: bool = False
    resume: str = ""
    settle: bool = False
    set_up: bool = True
    upgrade: bool = False
    old_clients: str = ""
    change_roles: frozenset[str] = frozenset()
    explain: bool = False


def read_options(given: Mapping[str, Any], cluster: str = "") -> Options:
    """Return the options of a filter call for a cluster; confirmed properties may be comma-separated text, booleans may be text."""
    return Options(
        confirmed=frozenset(select_confirmed("kafka_confirm_data_loss", given.get("confirm"), cluster)),
        remove_unmanaged=given.get("unmanaged") == "remove",
        everything=boolean(given.get("everything", False), strict=False),
        resume=str(given.get("resume") or ""),
        settle=boolean(given.get("settle", False), strict=False),
        set_up=boolean(given.get("set_up", True), strict=False),
        upgrade=boolean(given.get("upgrade", False), strict=False),
        old_clients=str(given.get("old_clients") or ""),
        change_roles=frozenset(select_confirmed("kafka_change_roles", given.get("change_roles"))),
        explain=boolean(given.get("explain", False), strict=False),
    )
