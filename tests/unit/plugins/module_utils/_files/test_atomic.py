"""Replacing a file as a whole."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._files.atomic import Name, open_replacement, replace_file

Seen = list[tuple[str, int, int]]


@pytest.fixture
def open_umask() -> Iterator[None]:
    before = os.umask(0)
    yield
    os.umask(before)


@pytest.fixture
def seen(monkeypatch: pytest.MonkeyPatch) -> Seen:
    """The mode and the size of the temporary file, before each call that touches it, and of the file after the rename."""
    moments: Seen = []

    def watched(name: str) -> Any:
        real = getattr(os, name)

        def call(target: Any, *args: Any) -> Any:
            state = os.stat(target)
            moments.append((name, stat.S_IMODE(state.st_mode), state.st_size))
            result = real(target, *args)
            if name == "rename":
                moments.append(("in place", stat.S_IMODE(os.stat(args[0]).st_mode), state.st_size))
            return result

        return call

    for name in ("fchown", "fchmod", "rename"):
        monkeypatch.setattr(os, name, watched(name))
    return moments


@pytest.mark.usefixtures("open_umask")
@pytest.mark.parametrize("mode", [0o600, 0o640])
def test_a_secret_is_never_there_for_others_to_read(tmp_path: Path, seen: Seen, mode: int) -> None:
    replace_file(str(tmp_path / "secret"), "a password", mode=mode, owner=os.getuid(), group=os.getgid())
    assert seen == [("fchown", 0o600, 0), ("fchmod", 0o600, 0), ("rename", mode, 10), ("in place", mode, 10)]


@pytest.mark.usefixtures("open_umask")
def test_a_wide_file_that_is_there_does_not_widen_the_new_one(tmp_path: Path) -> None:
    path = tmp_path / "secret"
    path.write_text("old")
    path.chmod(0o666)
    with open_replacement(str(path), mode=0o600) as stream:
        stream.write(b"new")
        (temporary,) = [one for one in tmp_path.iterdir() if one != path]
        assert stat.S_IMODE(temporary.stat().st_mode) == 0o600
        assert path.read_text() == "old"
    assert (path.read_text(), stat.S_IMODE(path.stat().st_mode)) == ("new", 0o600)


def test_bytes_are_written_as_they_are_and_a_text_as_utf_8(tmp_path: Path) -> None:
    replace_file(str(tmp_path / "bytes"), b"\xff\r\n")
    replace_file(str(tmp_path / "text"), "ä\r\n", durable=False)
    assert (tmp_path / "bytes").read_bytes() == b"\xff\r\n"
    assert (tmp_path / "text").read_bytes() == "ä\r\n".encode()


def test_an_error_while_it_is_written_leaves_the_file_as_it_was(tmp_path: Path) -> None:
    path = tmp_path / "file"
    path.write_text("old")
    with pytest.raises(KeyboardInterrupt), open_replacement(str(path)) as stream:
        stream.write(b"half")
        raise KeyboardInterrupt
    assert [one.name for one in tmp_path.iterdir()] == ["file"]
    assert path.read_text() == "old"


@pytest.mark.parametrize("target", ["other", "missing"])
def test_a_symbolic_link_is_neither_followed_nor_replaced(tmp_path: Path, target: str) -> None:
    (tmp_path / "other").write_text("not ours")
    link = tmp_path / "file"
    link.symlink_to(target)
    with pytest.raises(OSError, match="expected a file, found a symbolic link") as caught:
        replace_file(str(link), "new")
    assert caught.value.filename == str(link)
    assert (link.is_symlink(), (tmp_path / "other").read_text()) == (True, "not ours")
    assert len(list(tmp_path.iterdir())) == 2


@pytest.mark.parametrize(
    ("names", "why"),
    [({"owner": "nobody-here"}, "no user"), ({"group": "nobody-here"}, "no group")],
)
def test_a_user_that_does_not_exist_is_named(tmp_path: Path, names: dict[str, str], why: str) -> None:
    with pytest.raises(OSError, match=f"{why} nobody-here"):
        replace_file(str(tmp_path / "file"), "new", owner=names.get("owner"), group=names.get("group"))
    assert list(tmp_path.iterdir()) == []


def test_a_name_and_a_number_name_an_owner(tmp_path: Path) -> None:
    pairs: list[tuple[Name, Name]] = [("root", "root"), ("0", "0"), (os.getuid(), os.getgid())]
    for number, (owner, group) in enumerate(pairs):
        if os.getuid() == 0 or isinstance(owner, int):
            replace_file(str(tmp_path / str(number)), "", owner=owner, group=group)
            assert (tmp_path / str(number)).stat().st_uid == os.getuid()


def test_nothing_else_replaces_files_by_hand() -> None:
    """One place knows how; folders of a program are renamed as a whole by those that unpack it."""
    plugins = Path(__file__).resolve().parents[5] / "plugins"
    by_hand = re.compile(r"atomic_move|mkstemp|os\.(rename|replace)\(")
    found = {
        str(path.relative_to(plugins))
        for path in plugins.rglob("*.py")
        if by_hand.search(path.read_text(encoding="utf-8"))
    }
    whole_folders = {
        *("module_utils/_artifact/install.py", "module_utils/_artifact/wheel.py"),
        *("module_utils/_host/cut_copies.py", "modules/internal/kafka_metadata_restore.py"),
    }
    assert found - whole_folders == {
        "module_utils/_files/atomic.py",
        "module_utils/_run/digest_key.py",
        "module_utils/_steps/config_files.py",
        "plugin_utils/_compiled_templates.py",  # a cache of one run, which need not survive a power cut
    }
