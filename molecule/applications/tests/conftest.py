"""The applications run for all tests, and each test leaves them healthy."""

from __future__ import annotations

import pytest

from tests.lab.company import Company


@pytest.fixture(scope="session")
def company(live):
    made = Company(live)
    made.start()
    yield made
    made.stop()


@pytest.fixture
def recovery(company):
    """For the tests that plant a fault."""
    yield
    company.recover()
