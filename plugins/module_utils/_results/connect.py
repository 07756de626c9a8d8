# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the inventory declares for a group of Connect workers, as tasks get it."""

from __future__ import annotations

from typing import TypedDict


class DeclaredConnector(TypedDict):
    """A connector with its complete config, in which references stand for secrets."""

    name: str
    state: str
    config: dict[str, str]


class ConnectDeclaration(TypedDict):
    """The connectors, including those of mirrors, and the workers' own `login`. `files` (by path) and `passwords` (by user) are secret."""

    connectors: list[DeclaredConnector]
    login: dict[str, str]
    files: dict[str, str]
    passwords: dict[str, str]
