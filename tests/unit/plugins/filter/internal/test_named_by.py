"""Which limits name a host."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import named_by


@pytest.mark.parametrize(
    ("host", "limit", "expected"),
    [
        ("broker-1", "broker-2,broker-1", True),
        ("broker-1", "broker-2, broker-1", True),
        ("broker-1", "broker-2:broker-1", True),
        ("2001:db8::1", "2001:db8::1,2001:db8::2", True),
        ("broker-1", "broker-10", False),
        ("broker-1", "kafka:!broker-1", False),
        ("broker-1", "", False),
    ],
)
def test_a_host_is_named_only_by_its_whole_name(host, limit, expected):
    assert named_by(host, limit) is expected
