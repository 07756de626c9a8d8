# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Official addresses: do they answer, and what do they give."""

from __future__ import annotations

import socket
import threading
import time
from pathlib import Path
from typing import Callable, NamedTuple
from urllib.error import HTTPError
from urllib.parse import urlsplit

from ansible.module_utils.urls import open_url

from ansible_collections.kraftops.kafka.packaging.recipes import Made
from ansible_collections.kraftops.kafka.packaging.store import Wanted, file_digest
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.catalogue import ArtifactError, find_faster
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.fetch import fetch_file
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.install import InstallError
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.published_digest import published_digest

PROBE_SECONDS = 5.0
_PROGRESS_SECONDS = 10


class Probed(NamedTuple):
    """The addresses that answer, and a line for each that is out of reach or may just be slow at the moment."""

    answered: list[str]
    refused: list[str]
    slow: list[str]


def probe_hosts(addresses: list[str], seconds: float = PROBE_SECONDS) -> Probed:
    """Ask one address of each host, all at once."""
    one_each = {urlsplit(address).netloc: address for address in addresses}
    errors: dict[str, Exception | None] = {}
    # Threads that are given up: looking up a name cannot be interrupted and may take longer than we want to wait.
    threads = [threading.Thread(target=_probe, args=(a, seconds, errors), daemon=True) for a in one_each.values()]
    for thread in threads:
        thread.start()
    end = time.monotonic() + seconds
    for thread in threads:
        thread.join(max(0.0, end - time.monotonic()))
    probed = Probed([], [], [])
    for address in one_each.values():
        error = errors.get(address, TimeoutError("no answer in time"))
        if error is None:
            probed.answered.append(address)
        else:
            (probed.slow if _is_temporary(error) else probed.refused).append(f"{address}: {error}")
    return probed


def _probe(address: str, seconds: float, errors: dict[str, Exception | None]) -> None:
    try:
        with open_url(address, method="HEAD", timeout=seconds, http_agent="kraftops.kafka"):
            errors[address] = None
    except (OSError, ValueError) as error:
        errors[address] = error


def _is_temporary(error: Exception) -> bool:
    if isinstance(error, HTTPError):
        return error.code in (408, 429) or error.code >= 500
    cause = getattr(error, "reason", error)
    return isinstance(cause, TimeoutError) or getattr(cause, "errno", None) == socket.EAI_AGAIN


def official(wanted: Wanted, work: Path, say: Callable[[str], None]) -> Made:
    """Download the official file; a digest that the catalogue lacks is read from where it is published."""
    address = wanted.entry["address"] + wanted.entry["file"]
    published = "" if wanted.entry["digest"] else wanted.entry.get("published", "")
    if not wanted.entry["digest"] and not published:
        raise ArtifactError(f"no digest is known for {wanted.arch}; {address} was not downloaded")
    digest = published_digest(published) if published else ""
    path = work / wanted.entry["file"]
    say(f"{wanted.label}: downloading {address}")
    told = time.monotonic()

    def tick(done: int, expected: int) -> None:
        nonlocal told
        if time.monotonic() - told > _PROGRESS_SECONDS:
            told = time.monotonic()
            say(f"{wanted.label}: {done / 1e6:.0f} of {expected / 1e6:.0f} MB")

    try:
        fetch_file(address, str(path), tick, faster=find_faster(wanted.entry))
    except InstallError as error:
        raise ArtifactError(str(error)) from error
    made = Made(path, address, [path.name])
    if digest:
        _compare(made, digest)
    return made


def check(wanted: Wanted, made: Made) -> None:
    """Refuse a file that is not the very one the catalogue names; what is built here has no such digest."""
    built = wanted.source == "registry" and wanted.entry["kind"] == "tar"
    if built or not wanted.entry["digest"]:
        return
    _compare(made, wanted.entry["digest"])


def _compare(made: Made, digest: str) -> None:
    algorithm, _colon, expected = digest.partition(":")
    found = file_digest(made.path, algorithm)
    if found != expected:
        raise ArtifactError(f"{made.origin}: wrong digest: expected {algorithm}:{expected}, found {algorithm}:{found}")
