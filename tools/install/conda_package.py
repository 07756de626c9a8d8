"""Install a package from conda-forge: conda_package.py <name> <version> <folder>. programs.py runs this in an environment of its own."""

from __future__ import annotations

import asyncio
import sys
import tempfile
from pathlib import Path

from rattler import Gateway, VirtualPackage, install, solve


async def install_package(name: str, version: str, folder: Path) -> None:
    """Install the newest patch of a version, and keep no downloads."""
    with tempfile.TemporaryDirectory() as cache:
        gateway = Gateway(cache_dir=Path(cache) / "index")
        wanted = [f"{name} {version}.*"]
        records = await solve(["conda-forge"], wanted, gateway=gateway, virtual_packages=VirtualPackage.detect())
        await install(records, folder, cache_dir=Path(cache) / "packages", show_progress=False)


if __name__ == "__main__":
    asyncio.run(install_package(sys.argv[1], sys.argv[2], Path(sys.argv[3])))
