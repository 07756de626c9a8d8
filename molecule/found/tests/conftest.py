"""An old cluster with its inventory. Each file of tests has its own."""

from __future__ import annotations

import pytest

from tests.lab.takeover import Takeover


@pytest.fixture(scope="module")
def takeover(request, tmp_path_factory):
    old = request.module.CLUSTER()
    old.start()
    yield Takeover(old, tmp_path_factory.mktemp("inventories") / old.group)
    if not request.session.testsfailed:
        old.stop()
