# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Return values under the names that earlier releases gave them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

OLD_NAMES = {"reason": "why", "missing_loggers": "unlisted"}


def with_old_names(result: Mapping[str, Any]) -> dict[str, Any]:
    """Return a module's result with each renamed value under its old name too."""
    return {**result, **{old: result[name] for name, old in OLD_NAMES.items() if name in result}}
