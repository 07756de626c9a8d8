# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the variables of the group kafka_external."""

from __future__ import annotations

import os
import posixpath
import re
from typing import Any

from .._base import values

ROLES = ("broker", "controller")


def parse_roles(value: Any) -> list[str]:
    """Return the roles of a node, from a list or as process.roles has them."""
    given = value.split(",") if isinstance(value, str) else value
    words = {str(word).strip() for word in given} if isinstance(given, list) else set()
    if not words or not words <= set(ROLES):
        raise values.BadValueError(
            "must be broker, controller or both", "Copy process.roles, such as broker,controller"
        )
    return [role for role in ROLES if role in words]


def parse_paths(value: Any) -> list[str]:
    """Return absolute paths on a host, wherever they are: they are only read."""
    return list(dict.fromkeys(values.parse_elements(value, _parse_path, "paths", '["/srv/kafka"]')))


def _parse_path(value: Any) -> str:
    path = values.parse_text(value)
    if not re.fullmatch(r"/[A-Za-z0-9/._@+-]+", path):
        raise values.BadValueError("not an absolute path of letters, digits and . _ - @ +", "Name each path in full")
    return posixpath.normpath(path)


def parse_file(value: Any) -> str:
    """Return a file on the control node, or an empty string."""
    path = values.parse_folder(value)
    if path and not os.path.isfile(path):
        raise values.BadValueError("no such file on the control node", "Copy it there, in PEM format")
    return path


def parse_group(value: Any) -> str:
    """Return the name of a group on a host, or an empty string."""
    name = values.parse_text(value)
    if not re.fullmatch(r"([A-Za-z_][A-Za-z0-9_.-]*)?", name):
        raise values.BadValueError("not the name of a group", "Use the group that `ls -l` shows for the logs")
    return name


def parse_line(value: Any) -> str:
    """Return a user or a password; an error does not show it."""
    text = values.parse_text(value)
    if re.search(r"[\x00-\x1f\x7f]", text):
        raise values.BadValueError("has a line break or another control character", "Remove it", secret=True)
    return text
