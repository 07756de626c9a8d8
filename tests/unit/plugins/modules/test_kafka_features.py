"""The modules kafka_features and kafka_feature_info: what they ask, and that nothing is raised unless Kafka accepts all."""

from __future__ import annotations

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import features as _features
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.features import FeaturesNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.modules import kafka_feature_info
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_features
from tests.unit.plugins.module_utils.views import partition

pytestmark = pytest.mark.filterwarnings("ignore:(read|open)_text is deprecated:DeprecationWarning")
Run = Callable[..., dict[str, Any]]
LEVELS = {"metadata.version": 33, "transaction.version": 2, "share.version": 2}
NODES = [
    {"name": "controller-1", "node_id": 1, "controller": "c-1:9093"},
    {"name": "broker-1", "node_id": 11, "broker": "b-11:9092"},
]


class Broker:
    """Stands in for a connection; `refuses` has Kafka's reason."""

    refuses = ""

    def __init__(self) -> None:
        self.raised: list[tuple[dict[str, int], bool]] = []

    def __call__(self, _kind: Any, _bootstrap: Any) -> Broker:
        return self

    def __enter__(self) -> Broker:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def features(self) -> dict[str, int]:
        return {"metadata.version": 30, "transaction.version": 2}

    def raise_features(self, levels: dict[str, int], validate_only: bool) -> None:
        self.raised.append((levels, validate_only))
        if self.refuses:
            raise AdminError(self.refuses)

    def registered(self) -> dict[int, None]:
        return {11: None, 12: None}

    def known_metadata(self) -> Any:
        return SimpleNamespace(brokers={11: None})

    def own_topic_configs(self, keys: list[str]) -> dict[str, dict[str, str]]:
        assert "segment.bytes" in keys
        return {"a": {"segment.bytes": "1000"}}


@pytest.fixture
def broker(monkeypatch: pytest.MonkeyPatch) -> Broker:
    stub = Broker()
    for module in (kafka_features, kafka_feature_info):
        monkeypatch.setattr(module, "first_current", stub)
    return stub


def test_kafka_is_asked_about_all_levels_before_the_first_is_raised(broker: Broker, run_module: Run) -> None:
    result = run_module(kafka_features.main, {"bootstrap": ["b-11:9092"], "levels": LEVELS})
    higher = {"metadata.version": 33, "share.version": 2}
    assert (result["changed"], result["raised"]) == (True, higher)
    assert broker.raised == [(higher, True), ({"metadata.version": 33}, False), ({"share.version": 2}, False)]


def test_check_mode_only_asks(broker: Broker, run_module: Run) -> None:
    result = run_module(kafka_features.main, {"bootstrap": ["b-11:9092"], "levels": LEVELS}, check=True)
    assert result["changed"]
    assert [validated for _levels, validated in broker.raised] == [True]


def test_a_refusal_changes_nothing(broker: Broker, run_module: Run) -> None:
    broker.refuses = "Broker 13 only supports versions 1-21"
    result = run_module(kafka_features.main, {"bootstrap": ["b-11:9092"], "levels": LEVELS})
    assert (result["failed"], result["msg"]) == (True, broker.refuses)
    assert [validated for _levels, validated in broker.raised] == [True]


def test_nothing_is_lowered(broker: Broker, run_module: Run) -> None:
    result = run_module(kafka_features.main, {"bootstrap": ["b-11:9092"], "levels": {"metadata.version": 21}})
    assert (result["changed"], broker.raised) == (False, [])


def test_what_an_upgrade_depends_on(broker: Broker, run_module: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(kafka_feature_info, "list_controllers", lambda _endpoints: [1, 5])
    synonym = {"name": "min.insync.replicas", "value": "2", "source": 4}
    entry = {"value": "2", "read_only": False, "source": 4, "synonyms": [synonym]}
    monkeypatch.setattr(kafka_feature_info, "live_configs", lambda *_arguments: {"min.insync.replicas": entry})
    result = run_module(kafka_feature_info.main, {"nodes": NODES})
    assert result["registered"] == {"brokers": [11, 12], "controllers": [1, 5]}
    assert result["min_insync_replicas"] == {"1": "2"}
    assert result["topic_configs"] == {"a": {"segment.bytes": "1000"}}
    assert (result["finalized"]["metadata.version"], result["reason"]) == (30, "")


def test_a_silent_cluster_is_no_failure(broker: Broker, run_module: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(_endpoints: Any) -> list[int]:
        raise AdminError("no controller answered")

    monkeypatch.setattr(kafka_feature_info, "list_controllers", fail)
    result = run_module(kafka_feature_info.main, {"nodes": NODES})
    assert (result["finalized"], result["reason"]) == ({}, "no controller answered")


class Asked(FeaturesNode):
    """A broker whose answer a test decides."""

    def __init__(self, answer: Any) -> None:
        self.timeout_ms, self.endpoint, self.answer = 1000, "b-11:9092", answer  # type: ignore[assignment]

    def _ask(self, request: Any) -> Any:
        self.request = request
        return self.answer


@pytest.mark.parametrize(
    "answer",
    [
        SimpleNamespace(error_code=95, error_message="only supports 1-21", results=None),
        # 3.9 says it only here.
        SimpleNamespace(
            error_code=0,
            error_message="NONE",
            results=[SimpleNamespace(error_code=95, error_message="only supports 1-21")],
        ),
    ],
)
def test_a_refusal_is_seen_wherever_it_is_told(answer: Any) -> None:
    with pytest.raises(AdminError, match="only supports 1-21"):
        Asked(answer).raise_features({"metadata.version": 33}, validate_only=True)


def test_a_level_is_only_ever_raised() -> None:
    """Kafka refuses a request without a type, and would lower a level with another one."""
    node = Asked(SimpleNamespace(error_code=0, error_message=None, results=None))
    node.raise_features({"metadata.version": 33}, validate_only=False)
    (update,) = node.request.feature_updates
    assert (update.feature, update.max_version_level, update.upgrade_type) == ("metadata.version", 33, 1)
    assert node.request.validate_only is False


def test_only_configs_of_the_topic_itself_are_returned(monkeypatch: pytest.MonkeyPatch) -> None:
    node = Asked(None)
    monkeypatch.setattr(node, "known_metadata", lambda: SimpleNamespace(partitions=[partition("11"), partition("12")]))
    values = {
        "orders": {"segment.bytes": ("1000", True), "cleanup.policy": ("delete", False)},
        "b": {"x": ("1", False)},
    }
    monkeypatch.setattr(node, "topic_settings", lambda _topics, _keys: values)
    assert node.own_topic_configs(["segment.bytes"]) == {"orders": {"segment.bytes": "1000"}}


def test_the_first_controller_that_answers_tells_all(monkeypatch: pytest.MonkeyPatch) -> None:
    class Controller(Broker):
        def __init__(self, endpoint: str) -> None:
            self.endpoint = endpoint

        def cluster(self, _kind: int) -> Any:
            if self.endpoint == "c-1":
                raise AdminError("c-1 closed")
            return SimpleNamespace(nodes={3: None, 2: None})

    monkeypatch.setattr(_features, "AdminNode", Controller)
    assert _features.list_controllers(["c-1", "c-2"]) == [2, 3]  # type: ignore[list-item]
    with pytest.raises(AdminError, match="c-1 closed"):
        _features.list_controllers(["c-1"])  # type: ignore[list-item]
