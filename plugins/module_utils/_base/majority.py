# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The size of a quorum's majority."""

from __future__ import annotations


def count_majority(voters: int) -> int:
    """Return how many of the voters must agree."""
    return voters // 2 + 1
