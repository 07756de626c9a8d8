# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The way out of a refusal, as plain data."""

from __future__ import annotations

from typing import TypedDict


class PlainNextStep(TypedDict):
    """A NextStep as the action refuse takes it."""

    text: str
    playbook: str
    variables: dict[str, str]
    limit: str
    tags: str
    instead: bool
