# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the filter oauth_needs returns, and the module kafka_oauth_check takes from it."""

from __future__ import annotations

from typing import TypedDict


class KeySource(TypedDict):
    """Where a node loads a token issuer's keys, and how it connects."""

    url: str
    ca_file: str
    verify: bool
    proxy: str


class OAuthNeeds(TypedDict):
    """What a node needs to verify tokens."""

    files: list[dict[str, str]]
    java_options: list[str]
    sources: list[KeySource]
