"""One call compares what several modules would change, with their own code, and changes nothing."""

from __future__ import annotations

import getpass
import grp
import os
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.programs import Finished
from ansible_collections.kraftops.kafka.plugins.module_utils._host import packages
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import system
from ansible_collections.kraftops.kafka.plugins.modules.internal import component_info
from tests.unit.plugins.programs import answer_programs

OWNER = {"owner": getpass.getuser(), "group": grp.getgrgid(os.getgid()).gr_name}
SECRET = "hunter2hunter2"
PACKAGES = "hi \tmtail\t3.0.9\nrc \trsyslog\t8.2\n"


@pytest.fixture
def compare(run_module: Any, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that compares one component; no package manager is asked."""
    monkeypatch.setattr(packages, "_run", lambda *_command: Finished(1, PACKAGES, ""))

    def run(*steps: dict[str, Any]) -> dict[str, Any]:
        result = run_module(component_info.main, {"components": {"it": list(steps)}, "digest_key": "key"})
        assert result["changed"] is False
        found: dict[str, Any] = result["components"]["it"]
        return found

    return run


def test_nothing_differs(compare: Any, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("same\n")
    file = {"path": str(tmp_path / "file"), "content": "same\n", **OWNER}
    found = compare(
        {"config_files": {"files": [file]}}, {"apt": {"name": ["mtail", "mtail=3.0.*"]}}, {"account": {"name": "root"}}
    )
    assert found == {"changed": False, "lines": [], "steps": {}}


def test_each_difference_is_said_and_nothing_is_changed(compare: Any, tmp_path: Path) -> None:
    old, new, stray = tmp_path / "old", tmp_path / "new", tmp_path / "stray"
    old.write_text(f"a=1\npassword={SECRET}\n")
    stray.write_text("x\n")
    entries = [{"path": str(path), "content": "a=2\n", **OWNER} for path in (old, new)]
    found = compare(
        {"apt": {"name": ["mtail=4.*", "rsyslog", "curl"]}},
        {"account": {"name": "no-such-user"}},
        {"config_files": {"files": entries, "absent_globs": [f"{tmp_path}/s*"]}},
    )
    assert found["changed"]
    assert found["lines"][:2] == [
        "install mtail=4.*, rsyslog, curl",
        "create user no-such-user, group no-such-user",
    ]
    assert found["lines"][2:] == [f"change {old}", f"write {new}", f"remove {stray}"]
    assert SECRET not in str(found)
    assert found["steps"]["config_files"]["changed_files"] == [str(old), str(new)]
    assert (old.read_text(), new.exists(), stray.exists()) == (f"a=1\npassword={SECRET}\n", False, True)


def test_a_step_that_only_removes_files_is_described(compare, tmp_path):
    (tmp_path / "unit").write_text("x\n")
    assert compare({"config_files": {"absent_globs": [f"{tmp_path}/unit"]}})["lines"] == [f"remove {tmp_path}/unit"]


def test_contents_and_the_files_of_a_new_component_are_shown_only_with_diff(run_module, tmp_path):
    (tmp_path / "old").write_text(f"a=1\npassword={SECRET}\n")
    old, *new = [{"path": str(tmp_path / name), "content": "a=2\n", **OWNER} for name in ("old", "b", "c")]
    components = {"it": [{"config_files": {"files": [old]}}, {"config_files": {"files": new}}]}

    def describe(diff):
        arguments = {"components": components, "digest_key": "key", "_ansible_diff": diff}
        return run_module(component_info.main, arguments)["components"]["it"]["lines"]

    assert describe(False) == [f"change {tmp_path}/old", "write 2 new files"]
    changed, *written = describe(True)
    assert changed.startswith(f"change {tmp_path}/old\n  -a=1\n  -password=")
    assert changed.endswith("\n  +a=2")
    assert SECRET not in changed
    assert written == [f"write {tmp_path}/b", f"write {tmp_path}/c"]


def test_a_file_that_is_held_back_differs_without_a_change(compare: Any, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("old\n")
    file = {"path": str(tmp_path / "file"), "content": "new\n", "hold": True, **OWNER}
    found = compare({"config_files": {"files": [file]}})
    assert (found["changed"], found["lines"]) == (False, [])
    assert found["steps"]["config_files"]["held"] == [{"path": file["path"], "lines": ["-old", "+new"]}]


def test_live_kernel_settings(compare: Any) -> None:
    """One that the kernel does not have is not compared; several numbers are separated by tabs there."""
    ports = Path("/proc/sys/net/ipv4/ip_local_port_range").read_text().split()
    same = {"net.ipv4.ip_local_port_range": " ".join(ports), "no.such_setting": 1}
    assert not compare({"sysctl": {"settings": same}})["changed"]
    found = compare({"sysctl": {"settings": {"net.ipv4.ip_local_port_range": "1 2"}}})
    assert found["lines"] == [f"net.ipv4.ip_local_port_range: {' '.join(ports)} → 1 2"]


@pytest.mark.parametrize(
    ("step", "line"),
    [
        ({"magic": {}}, "unknown step magic; the steps are account, artifact_install"),
        ({"apt": {"name": [], "nmae": []}}, "apt: nmae. Supported parameters include: like, mask, name, names."),
        ({"config_files": {"files": [{"path": "/etc", "content": ""}]}}, "/etc: must be a file but is a directory."),
    ],
)
def test_a_step_that_would_fail_differs_and_says_why(compare: Any, step: dict[str, Any], line: str) -> None:
    """Its role meets the same problem where it can say what it means for the run; the other steps are compared."""
    found = compare(step, {"apt": {"name": ["curl"]}})
    assert found["changed"]
    assert line in found["lines"][0]
    assert found["lines"][1:] == ["install curl"]


def test_a_later_step_does_not_hide_the_files_that_an_earlier_one_holds(compare, tmp_path):
    """The plan would miss a restart."""
    held, new = tmp_path / "held", tmp_path / "new"
    held.write_text("old\n")
    found = compare(
        {"config_files": {"files": [{"path": str(held), "content": "new\n", "hold": True, **OWNER}]}},
        {"config_files": {"files": [{"path": str(new), "content": "new\n", **OWNER}]}},
    )["steps"]["config_files"]
    assert ([item["path"] for item in found["held"]], found["changed_files"]) == ([str(held)], [str(new)])


def test_packages_have_the_names_of_the_system_and_the_inventory(run_module, monkeypatch):
    monkeypatch.setattr(system, "operating_system", lambda: {"id": "ol", "version": "9.4"})
    answer_programs(monkeypatch, lambda command: (0, "1 1-1", "") if "stunnel" in command else (1, "no", ""))
    step = {
        "name": ["procps", "stunnel4", "rsyslog", "mtail"],
        "mask": {"rsyslog": "rsyslog.service", "stunnel4": "stunnel.service"},
        "like": "rhel 9",
        "names": {"rsyslog": "rsyslog8", "mtail": []},
    }
    result = run_module(component_info.main, {"components": {"it": [{"packages": step, "register": "found"}]}})
    expected = {"missing": ["procps-ng", "rsyslog8"], "manager": "dnf", "mask": ["rsyslog.service"]}
    assert result["components"]["it"]["registered"] == expected
