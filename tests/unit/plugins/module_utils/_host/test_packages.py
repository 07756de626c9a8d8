"""The real apt, with a repository and a state of its own. The scenario `systems` asks the real dnf."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import packages

pytestmark = pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")
PACKAGE = "Package: {}\nVersion: 1.2\nArchitecture: all\nFilename: a.deb\nSize: 1\n{}\n"
FINE = {"unknown": [], "error": "", "unasked": ""}


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A host whose package lists are empty, and that has a hook for their update."""
    for folder in ("etc/apt/apt.conf.d", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial", "repository"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "status").touch()
    (tmp_path / "repository/Packages").write_text(
        PACKAGE.format("mtail", "") + PACKAGE.format("broken", "Depends: gone\n")
    )
    (tmp_path / "etc/apt/sources.list").write_text(f"deb [trusted=yes] file:{tmp_path}/repository ./\n")
    (tmp_path / "apt.conf").write_text(
        f'Dir "{tmp_path}"; Dir::State::status "{tmp_path}/status"; APT::Sandbox::User "root";\n'
        f'APT::Update::Post-Invoke {{ "touch {tmp_path}/hooked"; }};\n'
    )
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    return tmp_path


def test_empty_lists_are_no_obstacle_and_stay_empty(host: Path) -> None:
    assert packages.ask_manager("apt", ["mtail=1.*"]) == FINE
    assert [path.name for path in (host / "var/lib/apt/lists").iterdir()] == ["partial"]
    assert not (host / "hooked").exists()


@pytest.mark.usefixtures("host")
@pytest.mark.parametrize("unknown", [["mtial", "stunnel4"], ["mtail=2"]])
def test_every_unknown_name_is_found(unknown: list[str]) -> None:
    assert packages.ask_manager("apt", unknown) == {**FINE, "unknown": unknown}


@pytest.mark.usefixtures("host")
def test_a_known_name_beside_an_unknown_one_is_not_blamed() -> None:
    assert packages.ask_manager("apt", ["mtail", "mtail2"])["unknown"] == ["mtail2"]


@pytest.mark.usefixtures("host")
def test_unmet_dependencies_are_an_error() -> None:
    assert "broken" in packages.ask_manager("apt", ["broken"])["error"]


def test_a_missing_repository_is_not_taken_for_a_wrong_name(host: Path) -> None:
    shutil.rmtree(host / "repository")
    answer = packages.ask_manager("apt", ["mtail"])
    assert (answer["unknown"], answer["error"].startswith("the package lists cannot be updated")) == ([], True)


@pytest.mark.usefixtures("host")
def test_a_package_manager_that_hangs_is_left_unasked(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(packages, "PATIENCE", 0)
    assert packages.ask_manager("apt", ["mtail"]) == {**FINE, "unasked": "apt did not answer within 0 s"}
