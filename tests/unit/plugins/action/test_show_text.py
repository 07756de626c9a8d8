"""The action show_text: a block of text as it is, once, whatever the callback makes of results."""

from __future__ import annotations

import importlib
import json
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.plugins.action import ActionBase

from tests.unit.plugins.clock import HANG

ROOT = Path(__file__).resolve().parents[4]
LINES = ["the plan:", '  "a" → {b}: ' + "word " * 25 + "end", "  c"]
SHOWN = 'the plan:\n  "a" → {b}: ' + "word " * 16 + "word\n      " + "word " * 8 + "end\n  c\n"
PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - name: Show
      kraftops.kafka.show_text: {lines: "{{ wanted }}"}
      run_once: true
"""


@pytest.fixture
def show(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that runs the action, and returns its result and what it printed."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.internal.show_text")
    monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})

    def run(**arguments: Any) -> tuple[dict[str, Any], list[str]]:
        printed: list[str] = []
        one = object.__new__(action.ActionModule)
        one._task = SimpleNamespace(args=arguments, action="kraftops.kafka.show_text")
        one._display = SimpleNamespace(display=printed.append)
        return one.run(), printed

    return run


@pytest.mark.parametrize(
    ("arguments", "printed"),
    [
        ({"lines": ["a", " b"], "title": "A title"}, ["\nA title\na\n b"]),
        ({"lines": []}, []),
        ({"lines": "one line, with commas"}, ["\none line, with commas"]),
        ({"lines": ["{{ no template }}", 7]}, ["\n{{ no template }}\n7"]),
    ],
)
def test_what_is_printed_is_not_in_the_result(show: Any, arguments: dict[str, Any], printed: list[str]) -> None:
    assert show(**arguments) == ({"changed": False, "_ansible_verbose_override": True}, printed)


@pytest.mark.parametrize("how", ["json", "yaml"])
@pytest.mark.parametrize("arguments", [(), ("-vv", "--check")])
def test_every_result_format_shows_the_same_text_once(tmp_path: Path, how: str, arguments: tuple[str, ...]) -> None:
    (tmp_path / "play.yml").write_text(PLAY)
    (tmp_path / "ansible.cfg").write_text(f"[defaults]\ncallback_result_format = {how}\n")
    command = [str(Path(sys.executable).parent / "ansible-playbook"), "play.yml", "--inventory", "a,b", *arguments]
    environment = {
        "PATH": "/usr/bin:/bin",
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"),
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections"),
        "ANSIBLE_HOME": str(tmp_path / "home"),
    }
    command += ["--extra-vars", json.dumps({"wanted": LINES})]
    done = subprocess.run(
        command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=HANG, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count(SHOWN) == 1, done.stdout
    assert done.stdout.count("the plan:") == 1, done.stdout
    assert "ok: [a]\n" in done.stdout and "changed=0" in done.stdout
