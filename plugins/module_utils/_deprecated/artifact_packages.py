# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The return value `packages` of the module artifact. Today a role lists the packages of its program."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._results.host_report import OsRelease

PACKAGES = {"klag_exporter": {"12": ["libssl3", "libsasl2-2", "zlib1g"], "13": ["libssl3t64", "libsasl2-2", "zlib1g"]}}


def find_packages(params: Mapping[str, Any], system: OsRelease) -> list[str]:
    """Return the Debian packages that a program needs on this release; the caller's own catalogue counts first."""
    own = params["catalogue"].get(params["component"]) or {}
    version = (own.get("versions") or {}).get(params["version"]) or {}
    packages = version.get("packages") or own.get("packages") or PACKAGES.get(params["component"], {})
    return list(packages.get(system["version"], [])) if system["id"] == "debian" else []
