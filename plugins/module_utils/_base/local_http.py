# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query a program over HTTP (never through a proxy), usually on this host, and read Prometheus text."""

from __future__ import annotations

import base64
import http.client
import re
import ssl
import urllib.error
import urllib.request
from typing import NamedTuple, Optional

from .monitoring_tls import add_identity


class Answer(NamedTuple):
    """A response: its status and the text of its body."""

    status: int
    text: str


class Login(NamedTuple):
    """Name and password of HTTP basic authentication."""

    user: str
    password: str


def get_answer(
    url: str, timeout: float = 10, login: Optional[Login] = None, context: Optional[ssl.SSLContext] = None
) -> Optional[Answer]:
    """Return the answer to a GET, or None when nothing answers. For another host, `context` must verify its certificate."""
    return _ask(urllib.request.Request(url), timeout, login, context)  # noqa: S310 (roles pass http addresses)


def send_post(url: str, timeout: float = 10, login: Optional[Login] = None) -> Optional[Answer]:
    """Return the answer to an empty POST, or None when nothing answers."""
    return _ask(urllib.request.Request(url, data=b"", method="POST"), timeout, login)  # noqa: S310 (as with get)


def _ask(
    request: urllib.request.Request,
    timeout: float,
    login: Optional[Login] = None,
    context: Optional[ssl.SSLContext] = None,
) -> Optional[Answer]:
    if login is not None:
        token = base64.b64encode(f"{login.user}:{login.password}".encode()).decode()
        request.add_header("Authorization", f"Basic {token}")
    handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context or _unverified())
    opener = urllib.request.build_opener(*handlers)
    try:
        with opener.open(request, timeout=timeout) as response:
            return Answer(response.status, response.read().decode("utf-8", "replace"))
    except urllib.error.HTTPError as error:
        return Answer(error.code, error.read().decode("utf-8", "replace"))
    except (OSError, ValueError, http.client.HTTPException):
        return None


def _unverified() -> ssl.SSLContext:
    """Return a context that accepts any certificate: it has the host's public name, and a request to itself never leaves the host."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return add_identity(context)


def find_metric(text: str, name: str) -> Optional[float]:
    """Return the value of a series without labels, or None."""
    found = re.search(rf"^{re.escape(name)}(?:\{{\}})? (\S+)", text, re.MULTILINE)
    return float(found.group(1)) if found else None
