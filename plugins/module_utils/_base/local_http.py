# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Send HTTP requests to the cluster's own services, never through a proxy, and read Prometheus text.

Downloads do not use this: they need the host's proxy, and are too large to keep in memory.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import ssl
import urllib.error
import urllib.request
from threading import Thread
from typing import Any, NamedTuple, Optional
from urllib.parse import urljoin

from .heartbeat import PINGS, watch_server
from .monitoring_tls import add_identity


class Answer(NamedTuple):
    """A response: its status and the text of its body."""

    status: int
    text: str


class Login(NamedTuple):
    """Name and password of HTTP basic authentication."""

    user: str
    password: str


class _Redirects(urllib.request.HTTPRedirectHandler):
    """Follows redirects as urllib does, but does not pass the login on to another server."""

    def redirect_request(self, req: urllib.request.Request, *args: Any, **kwargs: Any) -> Any:
        """Return the request that follows a redirect."""
        following = super().redirect_request(req, *args, **kwargs)
        if following and (following.type, following.host) != (req.type, req.host):
            following.remove_header("Authorization")
        return following


def send_request(
    method: str,
    url: str,
    timeout: float,
    context: Optional[ssl.SSLContext],
    login: Optional[Login] = None,
    body: Any = None,
    proxy: str = "",
) -> Answer:
    """Send `body` as JSON, and return the answer whatever its status; raise URLError with the `reason` if there is none."""
    data = None if body is None else json.dumps(body).encode()
    headers = {} if body is None else {"Content-Type": "application/json"}
    if login is not None:
        headers["Authorization"] = "Basic " + base64.b64encode(f"{login.user}:{login.password}".encode()).decode()
    handlers = (
        urllib.request.ProxyHandler({"https": proxy} if proxy else {}),
        urllib.request.HTTPSHandler(context=context),
        _Redirects(),
    )
    opener = urllib.request.build_opener(*handlers)
    try:
        request = urllib.request.Request(url, data, headers, method=method)  # noqa: S310 (roles pass http or https addresses)
        try:
            response = opener.open(request, timeout=timeout)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return Answer(response.status, response.read().decode("utf-8", "replace"))
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise urllib.error.URLError(getattr(error, "reason", None) or error) from error


def get_answer(
    url: str,
    timeout: float = 10,
    login: Optional[Login] = None,
    context: Optional[ssl.SSLContext] = None,
    method: str = "GET",
) -> Optional[Answer]:
    """Return the answer, or None when nothing answers. For another host, `context` must verify its certificate."""
    try:
        return send_request(method, url, timeout, context or _unverified(), login)
    except urllib.error.URLError:
        return None


def is_alive(url: str, timeout: float) -> bool:
    """Return whether the server of a URL answers a health check, with any status."""
    return get_answer(urljoin(url, "/-/healthy"), timeout) is not None


def get_slow_answer(url: str, silence: float, longest: float) -> Optional[Answer]:
    """Return the answer of a server on this host, or None after `silence` seconds without a sign of life.

    While the server answers health checks, it may take `longest` seconds for each part of the page.
    """
    answers: list[Optional[Answer]] = []
    request = Thread(target=lambda: answers.append(get_answer(url, longest)), daemon=True)
    request.start()
    with watch_server(lambda: is_alive(url, silence), silence) as wait:
        wait.poll(lambda: request.join(silence / PINGS), lambda _nothing: answers)
    return answers[0] if answers else None


def _unverified() -> ssl.SSLContext:
    """Return a context that accepts any certificate: it has the host's public name, and a request to itself never leaves the host."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return add_identity(context)


def find_metric(text: str, name: str) -> Optional[float]:
    """Return the value of a series without labels, or None."""
    found = re.search(rf"^{re.escape(name)}(?:\{{\}})? (\S+)", text, re.MULTILINE)
    return float(found.group(1)) if found else None
