"""The messages of this scenario: all tests add to them, and read all of them back."""

from __future__ import annotations

import pytest

from tests.lab.ledger import Ledger


@pytest.fixture(scope="session")
def ledger(live):
    """The topic `ledger`, with partitions on all brokers."""
    ledger = Ledger(live)
    ledger.create("ledger", "--partitions=8")
    return ledger
