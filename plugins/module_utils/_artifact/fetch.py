# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fetch a file from an address to a path on this host."""

from __future__ import annotations

import contextlib
import shutil
import time
from http.client import HTTPException
from typing import Callable, NamedTuple, Optional
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import url2pathname

from ansible.module_utils.urls import open_url

from .install import InstallError

_CHUNK = 1 << 20
_TIMEOUT = 60
PAUSES = (1, 4)
# Seconds to wait after "too many requests" if the server does not say how long, and at most.
THROTTLED_PAUSE, LONGEST_PAUSE = 30, 120

Tick = Callable[[int, int], None]


class Fault(NamedTuple):
    """A temporary error, and the seconds that the server asks to wait."""

    text: str
    is_answer: bool = True
    wait: int = 0


def _quiet(done: int, expected: int) -> None:
    """Report no progress."""


def fetch_file(
    address: str, path: str, tick: Tick = _quiet, sleep: Callable[[float], None] = time.sleep, faster: str = ""
) -> None:
    """Copy a file:// or download an http(s):// address; retry twice after a temporary error. `faster` is tried once before."""
    if address.startswith("file://"):
        _copy(address, path)
        return
    with contextlib.suppress(InstallError):
        if faster and _download(faster, path, tick) is None:
            return
    for pause in (*PAUSES, None):
        fault = _download(address, path, tick)
        if fault is None:
            return
        if pause is None:
            hint = "" if fault.is_answer else " If the host needs a proxy, set host_download_proxy."
            raise InstallError(_found(address, f"{fault.text} (tried {len(PAUSES) + 1} times)") + hint)
        sleep(max(pause, min(fault.wait, LONGEST_PAUSE)))


def _found(address: str, fault: object) -> str:
    return f"{address}: expected the file, found: {fault}. Nothing was installed."


def _copy(address: str, path: str) -> None:
    try:
        shutil.copyfile(url2pathname(urlsplit(address).path), path)
    except OSError as error:
        raise InstallError(_found(address, f"{error.strerror} on this host")) from error


def _download(address: str, path: str, tick: Tick) -> Optional[Fault]:
    """Return a temporary error, or None after success; raise InstallError for a permanent one."""
    try:
        # A server may label a .tar.gz as compressed in transfer; the digest is that of the unchanged file.
        with open_url(address, timeout=_TIMEOUT, decompress=False, http_agent="kraftops.kafka") as answer:
            expected = int(answer.headers.get("Content-Length") or 0)
            with open(path, "wb") as file:
                for chunk in iter(lambda: answer.read(_CHUNK), b""):
                    file.write(chunk)
                    tick(file.tell(), expected)
                found = file.tell()
    except HTTPError as error:
        text, asked = f"HTTP {error.code} {error.reason}", str(error.headers.get("Retry-After", ""))
        if error.code < 500 and error.code not in (408, 429):
            raise InstallError(_found(address, text)) from error
        return Fault(text, wait=int(asked) if asked.isdecimal() else THROTTLED_PAUSE if error.code == 429 else 0)
    except (OSError, ValueError, HTTPException) as error:
        return Fault(str(error) or repr(error), is_answer=False)
    return Fault(f"{found} of {expected} bytes") if expected and found != expected else None
