"""A host with a temporary root, and a real server on this machine with small archives."""

from __future__ import annotations

import hashlib
import io
import tarfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._artifact import fetch as _artifact_fetch
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.source import plan_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.artifact_install import install_component
from tests.unit.plugins.file_server import Server, serve_files


def archive(content: bytes = b"binary", name: str = "tool-1/tool") -> bytes:
    """Return a small .tar.gz with a program and a note."""
    raw = io.BytesIO()
    with tarfile.open(fileobj=raw, mode="w:gz") as tar:
        for path, mode, data in ((name, 0o755, content), ("tool-1/doc/NOTE", 0o644, b"note")):
            member = tarfile.TarInfo(path)
            member.size, member.mode = len(data), mode
            tar.addfile(member, io.BytesIO(data))
    return raw.getvalue()


GOOD = archive()
SHA512 = "sha512:" + hashlib.sha512(GOOD).hexdigest()
PROGRAM = hashlib.sha256(b"binary").hexdigest()


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    """Run a server, whose errors are retried without a pause."""
    monkeypatch.setattr(_artifact_fetch, "PAUSES", (0, 0))
    with serve_files() as state:
        yield state


class Host:
    """One host with a temporary root, and the way to run the module on it."""

    good = GOOD
    digest = SHA512
    program = PROGRAM

    def __init__(self, root: Path, address: str) -> None:
        """Install below `root`; the official address is the server's."""
        self.root = root
        self.path = root / "tool" / "tool-1"
        self.entry: dict[str, Any] = {
            "address": f"{address}/official/",
            "file": "tool-{version}.tgz",
            "kind": "tar",
            "strip": 1,
            "key_files": ["tool"],
            "verify": ["tool", "lib/*"],
            "versions": {"1": {"digests": {"any": SHA512}}},
        }

    def run(
        self, source: str = "official", check: bool = False, optional: bool = False, upload: str | None = None
    ) -> dict[str, Any]:
        """Run the module as the action plugin does."""
        steps = plan_sources({"tool": self.entry}, "tool", "1", source)
        params = {
            "component": "tool",
            "version": "1",
            "root": str(self.root),
            "plan": steps,
            "optional": optional,
            "upload": upload,
        }
        return install_component(params, check)

    @staticmethod
    def archive(content: bytes = b"binary", name: str = "tool-1/tool") -> bytes:
        """Return another small archive."""
        return archive(content, name)

    def leftovers(self) -> list[str]:
        """Return what lies beside the installed version."""
        home = self.root / "tool"
        return [path.name for path in home.iterdir() if path != self.path] if home.exists() else []


@pytest.fixture
def host(tmp_path: Path, server: Server) -> Host:
    """A blank host; the server has the good file at the official address."""
    server.files["/official/tool-1.tgz"] = GOOD
    return Host(tmp_path / "opt", server.address)
