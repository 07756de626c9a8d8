"""Provide Python interpreters of given versions: from the path, from pyenv or uv, or else installed into the cache."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from tools.install import programs

_PYENV = Path(os.environ.get("PYENV_ROOT") or Path.home() / ".pyenv") / "versions"
_UV = Path(os.environ.get("UV_PYTHON_INSTALL_DIR") or Path.home() / ".local/share/uv/python")


def _candidates(version: str) -> Iterator[Path]:
    """Where an interpreter of the version may lie; pyenv puts launchers on the path that work for some versions only."""
    if found := shutil.which(f"python{version}"):
        yield Path(found)
    for folder in (_PYENV, _UV):
        yield from sorted(folder.glob(f"*/bin/python{version}"), reverse=True)


def _real(candidate: Path) -> Path | None:
    """Where the interpreter really lies, or nothing if it does not start."""
    code = "import ssl, sys, venv; print(sys.executable)"
    command = [str(candidate), "-c", code]
    done = subprocess.run(command, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    return Path(done.stdout.strip()) if done.returncode == 0 else None


def install(version: str) -> Path:
    """Return the folder of the cache's own Python of a version. It brings its libraries along, so it can be copied into an image."""
    return programs.install("python", version)


def provide(version: str) -> Path:
    """Return an interpreter of a version, such as "3.12", that starts."""
    found = next(filter(None, map(_real, _candidates(version))), None)
    return found or install(version) / f"bin/python{version}"
