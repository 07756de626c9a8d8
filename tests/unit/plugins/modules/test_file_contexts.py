"""SELinux needs a kernel of its own, so two scripts stand in for semanage and restorecon."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._steps.file_contexts import make_pattern
from ansible_collections.kraftops.kafka.plugins.modules.internal import file_contexts

SEMANAGE = """#!/bin/sh
case $2 in
  --list) echo 'SELinux fcontext     type     Context'; /bin/cat "${0%/*}/rules" ;;
  --add) [ "$4" != no_t ] || { echo "ValueError: Type no_t is invalid" >&2; exit 1; }
    printf '%s     all files     system_u:object_r:%s:s0 \\n' "$5" "$4" >>"${0%/*}/rules" ;;
  --modify) printf '%s     all files     system_u:object_r:%s:s0 \\n' "$5" "$4" >"${0%/*}/rules" ;;
esac
"""
RESTORECON = """#!/bin/sh
[ -e "${0%/*}/wrong" ] || exit 0
echo Relabeled
[ "$4" = -n ] || /bin/rm "${0%/*}/wrong"
"""
TYPES = {"types": {"/srv/kafka.logs": "var_log_t"}}


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    for name, text in {"semanage": SEMANAGE, "restorecon": RESTORECON, "rules": "", "wrong": ""}.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    return tmp_path


def test_check_mode_then_a_run_then_nothing(host: Path, run_module: Any) -> None:
    expected = ["label /srv/kafka.logs as var_log_t"]
    assert run_module(file_contexts.main, TYPES, check=True)["actions"] == expected
    assert ((host / "rules").read_text(), (host / "wrong").exists()) == ("", True)
    assert run_module(file_contexts.main, TYPES)["actions"] == expected
    assert run_module(file_contexts.main, TYPES)["changed"] is False


def test_a_rule_of_the_administrator_stays_and_is_applied(host: Path, run_module: Any) -> None:
    rule = "/srv/kafka\\.logs(/.*)?   all files   system_u:object_r:their_log_t:s0\n"
    (host / "rules").write_text(rule)
    assert run_module(file_contexts.main, TYPES)["actions"] == ["restore the labels in /srv/kafka.logs"]
    assert (host / "rules").read_text() == rule


@pytest.mark.parametrize(("found", "expected"), [("old_t", "var_log_t"), ("their_log_t", "their_log_t")])
def test_only_a_rule_with_the_former_type_is_changed(host: Path, run_module: Any, found: str, expected: str) -> None:
    rule = f"/srv/kafka\\.logs(/.*)?   all files   system_u:object_r:{found}:s0\n"
    (host / "rules").write_text(rule)
    (host / "wrong").unlink()
    arguments = {**TYPES, "former_types": {"/srv/kafka.logs": "old_t"}}
    assert run_module(file_contexts.main, arguments, check=True)["changed"] is (found != expected)
    assert (host / "rules").read_text() == rule
    assert run_module(file_contexts.main, arguments)["changed"] is (found != expected)
    assert re.findall(r"object_r:(\w+)", (host / "rules").read_text()) == [expected]
    assert run_module(file_contexts.main, arguments)["changed"] is False


@pytest.mark.usefixtures("host")
def test_an_error_is_passed_on(run_module: Any) -> None:
    assert "Type no_t is invalid" in run_module(file_contexts.main, {"types": {"/srv/a": "no_t"}})["msg"]


def test_a_pattern_matches_only_its_directory() -> None:
    paths = ["/srv/a+b.c", "/srv/a+b.c/d", "/srv/aabxc", "/srv/a+b.cd"]
    assert [path for path in paths if re.fullmatch(make_pattern("/srv/a+b.c"), path)] == paths[:2]
