"""With an empty cache, both test workers can ask for the same folder at the same time. Only one of them may build it."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tools.install import programs
from tools.install.cache_folder import fill_once

TOOLS = Path(__file__).resolve().parents[3] / "tools"


def run_twice(command, cache, announcement):
    """Run a script twice at once, check that one run built the folder and the other waited, and return the folder."""
    environment = {**os.environ, "XDG_CACHE_HOME": str(cache)}
    with ThreadPoolExecutor(2) as pool:
        runs = [
            pool.submit(subprocess.run, command, env=environment, capture_output=True, text=True) for _n in range(2)
        ]
    first, second = (run.result() for run in runs)
    said = first.stderr + second.stderr
    assert (first.returncode, second.returncode) == (0, 0), said
    assert said.count(announcement) == 1, said
    assert first.stdout == second.stdout
    return Path(first.stdout.strip())


def test_a_python_environment_is_built_once(tmp_path):
    (tmp_path / "requirements.txt").touch()
    venv = run_twice([TOOLS / "venv", tmp_path / "requirements.txt"], tmp_path / "cache", "Python environment: making")
    assert str(venv) in subprocess.check_output([venv / "bin/pip", "--version"], text=True)


def test_npm_packages_are_installed_once(tmp_path):
    # Node.js comes from the usual cache, so that the test downloads nothing more.
    node = programs.provide("nodejs").parent
    (tmp_path / "kraftops.kafka").mkdir()
    (tmp_path / "kraftops.kafka" / node.name).symlink_to(node)
    shutil.copy(TOOLS / "grafana/.npmrc", tmp_path)
    (tmp_path / "package.json").write_text("{}")
    (tmp_path / "package-lock.json").write_text(json.dumps({"lockfileVersion": 3, "packages": {"": {}}}))
    folder = run_twice([TOOLS / "node", tmp_path], tmp_path, "npm packages: installing")
    assert subprocess.check_output([folder / "node", "--print", "1 + 1"], text=True) == "2\n"


def test_a_folder_is_filled_once(tmp_path):
    calls = []

    def fill(folder):
        calls.append(folder)
        time.sleep(0.3)  # meant to expire
        folder.mkdir(exist_ok=True)

    with ThreadPoolExecutor(2) as pool:
        folders = list(pool.map(fill_once, [tmp_path / "cache/a"] * 2, [fill] * 2))
    assert folders == [tmp_path / "cache/a"] * 2
    assert calls == [tmp_path / "cache/a"]


def test_a_half_filled_folder_is_filled_again(tmp_path):
    def fail(folder):
        (folder / "half").mkdir(parents=True)
        raise InterruptedError

    with pytest.raises(InterruptedError):
        fill_once(tmp_path / "a", fail)
    folder = fill_once(tmp_path / "a", lambda path: (path / "whole").mkdir(parents=True))
    assert sorted(path.name for path in folder.iterdir()) == [".complete", "whole"]
