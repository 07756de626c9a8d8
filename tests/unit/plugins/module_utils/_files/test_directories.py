"""Directories get their mode whatever the umask is."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._files.directories import make_directory


@pytest.mark.parametrize("umask", [0o000, 0o027, 0o077])
def test_the_umask_does_not_count(tmp_path: Path, umask: int) -> None:
    tmp_path.chmod(0o710)
    before = os.umask(umask)
    try:
        make_directory(f"{tmp_path}/a/b/", 0o750)
        make_directory(str(tmp_path))
    finally:
        os.umask(before)
    assert [path.stat().st_mode & 0o777 for path in (tmp_path, tmp_path / "a", tmp_path / "a/b")] == [
        0o710,
        0o755,
        0o750,
    ]


def test_a_file_in_its_place(tmp_path: Path) -> None:
    (tmp_path / "a").touch()
    with pytest.raises(FileExistsError):
        make_directory(f"{tmp_path}/a/b")
