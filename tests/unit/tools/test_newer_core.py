"""The real pip reads an index in a folder."""

from __future__ import annotations

import os

import pytest

from tools.checks.core_versions import NEWEST
from tools.checks.newer_core import compare_with_index


@pytest.mark.parametrize(
    ("releases", "expected"),
    [
        ({"2.9.0": "3.5", NEWEST.version: "3.9", "2.100.0rc1": "3.9"}, "No ansible-core is newer"),
        ({NEWEST.version: "3.9", "2.100.0": "3.99"}, "NEWER ansible-core: 2.100.0 exists"),
        ({}, "pip could not tell"),
    ],
    ids=["only a candidate", "needs a newer Python", "no answer"],
)
def test_a_newer_release_is_named(tmp_path, monkeypatch, releases, expected):
    links = [
        f'<a href="ansible_core-{version}-py3-none-any.whl" data-requires-python="&gt;={python}">wheel</a>'
        for version, python in releases.items()
    ]
    (tmp_path / "ansible-core").mkdir()
    (tmp_path / "ansible-core/index.html").write_text("<!DOCTYPE html>" + "".join(links))
    for name in [name for name in os.environ if name.startswith("PIP_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_INDEX_URL", tmp_path.as_uri())
    assert compare_with_index().startswith(expected)
