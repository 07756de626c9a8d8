# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reads the artifact catalogue, on the control node."""

from __future__ import annotations

import os
from functools import lru_cache
from typing import Any

from ..module_utils._artifact.catalogue import merge_entries
from ._yaml import load_yaml

CATALOGUE = os.path.join(os.path.dirname(__file__), "..", "..", "packaging", "catalogue.yml")


def components(extra: dict[str, Any]) -> dict[str, Any]:
    """Return the collection's catalogue with the user's own laid over it."""
    merged: dict[str, Any] = merge_entries(_shipped(), extra)
    return merged


@lru_cache(maxsize=1)
def _shipped() -> dict[str, Any]:
    with open(CATALOGUE, encoding="utf-8") as file:
        data = load_yaml(file.read())
    return dict(data["components"])
