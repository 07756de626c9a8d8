"""Modules from zip files run the same with kept bytecode, from whatever archive they come."""

from __future__ import annotations

import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
PROGRAM = """
import sys
sys.path.insert(0, sys.argv[1])
from tools.hosts import zip_cache
zip_cache.install(sys.argv[2])
sys.path.insert(0, sys.argv[3])
import told
print(told.word, told.where())
"""


def run(folder: Path, archive: Path, word: str) -> str:
    """Import a module from a new archive; return the word that it has and the file that its code names."""
    with zipfile.ZipFile(archive, "w") as made:
        made.writestr("told.py", f"word = {word!r}\n\ndef where():\n    return where.__code__.co_filename\n")
    command = [sys.executable, "-c", PROGRAM, str(ROOT), str(folder), str(archive)]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()


def test_bytecode_is_kept_by_content_and_names_its_new_file(tmp_path: Path) -> None:
    folder = tmp_path / "kept"
    folder.mkdir()
    assert run(folder, tmp_path / "a.zip", "one") == f"one {tmp_path}/a.zip/told.py"
    (kept,) = folder.iterdir()
    before = kept.stat().st_mtime_ns
    assert run(folder, tmp_path / "b.zip", "one") == f"one {tmp_path}/b.zip/told.py"
    assert kept.stat().st_mtime_ns == before
    assert run(folder, tmp_path / "c.zip", "two") == f"two {tmp_path}/c.zip/told.py"
    assert len(list(folder.iterdir())) == 2


@pytest.mark.parametrize("content", [None, b"", b"damaged"])
def test_what_cannot_be_read_or_written_is_compiled(tmp_path: Path, content: bytes | None) -> None:
    folder = tmp_path / "kept"
    if content is not None:
        folder.mkdir()
        run(folder, tmp_path / "a.zip", "one")
        next(folder.iterdir()).write_bytes(content)
    assert run(folder, tmp_path / "b.zip", "one") == f"one {tmp_path}/b.zip/told.py"
