"""For the tests of all scenarios: the cluster, and the figures at the end."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tools.hosts.docker_cli import CACHE

# For plain `molecule`; tools/molecule has set them. The helpers read them when they are imported.
os.environ.setdefault("KRAFTOPS_RUN", str(CACHE / "run"))
if "KRAFTOPS_ARTIFACTS" not in os.environ:
    prepare = Path(__file__).resolve().parents[1] / "tools/prepare"
    os.environ["KRAFTOPS_ARTIFACTS"] = subprocess.check_output([prepare], text=True).strip()

pytest.register_assert_rewrite("tests.lab")

from tests.lab.live import FIGURES, Live


@pytest.fixture(scope="session")
def live() -> Iterator[Live]:
    """The cluster under test."""
    yield Live()


def pytest_configure(config: pytest.Config) -> None:
    """Say nothing of how kafka-python's wheel reads its own files."""
    config.addinivalue_line("filterwarnings", "ignore::DeprecationWarning")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run the tests backwards on request, to show that none relies on an earlier one."""
    if os.environ.get("KRAFTOPS_REVERSE"):
        items.reverse()


def pytest_terminal_summary(terminalreporter: Any) -> None:
    """Print what was measured."""
    for line in FIGURES:
        terminalreporter.write_line(line)
