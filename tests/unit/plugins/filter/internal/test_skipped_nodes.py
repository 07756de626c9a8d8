"""Which skipped nodes a run was started for."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import skipped_nodes


@pytest.mark.parametrize(
    ("limit", "secured", "renews", "expected"),
    [
        ("broker-2", True, True, [("site", "broker-2")]),
        ("", True, True, []),
        ("broker-2", False, True, []),
        ("broker-2", True, False, []),
    ],
)
def test_a_renewal_does_not_pass_over_a_named_node_that_is_stopped(running, limit, secured, renews, expected):
    running.reports["broker-2"]["kafka_active"] = False
    running.model["clusters"]["orders"]["secured"] = secured
    hostvars = {host: {"__kafka_report": {"report": report}} for host, report in running.reports.items()}
    found = skipped_nodes(running.whole_model(), hostvars, [limit] if limit else list(hostvars), limit, renews=renews)
    assert [(step["playbook"], step["limit"]) for step in found["next_steps"]] == expected
