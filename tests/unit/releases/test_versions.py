"""The recorded releases, the changelog and the plugins' `version_added` agree."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest
import yaml

from tools.record.releases import RELEASES, ROOT, VERSIONS, has_release


def read_yaml(name):
    return yaml.safe_load((ROOT / name).read_text(encoding="utf-8"))


def identify_plugin(path):
    """Return the kind and the name, which stay the same when a plugin moves into the folder `internal`."""
    return path.parts[1], path.stem.lstrip("_")


def test_every_earlier_version_in_the_changelog_is_recorded():
    released = read_yaml("changelogs/changelog.yaml")["releases"].keys()
    assert released - {read_yaml("galaxy.yml")["version"]} == VERSIONS.keys()


def test_version_added_names_the_first_version_with_the_plugin():
    if not all(map(has_release, RELEASES)):
        pytest.skip("This clone lacks the history.")
    first_versions = {}
    # Some deprecated plugins are older than 0.1.0, although its commit lacks them.
    for version, commit in [("0.1.0", RELEASES[0]), *VERSIONS.items()]:
        command = ["git", "ls-tree", "-r", "--name-only", commit, "plugins"]
        for name in subprocess.check_output(command, cwd=ROOT, text=True).splitlines():
            first_versions.setdefault(identify_plugin(Path(name)), version)
    next_version = read_yaml("galaxy.yml")["version"]
    stated, expected = {}, {}
    for path in ROOT.glob("plugins/**/*.py"):
        if line := re.search(r"(?m)^version_added: (.+)$", path.read_text(encoding="utf-8")):
            plugin = identify_plugin(path.relative_to(ROOT))
            stated[plugin], expected[plugin] = line[1], first_versions.get(plugin, next_version)
    assert ("filter", "quorum") in stated
    assert stated == expected
