"""Follow the real calls that flush, to tell what a power cut could take."""

from __future__ import annotations

import ctypes
import os
from pathlib import Path

import pytest


def describe(path: Path) -> tuple[int, object]:
    """Return the identity and the content of a file or folder."""
    return path.stat().st_ino, frozenset(os.listdir(path)) if path.is_dir() else path.read_bytes()


class Disk:
    """What has been flushed below a folder. `torn` are the files that got their name before their content was safe."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.root, self.flushed, self.torn = root, set(), []
        fsync, library = os.fsync, ctypes.CDLL

        def flush_one(descriptor):
            fsync(descriptor)
            self.flushed.add(describe(Path(os.readlink(f"/proc/self/fd/{descriptor}"))))

        def load(*arguments, **options):
            loaded = library(*arguments, **options)
            loaded.syncfs = self._watch_syncfs(loaded.syncfs)
            return loaded

        monkeypatch.setattr(os, "fsync", flush_one)
        monkeypatch.setattr(ctypes, "CDLL", load)
        for name in ("rename", "replace", "link"):
            monkeypatch.setattr(os, name, self._watch_naming(getattr(os, name)))

    def _watch_syncfs(self, syncfs):
        def call(descriptor):
            self.flushed.update(describe(path) for path in (self.root, *self.root.rglob("*")) if path.exists())
            return syncfs(descriptor)

        return call

    def _watch_naming(self, give_name):
        def call(source, target, **options):
            self.torn += [path for path in self.list_unsafe(Path(source)) if path.is_file()]
            return give_name(source, target, **options)

        return call

    def list_unsafe(self, top: Path) -> list[Path]:
        """Return the files and folders, from `top` down, that have changed since their last flush."""
        return [path for path in (top, *top.rglob("*")) if describe(path) not in self.flushed]

    def check(self, path: Path) -> None:
        """Fail unless a file or folder has been whole or absent at all times, and is now safe with its name."""
        assert self.torn == []
        assert self.list_unsafe(path) == []
        inode = path.parent.stat().st_ino
        assert any(
            flushed == inode and path.name in names for flushed, names in self.flushed if isinstance(names, frozenset)
        )
