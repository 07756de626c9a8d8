"""Writing many files: real ones, in a folder of the test."""

from __future__ import annotations

import errno
import grp
import json
import os
import pwd
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any, Optional

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.parameters import PASS_VARS

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import digest_secret
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import config_files as _steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import config_files

OWNER, GROUP = pwd.getpwuid(os.getuid()).pw_name, grp.getgrgid(os.getgid()).gr_name
Run = Callable[..., dict[str, Any]]


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """Return the folder that the files are written to; Ansible's own temporary files lie elsewhere."""
    path = tmp_path / "etc"
    path.mkdir()
    return path


@pytest.fixture
def run(run_module: Run) -> Run:
    """Return a function that writes `files` and `directories`, owned by who runs the tests."""

    def call(*files: dict[str, Any], check: bool = False, **arguments: Any) -> dict[str, Any]:
        entries = [{"owner": OWNER, "group": GROUP, **item} for item in files]
        directories = [{"owner": OWNER, "group": GROUP, **item} for item in arguments.pop("directories", [])]
        return run_module(config_files.main, {"files": entries, "directories": directories, **arguments}, check=check)

    return call


def entry(path: Path, content: str = "new\n", **values: Any) -> dict[str, Any]:
    return {"path": str(path), "content": content, **values}


def mode(path: Path) -> str:
    return oct(path.stat().st_mode & 0o7777)


def names(folder: Path) -> list[str]:
    return sorted(item.name for item in folder.iterdir())


def test_a_file_is_made_and_then_left_alone(folder: Path, run: Run) -> None:
    path = folder / "x"
    first = run(entry(path, mode="0640"))
    assert path.read_text() == "new\n"
    assert mode(path) == "0o640"
    assert (first["changed"], first["changed_files"], first["held"], first["removed_files"]) == (
        True,
        [str(path)],
        [],
        [],
    )
    assert first["diff"] == [
        {"before": "", "after": "new\n", "before_header": f"{path} (absent)", "after_header": str(path)}
    ]
    inode = path.stat().st_ino
    second = run(entry(path, mode="0640"))
    assert (second["changed"], second["changed_files"], second["diff"]) == (False, [], [])
    assert path.stat().st_ino == inode


CONTENTS = [b"old\n", b"", b"new", b"new\r\n", b"new\n\n", b"\xff\xfe"]


@pytest.mark.parametrize("content", CONTENTS)
def test_any_other_content_is_replaced_to_the_byte(folder: Path, run: Run, content: bytes) -> None:
    path = folder / "x"
    path.write_bytes(content)
    assert run(entry(path))["changed_files"] == [str(path)]
    assert path.read_bytes() == b"new\n"


@pytest.mark.parametrize("text", ["", "no newline", "\n\n", "ä€\n", "a\r\nb"])
def test_text_is_written_as_it_is(folder: Path, run: Run, text: str) -> None:
    path = folder / "x"
    run(entry(path, text))
    assert path.read_bytes() == text.encode()
    assert run(entry(path, text))["changed"] is False


def test_the_diff_shows_what_was_there(folder: Path, run: Run) -> None:
    path = folder / "x"
    path.write_bytes(b"old\xff\n")
    header = {"before_header": str(path), "after_header": str(path)}
    assert run(entry(path))["diff"] == [{"before": "old\\xff\n", "after": "new\n", **header}]


@pytest.mark.parametrize("check", [True, False])
def test_only_the_mode_differs(folder: Path, run: Run, check: bool) -> None:
    path = folder / "x"
    path.write_text("new\n")
    path.chmod(0o600)
    result = run(entry(path), check=check)
    assert (result["changed"], result["changed_files"], result["diff"]) == (True, [str(path)], [])
    assert mode(path) == ("0o600" if check else "0o644")


@pytest.mark.skipif(os.getuid() != 0, reason="only root gives files away")
def test_only_the_owner_differs(folder: Path, run: Run) -> None:
    path = folder / "x"
    path.write_text("new\n")
    os.chown(path, 12345, 12345)
    path.chmod(0o644)
    assert run(entry(path))["changed_files"] == [str(path)]
    assert (path.stat().st_uid, path.stat().st_gid) == (0, 0)


@pytest.mark.parametrize("before", [None, "old\n"])
def test_a_new_file_has_its_mode_before_it_has_its_name(
    folder: Path, run: Run, monkeypatch: pytest.MonkeyPatch, before: Optional[str]
) -> None:
    """A password must not be there for all to read, not for a moment, whatever the umask and the old file say."""
    path, modes, rename = folder / "x", [], os.rename

    def watched(temporary: str, target: str) -> None:
        modes.append(mode(Path(temporary)))
        rename(temporary, target)
        modes.append(mode(Path(target)))

    if before is not None:
        path.write_text(before)
        path.chmod(0o666)
    monkeypatch.setattr(os, "rename", watched)
    umask = os.umask(0)
    run(entry(path, mode="0600"))
    os.umask(umask)
    assert modes == ["0o600", "0o600"]


@pytest.mark.parametrize("target", ["other", "nowhere", "/dev/null"])
def test_a_symbolic_link_where_a_file_must_be(folder: Path, run: Run, target: str) -> None:
    """A unit that is masked, or a file that somebody keeps elsewhere."""
    (folder / "other").write_text("old\n")
    (folder / "x").symlink_to(target)
    result = run(entry(folder / "a"), entry(folder / "x"))
    assert result["msg"] == f"{folder}/x: must be a file but is a symbolic link. Move it away."
    assert (names(folder), (folder / "other").read_text()) == (["other", "x"], "old\n")


@pytest.mark.parametrize("wrong", ["u=rw", "rw", "640 ", "0o640", "9999"])
def test_a_mode_that_is_no_octal_number(folder: Path, run: Run, wrong: str) -> None:
    result = run(entry(folder / "a"), entry(folder / "x", mode=wrong))
    assert result["msg"] == f"{folder}/x: invalid mode {wrong}; use a quoted octal number, such as '0640'."
    assert names(folder) == []


# --- Held files ---


def test_a_held_file_that_differs_is_reported_and_left(folder: Path, run: Run) -> None:
    path = folder / "x"
    path.write_text("a=1\nb=2\n")
    path.chmod(0o600)
    result = run(entry(path, "a=1\nb=3\n", hold=True))
    assert path.read_text() == "a=1\nb=2\n"
    assert mode(path) == "0o600"
    assert result["held"] == [{"path": str(path), "lines": ["-b=2", "+b=3"]}]
    assert (result["changed"], result["changed_files"], result["diff"]) == (False, [], [])


def test_a_held_file_that_is_missing_is_written(folder: Path, run: Run) -> None:
    path = folder / "x"
    result = run(entry(path, hold=True))
    assert path.read_text() == "new\n"
    assert (result["held"], result["changed_files"]) == ([], [str(path)])


def test_a_held_file_that_is_right_is_not_reported(folder: Path, run: Run) -> None:
    path = folder / "x"
    path.write_text("new\n")
    assert run(entry(path, hold=True))["held"] == []


def test_holding_one_file_does_not_hold_the_other(folder: Path, run: Run) -> None:
    (folder / "a").write_text("old\n")
    (folder / "b").write_text("old\n")
    result = run(entry(folder / "a", hold=True), entry(folder / "b"))
    assert [item["path"] for item in result["held"]] == [str(folder / "a")]
    assert result["changed_files"] == [str(folder / "b")]


# --- Validation ---


@pytest.mark.parametrize("check", [True, False])
def test_nothing_is_written_when_one_text_is_refused(folder: Path, run: Run, check: bool) -> None:
    (folder / "stray").write_text("")
    checker = "/bin/grep -q good %s"
    result = run(
        entry(folder / "a", "good\n", validate=checker),
        entry(folder / "b", "bad\n", validate=checker),
        directories=[{"path": str(folder / "made")}],
        absent_globs=[f"{folder}/stray"],
        check=check,
    )
    assert result["failed"]
    assert result["msg"] == f"{folder}/b: `{checker}` rejected the new text; nothing was written. "
    assert names(folder) == ["stray"]


def test_what_the_checker_said_names_the_real_file(folder: Path, run: Run) -> None:
    result = run(entry(folder / "a", validate="/bin/ls %s/x"))
    assert result["msg"].startswith(f"{folder}/a: `/bin/ls %s/x` rejected the new text; nothing was written. ")
    assert f"{folder}/a/x" in result["msg"]


def test_a_text_that_passes_is_written(folder: Path, run: Run) -> None:
    result = run(entry(folder / "a", "100 % good\n", validate="/bin/grep -q '100 % good' %s"))
    assert result["changed_files"] == [f"{folder}/a"]


def test_a_file_that_does_not_change_is_not_checked(folder: Path, run: Run) -> None:
    (folder / "a").write_text("new\n")
    assert run(entry(folder / "a", validate="/bin/false %s"))["changed"] is False


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can read as another user")
def test_a_needed_file_must_be_readable_for_the_program(folder: Path, run: Run) -> None:
    with tempfile.NamedTemporaryFile(dir="/tmp") as key:
        wanted = entry(folder / "a", needs=[key.name], read_by="nobody")
        assert f"refers to {key.name}, which nobody cannot read; nothing was written" in run(wanted)["msg"]
        os.chmod(key.name, 0o644)
        assert run(wanted)["changed_files"] == [f"{folder}/a"]


def test_a_missing_checker(folder: Path, run: Run) -> None:
    wanted = entry(folder / "a", validate="/nowhere/checker %s")
    assert run(wanted, check=True)["changed_files"] == [f"{folder}/a"]
    result = run(wanted)
    assert result["failed"]
    assert result["msg"] == (
        f"{folder}/a: `/nowhere/checker %s` is not installed; nothing was written. "
        "Install /nowhere/checker on this host, where root can run it."
    )
    assert names(folder) == []


# --- Strays ---


@pytest.mark.parametrize("check", [True, False])
def test_strays_are_removed(folder: Path, run: Run, check: bool) -> None:
    for name in ("a.yml", "b.yml", "c.txt"):
        (folder / name).write_text("new\n")
        (folder / name).chmod(0o644)
    (folder / "d.yml").mkdir()
    result = run(entry(folder / "a.yml"), absent_globs=[f"{folder}/*.yml", f"{folder}/b*"], check=check)
    assert (result["changed"], result["removed_files"], result["changed_files"]) == (True, [f"{folder}/b.yml"], [])
    header = {"before_header": f"{folder}/b.yml", "after_header": f"{folder}/b.yml"}
    assert result["diff"] == [{"before": "new\n", "after": "", **header}]
    assert names(folder) == ["a.yml", *["b.yml"] * check, "c.txt", "d.yml"]


def test_a_library_holds_what_this_version_has_and_nothing_else(folder: Path, run: Run) -> None:
    """Also in folders that this version does not have; compiled files are Python's own."""
    for name in ("_kept.py", "_gone.py", "_package/_gone.py", "_package/_deep/_gone.py", "__pycache__/_gone.pyc"):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("new\n")
    wanted = entry(folder / "_kept.py")
    removed = run(wanted, absent_globs=[f"{folder}/**/*.py"])["removed_files"]
    assert removed == [f"{folder}/{name}" for name in ("_gone.py", "_package/_deep/_gone.py", "_package/_gone.py")]
    assert run(wanted, absent_globs=[f"{folder}/**/*.py"])["changed"] is False


def test_a_stray_that_is_a_symbolic_link_is_removed_and_what_it_names_stays(folder: Path, run: Run) -> None:
    (folder / "other").write_text("kept\n")
    (folder / "a.yml").symlink_to("other")
    (folder / "b.yml").symlink_to("nowhere")
    assert run(absent_globs=[f"{folder}/*.yml"])["removed_files"] == [f"{folder}/a.yml", f"{folder}/b.yml"]
    assert names(folder) == ["other"]


@pytest.mark.parametrize("permissions", [0o600, 0o640])
def test_a_stray_that_not_everyone_may_read_is_not_shown(folder, run, permissions):
    (folder / "webhook").write_text("https://chat.example.test/Zq8vN2\n")
    (folder / "webhook").chmod(permissions)
    result = run(absent_globs=[f"{folder}/*"])
    assert result["removed_files"] == [f"{folder}/webhook"]
    assert "Zq8vN2" not in json.dumps(result)


def test_no_strays_is_no_change(folder: Path, run: Run) -> None:
    (folder / "a.yml").write_text("new\n")
    assert run(entry(folder / "a.yml"), absent_globs=[f"{folder}/*.yml"])["changed"] is False


def test_a_held_file_is_no_stray(folder: Path, run: Run) -> None:
    (folder / "a.yml").write_text("old\n")
    assert run(entry(folder / "a.yml", hold=True), absent_globs=[f"{folder}/*.yml"])["removed_files"] == []
    assert names(folder) == ["a.yml"]


# --- Directories ---


def test_directories_come_before_files(folder: Path, run: Run) -> None:
    wanted = [{"path": str(folder / "d")}, {"path": str(folder / "d" / "e"), "mode": "0750"}]
    result = run(entry(folder / "d" / "e" / "x"), directories=wanted)
    assert (folder / "d" / "e" / "x").read_text() == "new\n"
    assert (mode(folder / "d"), mode(folder / "d" / "e")) == ("0o755", "0o750")
    assert result["changed"] is True
    assert run(entry(folder / "d" / "e" / "x"), directories=wanted)["changed"] is False
    (folder / "d").chmod(0o700)
    assert run(directories=wanted)["changed"] is True
    assert mode(folder / "d") == "0o755"


def test_check_mode_changes_nothing(folder: Path, run: Run) -> None:
    (folder / "old").write_text("old\n")
    wanted = [entry(folder / "d" / "x"), entry(folder / "old")]
    result = run(*wanted, directories=[{"path": str(folder / "d")}], check=True)
    assert (result["changed"], result["changed_files"]) == (True, [f"{folder}/d/x", f"{folder}/old"])
    assert len(result["diff"]) == 2
    assert names(folder) == ["old"]
    assert (folder / "old").read_text() == "old\n"


@pytest.mark.parametrize("check", [True, False])
def test_a_file_where_a_directory_must_be(folder: Path, run: Run, check: bool) -> None:
    (folder / "d").write_text("kept")
    result = run(entry(folder / "x"), directories=[{"path": str(folder / "d")}], check=check)
    assert result["failed"]
    assert result["msg"] == f"{folder}/d: must be a directory but is a file. Move the file away."
    assert names(folder) == ["d"]


@pytest.mark.parametrize("check", [True, False])
@pytest.mark.parametrize("hold", [True, False])
def test_a_directory_where_a_file_must_be(folder: Path, run: Run, check: bool, hold: bool) -> None:
    (folder / "d").mkdir()
    result = run(entry(folder / "a"), entry(folder / "d", hold=hold), check=check)
    assert result["failed"]
    assert result["msg"] == f"{folder}/d: must be a file but is a directory. Move it away."
    assert names(folder) == ["d"]


# --- What was there before ---


def test_what_was_written_is_told_without_secrets(folder: Path, run: Run) -> None:
    path = folder / "x"
    path.write_text("a=1\nssl.key.password=old\n")
    result = run(entry(path, "a=2\nssl.key.password=new=er\n"), entry(folder / "made", "b=1\n"))
    old, new = digest_secret("ssl.key.password", "old"), digest_secret("ssl.key.password", "new=er")
    changed = f"-a=1; -ssl.key.password={old}; +a=2; +ssl.key.password={new}"
    assert result["written"] == [
        {"path": str(path), "text": f"{path}: {changed}"},
        {"path": f"{folder}/made", "text": f"{folder}/made: +b=1"},
    ]


def test_a_sensitive_file_is_never_shown(folder: Path, run: Run) -> None:
    """Whatever its lines look like; and yet a difference can be seen."""
    path = folder / "x"
    path.write_text('{"pass": "planted-old"}\n')
    result = run(entry(path, '{"pass": "planted-new"}\n', sensitive=True))
    assert path.read_text() == '{"pass": "planted-new"}\n'
    assert "planted" not in json.dumps(result)
    (shown,) = result["diff"]
    assert shown["before"] != shown["after"]
    assert run(entry(path, '{"pass": "planted-new"}\n', sensitive=True))["changed"] is False


def test_the_hosts_log_is_told_paths_and_not_what_they_hold(
    folder: Path, run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    logged: list[str] = []
    monkeypatch.setattr(AnsibleModule, "log", lambda _module, *message, **fields: logged.append(f"{message} {fields}"))
    run(entry(folder / "x", "a=1\nssl.key.password=planted\n"), digest_key="the key")
    assert f"Invoked with files=['{folder}/x']" in logged[-1]
    assert "planted" not in str(logged) and "the key" not in str(logged)


def test_the_result_is_not_masked(folder: Path, run: Run) -> None:
    """What is kept out of the host's log is shown in the result, but for the key of the digests."""
    result = run(entry(folder / "x", "a=1\n"), digest_key="planted")
    assert (result["changed_files"], result["diff"][0]["after"]) == ([f"{folder}/x"], "a=1\n")
    assert "planted" not in json.dumps(result)


@pytest.mark.parametrize("checker", ["", "/bin/false %s"])
def test_how_it_was_called_is_said_without_what_the_files_hold(folder: Path, run: Run, checker: str) -> None:
    """With -vvv Ansible prints that, also of a call that fails."""
    path = folder / "x"
    path.write_text("ssl.key.password=planted-old\n")
    validate = {"validate": checker} if checker else {}
    asked = (
        {"_ansible_inject_invocation": True} if "inject_invocation" in PASS_VARS else {}
    )  # ansible-core 2.22 must be asked
    result = run(entry(path, "ssl.key.password=planted-new\n", **validate), keep=f"{folder}/kept", **asked)
    assert result["invocation"]["module_args"]["files"][0]["path"] == str(path)
    assert "planted" not in json.dumps(result)
    assert bool(checker) == result.get("failed", False)


OLD = [b"old\n", b"", b"\xff\xfe\\xff", b"no newline", b"a\r\nb\r", "ä€\n\n".encode(), b"ssl.key.password=old\n"]


@pytest.mark.parametrize("content", OLD)
def test_previous_brings_a_file_back_to_the_byte(folder: Path, run: Run, content: bytes) -> None:
    path, kept = folder / "x", folder / "kept"
    path.write_bytes(content)
    path.chmod(0o600)
    previous = run(entry(path, mode="0640"), keep=str(kept))["previous"]
    copy = f"{kept}{path}"
    assert previous == [
        {
            "path": str(path),
            "copy_of": copy,
            "mode": "0600",
            "owner": OWNER,
            "group": GROUP,
            "sensitive": False,
            "secrets": [],
        }
    ]
    assert (mode(kept), mode(Path(copy))) == ("0o700", "0o600")
    assert (path.read_bytes(), mode(path)) == (b"new\n", "0o640")
    assert run(*previous)["changed_files"] == [str(path)]
    assert (path.read_bytes(), mode(path)) == (content, "0o600")
    assert run(*previous)["changed"] is False


def test_previous_holds_only_what_was_replaced(folder: Path, run: Run) -> None:
    """No file that is new, that is right, that is held, or of which only the mode was wrong."""
    (folder / "right").write_text("new\n")
    (folder / "held").write_text("old\n")
    (folder / "mode").write_text("new\n")
    (folder / "mode").chmod(0o600)
    result = run(
        entry(folder / "made"),
        entry(folder / "right"),
        entry(folder / "held", hold=True),
        entry(folder / "mode"),
        keep=f"{folder}/kept",
    )
    assert result["previous"] == []
    assert [item["path"] for item in result["written"]] == [f"{folder}/made"]
    assert not (folder / "kept").exists()


def test_the_copies_of_the_last_change_are_kept_until_the_next_one(folder: Path, run: Run) -> None:
    path, other, kept = folder / "x", folder / "y", folder / "kept"
    path.write_text("first\n")
    other.write_text("other\n")
    run(entry(path, "second\n"), entry(other, "another\n"), keep=str(kept))
    run(entry(path, "second\n"), keep=str(kept))
    assert Path(f"{kept}{path}").read_text() == "first\n"
    run(entry(path, "third\n"), keep=str(kept))
    assert Path(f"{kept}{path}").read_text() == "second\n"
    assert not Path(f"{kept}{other}").exists()


@pytest.mark.parametrize("again", ["second\n", "third\n"])
def test_a_killed_turn_keeps_the_files_that_its_process_runs_with(folder: Path, run: Run, again: str) -> None:
    """Also if it had written only some of them, and if the inventory has changed since."""
    path, other, keep = folder / "x", folder / "y", {"keep": f"{folder}/kept", "keep_for": "start-1"}
    path.write_text("first\n")
    other.write_text("other\n")
    run(entry(path, "second\n"), **keep)
    run(entry(path, again), entry(other), **keep)
    run(*run(entry(path, again), entry(other), **keep)["previous"])
    assert (path.read_text(), other.read_text()) == ("first\n", "other\n")


@pytest.mark.parametrize(("first", "later"), [("start-1", "start-2"), ("", "")])
def test_the_files_of_an_earlier_process_never_come_back(folder: Path, run: Run, first: str, later: str) -> None:
    path, kept = folder / "x", f"{folder}/kept"
    path.write_text("first\n")
    run(entry(path, "second\n"), keep=kept, keep_for=first)
    assert run(entry(path, "second\n"), keep=kept, keep_for=later)["previous"] == []
    run(*run(entry(path, "third\n"), keep=kept, keep_for=later)["previous"])
    assert path.read_text() == "second\n"


def test_check_mode_tells_what_would_be_written(folder: Path, run: Run) -> None:
    (folder / "x").write_text("old\n")
    result = run(entry(folder / "x"), keep=f"{folder}/kept", check=True)
    assert result["written"] == [{"path": f"{folder}/x", "text": f"{folder}/x: -old; +new"}]
    assert (result["previous"], names(folder)) == ([], ["x"])


def test_an_owner_without_a_name_is_a_number(folder: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(number: int) -> None:
        raise KeyError(number)

    (folder / "x").write_text("old\n")
    monkeypatch.setattr(pwd, "getpwuid", fail)
    assert run(entry(folder / "x"), keep=f"{folder}/kept")["previous"][0]["owner"] == str(os.getuid())


def test_nothing_is_written_where_the_old_files_cannot_be_kept(
    folder: Path, run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A full disk."""

    def full(folder: str, file: _steps.FileEntry) -> None:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), folder + file["path"])

    (folder / "x").write_text("old\n")
    monkeypatch.setattr(_steps, "keep_file", full)
    kept = folder.parent / "kept"
    result = run(entry(folder / "x"), entry(folder / "y"), keep=str(kept))
    assert result["msg"] == f"{kept}{folder}/x: No space left on device. Fix this and run again."
    assert ((folder / "x").read_text(), names(folder)) == ("old\n", ["x"])


@pytest.mark.parametrize("more", [{"content": None}, {"copy_of": "/etc/hosts"}])
def test_content_is_given_once(folder: Path, run: Run, more: dict[str, Any]) -> None:
    assert run({**entry(folder / "x"), **more})["msg"] == f"{folder}/x: set either content or copy_of."
    assert not (folder / "x").exists()


def test_a_copy_of_what_is_not_there(folder: Path, run: Run) -> None:
    """The old file stays."""
    (folder / "x").write_text("old\n")
    result = run({"path": f"{folder}/x", "copy_of": f"{folder}/nowhere"})
    assert result["msg"] == f"{folder}/x: cannot copy {folder}/nowhere: it does not exist."
    assert (folder / "x").read_text() == "old\n"


def test_a_stray_is_removed_where_others_have_files_only_with_its_mark(folder: Path, run: Run) -> None:
    for name, text in {"k-old": "# ours\n", "k-now": "# ours\n", "k-other": "# theirs\n", "x": "# ours\n"}.items():
        (folder / name).write_text(text)
    (folder / "k-link").symlink_to(folder / "k-old")
    marked = {f"{folder}/k-*": "# ours"}
    wanted = entry(folder / "k-now", content="# ours\n")
    assert run(wanted, absent_marked=marked, check=True)["removed_files"] == [f"{folder}/k-old"]
    assert run(wanted, absent_marked=marked)["removed_files"] == [f"{folder}/k-old"]
    assert sorted(path.name for path in folder.glob("*") if path.name != "k-link") == ["k-now", "k-other", "x"]


@pytest.mark.parametrize("unknown", ["owner", "group"])
def test_an_unknown_owner_or_group_is_found_before_anything_is_written(folder: Path, run: Run, unknown: str) -> None:
    result = run(entry(folder / "x"), entry(folder / "y", **{unknown: "no-such-name"}))
    assert result["msg"].startswith(f"{folder}/y: cannot set the {unknown}: no ")
    assert names(folder) == []


@pytest.mark.parametrize("missing", [{"owner": "not-yet"}, {"group": "not-yet"}])
def test_check_mode_accepts_an_existing_path_whose_new_owner_is_yet_to_be_created(run, folder, missing):
    (folder / "old").write_text("text")
    file, directories = {"path": f"{folder}/old", "content": "text", **missing}, [{"path": str(folder), **missing}]
    checked = run(file, directories=directories, check=True)
    assert (checked.get("created"), checked.get("changed_files")) == ([str(folder)], [file["path"]]), checked
    assert "not-yet" in run(file, directories=directories)["msg"]
