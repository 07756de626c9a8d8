# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The size limits of an inventory. A larger inventory is rejected before it is read, because a run would take too long."""

from __future__ import annotations

from typing import Any

from .._base.values import BadValueError

HOSTS = 5_000
ENTRIES = {"kafka_topics": 50_000, "kafka_users": 20_000, "kafka_acls": 100_000, "kafka_quotas": 20_000}


def check_size(name: str, value: Any) -> None:
    """Raise BadValueError if a variable has too many entries."""
    if name in ENTRIES and isinstance(value, (list, dict)) and len(value) > ENTRIES[name]:
        why = f"has {len(value)} entries, but at most {ENTRIES[name]} are supported"
        raise BadValueError(why, "Manage the rest outside the inventory: undeclared entries are left unchanged")
