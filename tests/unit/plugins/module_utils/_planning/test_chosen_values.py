"""A chosen property gives way to a value that an operator has set live."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.change_plan import plan_changes
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.chosen_values import find_set_by_hand, yield_to
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import ClusterState, read_node_state
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.options import Options
from tests.unit.plugins.running_kafka import node

KEY = "num.io.threads"
CHOSEN = {"name": KEY, "value": "16", "reason": "", "gain": ""}


def plan(fleet, chosen, **facts):
    model = from_plain(fleet.whole_model())
    model = replace(model, nodes={"broker-1": replace(model.nodes["broker-1"], tuning="fit", chosen=chosen)})
    nodes = [read_node_state(node(desired={KEY: "16"}, **facts))]
    return plan_changes(ClusterState("orders", yield_to(find_set_by_hand(nodes), model, nodes)), Options()).phase


@pytest.mark.parametrize("level", ["own", "cluster"])
@pytest.mark.parametrize("was", [{}, {KEY: "16"}])
def test_a_value_that_was_set_by_hand_stays(fleet, level, was):
    phase = plan(fleet, [CHOSEN], was=was, **{level: {KEY: "12"}})
    assert (phase.operations, phase.restarts) == ((), ())
    assert [line.new for line in phase.differences if line.unmanaged] == ["12"]
    assert [line.new for line in phase.differences if not line.unmanaged] == ([] if was else ["16"])


@pytest.mark.parametrize(("chosen", "owned"), [([], []), ([CHOSEN], [KEY])])
def test_a_declared_value_and_that_of_an_earlier_run_are_replaced(fleet, chosen, owned):
    phase = plan(fleet, chosen, cluster={KEY: "12"}, owned=owned)
    assert [(item.key, item.value) for item in phase.operations] == [(KEY, "16")]
