"""Install programs from conda-forge into the cache. `python -m tools.install.programs <name>` prints where its commands are."""

from __future__ import annotations

import argparse
import subprocess
import sys
from pathlib import Path

from tools.hosts.docker_cli import CACHE
from tools.install.cache_folder import fill_once

TOOLS = Path(__file__).resolve().parents[1]
VERSIONS = {"nodejs": "26.10.0", "shellcheck": "0.11.0"}


def install(name: str, version: str) -> Path:
    """Return the folder of a package with its libraries, which is installed on first use."""

    def fill(folder: Path) -> None:
        print(f"{name} {version}: installing into {folder}", file=sys.stderr)
        venv = subprocess.check_output([TOOLS / "venv", TOOLS / "pins/conda.txt"], text=True).strip()
        subprocess.run([f"{venv}/bin/python", TOOLS / "install/conda_package.py", name, version, folder], check=True)

    return fill_once(CACHE / f"{name}-{version}", fill)


def provide(name: str) -> Path:
    """Return the folder with the commands of a program in its pinned version."""
    return install(name, VERSIONS[name]) / "bin"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("name", choices=VERSIONS)
    print(provide(parser.parse_args().name))
