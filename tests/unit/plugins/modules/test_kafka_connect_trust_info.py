"""Which clients on a worker hold up the replacement of a certificate authority."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import BEGIN, END
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import LiveConnector, Rest, Status
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_connect_trust_info

OLD, NEW, OTHER = (f"{BEGIN}\n{body}\n{END}\n" for body in ("AAAA", "BBBB", "CCCC"))


@pytest.mark.parametrize(("loaded", "behind"), [("old", ["the worker"]), ("both", [])])
def test_only_stores_in_use_with_a_part_of_the_authorities_count(tmp_path, monkeypatch, run_module, loaded, behind):
    configs = {}
    for name, text in {"old": OLD, "both": OLD + NEW, "other": OTHER}.items():
        (tmp_path / f"truststore-{name}").write_text(text)
        configs[name] = {"source.cluster.ssl.truststore.location": f"{tmp_path}/truststore-{name}"}
    configs["switched"] = {**configs["old"], layout.SWITCHED_OVER: "true"}
    live = {name: LiveConnector(config, Status("RUNNING", "w"), {}) for name, config in configs.items()}
    (tmp_path / "worker.properties").write_text(f"ssl.truststore.location={tmp_path}/truststore-{loaded}\n")
    monkeypatch.setattr(layout, "SECRETS", str(tmp_path))
    monkeypatch.setattr(layout, "WORKER_FILE", str(tmp_path / "worker.json"))
    monkeypatch.setattr(kafka_connect_trust_info, "LOADED", str(tmp_path / "worker.properties"))
    monkeypatch.setattr(Rest, "read_connectors", lambda _rest: live)

    assert run_module(kafka_connect_trust_info.main, {"authorities": OLD + NEW})["lines"] == [], "not set up yet"
    (tmp_path / "worker.json").write_text(json.dumps({"name": "w", "workers": {"w": ""}}))
    assert run_module(kafka_connect_trust_info.main, {"authorities": OLD + NEW})["lines"] == [
        *behind,
        "the connector old",
    ]
