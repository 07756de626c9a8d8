# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Download a pure Python wheel with pip on the control node, and keep it in the user's cache."""

from __future__ import annotations

import fcntl
import hashlib
import importlib.util
import os
import shutil
import sys
import tempfile

from .._base.programs import run_program
from .catalogue import ArtifactError

NO_PIP = f"the control node needs pip to download the admin library, but {sys.executable} has none"
INSTALL_PIP = (
    "Install it (the package python3-pip, or python -m ensurepip), or point kafka_artifacts to a mirror or directory"
)


def cache_folder() -> str:
    """Return the directory that keeps wheels between runs."""
    base = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    return os.path.join(base, "kraftops.kafka", "wheels")


def is_obtainable(file: str) -> bool:
    """Return whether a wheel is in the cache, or Ansible's Python has the pip that downloads it."""
    return os.path.exists(os.path.join(cache_folder(), file)) or importlib.util.find_spec("pip") is not None


def get_wheel(package: str, file: str, digest: str) -> str:
    """Return the path of a wheel with the correct digest; run pip only if it is not in the cache."""
    folder = cache_folder()
    os.makedirs(folder, exist_ok=True)
    path = os.path.join(folder, file)
    # Many hosts may need it at the same time; one process runs pip, the others find the file.
    with open(os.path.join(folder, ".lock"), "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(path) or _digest(path, digest) != digest:
            _download(package, path, digest)
    return path


def _download(package: str, path: str, digest: str) -> None:
    if importlib.util.find_spec("pip") is None:
        raise ArtifactError(NO_PIP, INSTALL_PIP)
    work = tempfile.mkdtemp(dir=os.path.dirname(path))
    pip = [sys.executable, "-m", "pip", "download", "--quiet", "--no-deps", "--only-binary=:all:"]
    try:
        done = run_program(*pip, "--dest", work, package)
        got = os.path.join(work, os.path.basename(path))
        if done.code != 0 or not os.path.exists(got):
            lines = done.reason.splitlines() or ["no output"]
            raise ArtifactError(
                f"{package}: pip on the control node did not download {os.path.basename(path)}: {lines[-1]}. "
                "Point kafka_artifacts to a mirror or directory that has the file."
            )
        found = _digest(got, digest)
        if found != digest:
            raise ArtifactError(
                f"{package}: wrong digest of {os.path.basename(path)}: expected {digest}, found {found}."
            )
        os.replace(got, path)
    finally:
        shutil.rmtree(work, ignore_errors=True)


def _digest(path: str, like: str) -> str:
    algorithm = like.partition(":")[0]
    with open(path, "rb") as file:
        return f"{algorithm}:{hashlib.new(algorithm, file.read()).hexdigest()}"
