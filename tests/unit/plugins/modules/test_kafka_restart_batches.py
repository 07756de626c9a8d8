"""The module kafka_restart_batches: the gate has the last word, and without a view every broker goes alone."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.collect import NoViewError, Probe
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_restart_batches
from tools.bench.batches import simulate_cluster

NINE = simulate_cluster(9, 54)


@pytest.fixture
def ask(run_module, monkeypatch):
    def run(view=NINE, down=(), **options):
        def look(_probe):
            if isinstance(view, str):
                raise NoViewError(view)
            return view

        monkeypatch.setattr(Probe, "look", look)
        nodes = [{"name": f"b{n}", "node_id": n, "broker": f"b{n}:9092", "available": n not in down} for n in range(9)]
        given = {"nodes": nodes, "candidates": ["b3", "b6"], "links": {node["name"]: 0.1 for node in nodes}, **options}
        result = run_module(kafka_restart_batches.main, given, check=True)
        return result.get("msg") or [(batch["hosts"], batch["why"].partition(":")[0]) for batch in result["batches"]]

    return run


def test_a_healthy_cluster_can_spare_a_batch(ask):
    assert ask(gate=True) == [(["b3", "b6"], "")]


def test_a_closed_gate_splits_the_batch_but_not_the_plan(ask):
    assert ask(down=[1]) == [(["b3", "b6"], "")]
    assert ask(down=[1], gate=True) == [([host], "the gate is closed") for host in ("b3", "b6")]


def test_topics_without_a_spare_replica_count_as_at_the_gate(ask):
    tight = replace(NINE, min_isr={"t": 3})
    assert [len(ask(tight, gate=True, unsafe_topics=choice)) for choice in ("warn", "refuse")] == [1, 2]


def test_without_a_view_each_goes_alone(ask):
    assert ask("all are behind") == [([host], "no broker gave a reliable answer") for host in ("b3", "b6")]


def test_a_candidate_must_be_a_broker(ask):
    assert ask(candidates=["c1"]) == "candidates: c1; must be brokers in nodes that are not controllers"
