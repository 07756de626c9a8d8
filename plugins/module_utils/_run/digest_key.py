# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The key of a run for the digests that replace secrets. Used on the control node only."""

from __future__ import annotations

import contextlib
import os
import re
import secrets
import stat
import tempfile
from collections.abc import Iterable
from typing import Optional

from .._files.atomic import flush_file

NAME = ".kraftops.kafka-digest-key"
_KEY = re.compile(r"[0-9a-f]{64}")


class KeyFileError(Exception):
    """The key beside a plan or a report cannot be used; the message says why."""


def run_key(folder: str, kept_with: Iterable[str] = ()) -> str:
    """Return the key of a run, creating it at the first call. `folder` is the run's temporary folder (0700).

    `kept_with` are files on the control node that show digests: a plan and a report. The key is kept beside them, readable
    only by its owner, so that digests of several runs in the same folder can be compared. A folder that is not writable keeps
    no key; writing the plan or report there reports that error.
    """
    own = os.path.join(folder, NAME)
    found = _read(own)
    if found:
        return found
    beside = [
        os.path.join(os.path.dirname(os.path.abspath(os.path.expanduser(path))), NAME) for path in kept_with if path
    ]
    found = next(filter(None, map(_read, beside)), None) or secrets.token_hex(32)
    for path in beside:
        with contextlib.suppress(OSError):
            _make(path, found)
    _make(own, found)
    return _read(own) or found


def _read(path: str) -> Optional[str]:
    """Return the key in a file, None if there is none; raise KeyFileError if other users may have read it."""
    try:
        with open(path, encoding="ascii") as stream:
            text, state = stream.read().strip(), os.fstat(stream.fileno())
    except FileNotFoundError:
        return None
    except (OSError, ValueError) as problem:
        raise KeyFileError(f"{path}: cannot read the digest key: {problem}") from problem
    if stat.S_IMODE(state.st_mode) & 0o077:
        raise KeyFileError(f"{path}: other users can read this digest key. Delete it; a new one will be created.")
    if not _KEY.fullmatch(text):
        raise KeyFileError(f"{path}: not a valid digest key. Delete it; a new one will be created.")
    return text


def _make(path: str, key: str) -> None:
    """Write a key if there is none. The write is atomic, and the first of several concurrent runs wins."""
    descriptor, temporary = tempfile.mkstemp(dir=os.path.dirname(path))
    try:
        with os.fdopen(descriptor, "w", encoding="ascii") as stream:
            stream.write(key + "\n")
        flush_file(temporary)
        with contextlib.suppress(FileExistsError):
            os.link(temporary, path)
    finally:
        os.unlink(temporary)
