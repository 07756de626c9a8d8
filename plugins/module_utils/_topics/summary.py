# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Shorten the warnings and problems of many topics."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from .._base.grouping import SEE_ALL, add_similar, group_many

UNDECLARED = "set but not declared"
# Every message begins with the name of its topic.
MESSAGE = re.compile(r"(?:topic (?=\S+ differs ))?(?P<topic>[^\s:]*)(?P<text>.*)", re.DOTALL)
# What may differ within a kind. Declared values may not: one very short retention must not hide among many moderate ones.
DETAILS = re.compile(rf"[\d.]+ (?:[KMGT]iB|bytes?)\b|{UNDECLARED}.*")


def summarize_messages(messages: Sequence[str], sizes: Mapping[str, int]) -> list[str]:
    """Return the messages, with one line for many of one kind. That line names the largest topics first."""
    lines = []
    for group in group_many(messages, _find_kind):
        worst, *others = sorted(group, key=lambda message: -sizes.get(_find_topic(message), 0))
        lines.append(add_similar(worst, [_find_topic(message) for message in others]))
    return [*lines, SEE_ALL] if len(lines) < len(messages) else lines


def _find_topic(message: str) -> str:
    return MESSAGE.sub(r"\g<topic>", message, count=1)


def _find_kind(message: str) -> str:
    text = MESSAGE.sub(r"\g<text>", message, count=1)
    return DETAILS.sub("", text).replace(_find_topic(message), "")
