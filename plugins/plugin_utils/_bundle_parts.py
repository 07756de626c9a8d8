# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the hosts' parts of a bundle until it is packed, in the private folder that Ansible removes at the end of a run."""

from __future__ import annotations

import base64
import json
import zlib
from pathlib import Path
from urllib.parse import quote

from ansible import constants


def _find_place(host: str) -> Path:
    return Path(constants.DEFAULT_LOCAL_TMP) / f"bundle-{quote(host, safe='')}"


def store_part(host: str, data: str) -> None:
    """Keep what a host has sent; raise OSError on failure."""
    _find_place(host).write_bytes(base64.b64decode(data))


def read_part(host: str) -> dict[str, str]:
    """Return a host's texts by name; none if it has sent nothing."""
    place = _find_place(host)
    return dict(json.loads(zlib.decompress(place.read_bytes()))) if place.exists() else {}
