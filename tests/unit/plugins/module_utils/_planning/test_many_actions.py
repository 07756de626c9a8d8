"""The plan shortens the actions of a component, but never leaves out a removal."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._planning.components import format_components


def test_a_removal_after_many_restarts_is_shown():
    actions = [*(f"restart exporter-{number}" for number in range(9)), "remove exporter-old"]
    [line] = format_components({"monitor": {"kafka_exporter": actions}})
    assert line.endswith("restart exporter-5; remove exporter-old; and 3 more")
