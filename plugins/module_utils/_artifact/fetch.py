# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fetch a file from an address to a path on this host."""

from __future__ import annotations

import contextlib
import shutil
import time
from http.client import HTTPException
from typing import Any, Callable, NamedTuple, Optional
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass, url2pathname

from ansible.module_utils.urls import open_url

from .._base.addresses import SOURCE_LOGIN
from .install import InstallError

_CHUNK = 1 << 20
_TIMEOUT = 60
PAUSES = (1, 4)
# Seconds to wait after "too many requests" if the server does not say how long, and at most.
THROTTLED_PAUSE, LONGEST_PAUSE = 30, 120
_REDIRECTS, _MOST_REDIRECTS = (301, 302, 303, 307, 308), 10

Tick = Callable[[int, int], None]
Login = Optional[tuple[str, str]]


class Fault(NamedTuple):
    """A temporary error, and the seconds that the server asks to wait."""

    text: str
    is_answer: bool = True
    wait: int = 0


def _quiet(done: int, expected: int) -> None:
    """Report no progress."""


def fetch_file(
    address: str,
    path: str,
    tick: Tick = _quiet,
    sleep: Callable[[float], None] = time.sleep,
    faster: str = "",
    login: Login = None,
) -> None:
    """Copy a file:// or download an http(s):// address; retry twice after a temporary error. `faster` is tried once before."""
    if address.startswith("file://"):
        _copy(address, path)
        return
    with contextlib.suppress(InstallError):
        if faster and _download(faster, path, tick) is None:
            return
    for pause in (*PAUSES, None):
        fault = _download(address, path, tick, login)
        if fault is None:
            return
        if pause is None:
            hint = "" if fault.is_answer else " If the host needs a proxy, set host_download_proxy."
            hint = _advise_bypass(address) or hint
            raise InstallError(_found(address, f"{fault.text} (tried {len(PAUSES) + 1} times)") + hint)
        sleep(max(pause, min(fault.wait, LONGEST_PAUSE)))


def _found(address: str, fault: object) -> str:
    return f"{address}: expected the file, found: {fault}. Nothing was installed."


def _copy(address: str, path: str) -> None:
    try:
        shutil.copyfile(url2pathname(urlsplit(address).path), path)
    except OSError as error:
        raise InstallError(_found(address, f"{error.strerror} on this host")) from error


def _advise_bypass(address: str) -> str:
    parts = urlsplit(address)
    if parts.scheme not in getproxies() or proxy_bypass(parts.netloc):
        return ""
    return f" If the host must reach {parts.hostname} without its proxy, add that name to host_download_no_proxy."


def _advise_login(address: str, refusing: str, login: Login) -> str:
    if not login:
        return f" If the server needs a login, set {SOURCE_LOGIN}."
    if (server := _find_server(refusing)) != _find_server(address):
        return f" The server redirects to {server}, which gets no login. If it needs one, use it as the source."
    return f" Let the user {login[0]} read the file, or correct {SOURCE_LOGIN}."


def _find_server(address: str) -> str:
    parts = urlsplit(address)
    place = parts.netloc.rpartition("@")[2].lower().removesuffix(":443" if parts.scheme == "https" else ":80")
    return f"{parts.scheme}://{place}"


def _open(address: str, login: Login, redirects: int = _MOST_REDIRECTS) -> Any:
    """Follow redirects here, because urllib would pass the login, and that of the proxy, on to any server."""
    options: dict[str, Any] = {"url_username": login[0], "url_password": login[1]} if login else {}
    # Only urllib knows a login that is a part of an address in the user's catalogue.
    options["follow_redirects"] = "urllib2" if "@" in urlsplit(address).netloc and not login else "none"
    try:
        # A server may label a .tar.gz as compressed in transfer; the digest is that of the unchanged file.
        return open_url(
            address,
            timeout=_TIMEOUT,
            decompress=False,
            http_agent="kraftops.kafka",
            force_basic_auth=bool(login),
            **options,
        )
    except HTTPError as error:
        if error.code not in _REDIRECTS or not redirects or not error.filename.startswith(("http://", "https://")):
            raise
        with error:
            target = error.filename
    return _open(target, login if _find_server(target) == _find_server(address) else None, redirects - 1)


def _download(address: str, path: str, tick: Tick, login: Login = None) -> Optional[Fault]:
    """Return a temporary error, or None after success; raise InstallError for a permanent one."""
    try:
        with _open(address, login) as answer:
            expected = int(answer.headers.get("Content-Length") or 0)
            with open(path, "wb") as file:
                for chunk in iter(lambda: answer.read(_CHUNK), b""):
                    file.write(chunk)
                    tick(file.tell(), expected)
                found = file.tell()
    except HTTPError as error:
        text, asked = f"HTTP {error.code} {error.reason}", str(error.headers.get("Retry-After", ""))
        if error.code < 500 and error.code not in (408, 429):
            hint = _advise_login(address, error.filename, login) if error.code in (401, 403) else ""
            raise InstallError(_found(address, text) + hint + _advise_bypass(address)) from error
        return Fault(text, wait=int(asked) if asked.isdecimal() else THROTTLED_PAUSE if error.code == 429 else 0)
    except (OSError, ValueError, HTTPException) as error:
        return Fault(str(error) or repr(error), is_answer=False)
    return Fault(f"{found} of {expected} bytes") if expected and found != expected else None
