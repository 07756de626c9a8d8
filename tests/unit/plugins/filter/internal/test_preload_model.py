"""The main process parses the model for the workers of a play, and leaves the play's hosts as they are."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import preload_model
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import _parse_model, from_plain, to_plain
from tests.unit.plugins.patient import make_model


def test_the_model_is_found_behind_a_host_outside_the_limit():
    model = json.loads(json.dumps(to_plain(make_model())))
    _parse_model.cache_clear()
    assert preload_model("kafka", {"kafka": ["a", "b"]}, {"a": {}, "b": {"__kafka_model": model}}) == "kafka"
    from_plain(model)
    assert _parse_model.cache_info().hits == 1


@pytest.mark.parametrize("groups", [{}, {"kafka": ["a"]}])
def test_the_hosts_can_be_listed_before_there_is_a_model(groups):
    assert preload_model("kafka", groups, {}) == "kafka"
