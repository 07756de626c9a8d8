# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Work out the addresses of monitoring programs behind a proxy."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, Optional
from urllib.parse import urlsplit

from .._base.endpoint import Endpoint

EXTERNAL_URL, ROUTE_PREFIX = "--web.external-url", "--web.route-prefix"
_PLACEHOLDER = re.compile(r"%\((\w+)\)s")


def find_option(arguments: Sequence[str], option: str) -> Optional[str]:
    """Return the value of an option, after its equals sign or in the next argument; None if it is not given."""
    for argument, following in zip(arguments, [*arguments[1:], ""]):
        name, equals, value = argument.partition("=")
        if name == option:
            return value if equals else following
    return None


def list_web_options(external_url: str, arguments: Sequence[str]) -> list[str]:
    """Return the options for an external URL that Prometheus or Alertmanager needs beside the user's `arguments`.

    By default, both serve everything below the path of that URL, but the collection's own clients ask at /.
    """
    options = [f"{EXTERNAL_URL}={external_url}"] if external_url else []
    url = external_url or find_option(arguments, EXTERNAL_URL) or ""
    has_path = bool(re.sub("^[^/]*//[^/]*", "", url).strip("/"))
    return [*options, f"{ROUTE_PREFIX}=/"] if has_path and find_option(arguments, ROUTE_PREFIX) is None else options


def resolve_root_url(root_url: str, own: Endpoint, server: Mapping[str, Any]) -> str:
    """Return the address at which people open Grafana: its root URL with the placeholders filled in, or else its `own`.

    `server` is that section of grafana.ini. Grafana's default domain is localhost, which is of no use in a link.
    """
    host = str(own).rpartition(":")[0]
    settings = {"protocol": "http", "domain": host, "http_port": own.port, **server}
    url = _PLACEHOLDER.sub(lambda name: str(settings.get(name[1], name[0])), root_url)
    if "%(" in url or "${" in url or "$__" in url:
        return f"http://{own}"
    return (url if urlsplit(url).netloc else f"http://{own}{url}").rstrip("/")
