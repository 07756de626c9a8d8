"""The internal filters are gathered by topic. Each has a generated page, and Ansible still imports it from where a release had it."""

from __future__ import annotations

import json
import os
import subprocess
import sys

import pytest

from tools.generate.filter_pages import FOLDER, ROOT, write_pages
from tools.record.filter_signatures import PACKAGE, load_filters
from tools.record.releases import VERSIONS, has_release

GENERATE = "python -m tools.generate.filter_pages"
START = "from ansible.plugins.loader import filter_loader, init_plugin_loader\ninit_plugin_loader()\n"


def ask_ansible(code):
    """Return what code prints as JSON. It runs with Ansible's loader of collections, which would stay in the process of the tests."""
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections")}
    command = [sys.executable, "-c", f"import gc, importlib, json\n{START}{code}"]
    return json.loads(subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL))


def test_the_pages_are_current():
    pages = {path.name: path.read_text(encoding="utf-8") for path in FOLDER.glob("*.yml") if not path.is_symlink()}
    assert pages == write_pages(), GENERATE


def test_each_page_has_its_link():
    links = {path.name: os.readlink(path) for path in FOLDER.iterdir() if path.is_symlink()}
    assert links == {name.removeprefix("_"): name for name in write_pages()}, GENERATE


def test_each_filter_is_exported_under_the_name_of_its_function():
    assert [name for name, function in load_filters().items() if name != f"_{function.__name__}"] == []


def test_the_released_files_can_be_imported():
    commit = VERSIONS["0.3.0"]  # the only release with a file for each internal filter in this folder
    if not has_release(commit):
        pytest.skip("This clone lacks the history.")
    command = ["git", "ls-tree", "--name-only", f"{commit}:plugins/filter/internal"]
    names = [file.removesuffix(".py") for file in subprocess.check_output(command, cwd=ROOT, text=True).split()]
    assert "_named_by" in names
    code = f"print(json.dumps([getattr(importlib.import_module('{PACKAGE}.' + n), n[1:]).__name__ for n in {names}]))"
    assert ask_ansible(code) == [name.removeprefix("_") for name in names]


def test_the_first_lookup_hides_all_filters_from_the_garbage_collector():
    """Otherwise the collector of each worker would copy them. gc.get_objects() leaves out what is frozen."""
    code = f"""
filter_loader.get("kraftops.kafka.running_first")
functions = [item for item in gc.get_objects() if type(item).__name__ == "function" and not hasattr(item, "__wrapped__")]
print(json.dumps([item.__name__ for item in functions if str(item.__module__).startswith("{PACKAGE}")]))
"""
    assert ask_ansible(code) == []
