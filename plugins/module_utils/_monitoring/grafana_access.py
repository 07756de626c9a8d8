# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the settings of grafana.ini mean for a client on Grafana's own host."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, TypedDict

Settings = Mapping[str, Mapping[str, Any]]
# How Grafana's library for ini files spells them. It takes the default for any other word.
BOOLEANS = {
    **dict.fromkeys(("1", "t", "true", "y", "yes", "on"), True),
    **dict.fromkeys(("0", "f", "false", "n", "no", "off"), False),
}
NO_ADMINISTRATOR = "security.disable_initial_admin_creation"
# Each setting with the value at which Grafana accepts no password from a client that asks it by its address.
NO_LOGIN = {
    "auth.basic.enabled": False,
    "auth.disable_login": True,
    "server.enforce_domain": True,
    NO_ADMINISTRATOR: True,
}


class GrafanaAccess(TypedDict):
    """How the collection can use Grafana's API."""

    path: str
    login: bool
    administrator: bool


def is_set_to(settings: Settings, name: str, wanted: bool) -> bool:
    """Return whether a switch such as `auth.basic.enabled` is written down with that value."""
    section, _dot, key = name.rpartition(".")
    return BOOLEANS.get(str(settings.get(section, {}).get(key)).lower()) is wanted


def find_login_obstacle(settings: Settings) -> str:
    """Return the setting that keeps the collection from logging in, as `name: value`; empty if there is none."""
    found = (f"{name}: {str(value).lower()}" for name, value in NO_LOGIN.items() if is_set_to(settings, name, value))
    return next(found, "")


def find_root_path(root_url: str) -> str:
    """Return the path of Grafana's URL, without a slash at its end. The rest may be placeholders such as %(domain)s."""
    found = re.match(r".*?://[^/]*(/[^?#]*)", root_url)
    return found[1].rstrip("/") if found else ""


def describe_access(settings: Settings) -> GrafanaAccess:
    """Return under which `path` Grafana itself answers, whether it takes a `login`, and whether it has an `administrator`."""
    # Otherwise the proxy removes the path, and Grafana does not know it in a request.
    has_path = is_set_to(settings, "server.serve_from_sub_path", True)
    return {
        "path": find_root_path(str(settings["server"].get("root_url") or "")) if has_path else "",
        "login": not find_login_obstacle(settings),
        "administrator": not is_set_to(settings, NO_ADMINISTRATOR, True),
    }
