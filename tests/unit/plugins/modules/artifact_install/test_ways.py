"""The ways to a file: a faster server first, patience with one that throttles, and a proxy."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.fetch import fetch_file
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.source import plan_sources
from ansible_collections.kraftops.kafka.plugins.modules.internal import artifact_install
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components

FASTER, OFFICIAL = "/faster/tool-1.tgz", "/official/tool-1.tgz"


@pytest.mark.parametrize(("has", "asked"), [(FASTER, [FASTER]), (OFFICIAL, [FASTER, OFFICIAL])])
def test_the_faster_server_first(host: Any, server: Any, has: str, asked: list[str]) -> None:
    host.entry["faster"] = {f"{server.address}/official/": f"{server.address}/faster/"}
    server.files = {has: host.good}
    assert host.run()["changed"]
    assert server.asked == asked


def test_only_apache_s_own_address_has_a_faster_one() -> None:
    def plan(own: dict[str, Any], source: str = "official") -> Any:
        return plan_sources(components({"kafka": own}), "kafka", "4.3.2", source)["arm64"].get("faster")

    assert plan({}) == "https://dlcdn.apache.org/kafka/4.3.2/kafka_2.13-4.3.2.tgz"
    assert plan({"address": "https://mirror.example.test/"}) is plan({}, "https://mirror.example.test") is None


def test_too_many_requests(host: Any, server: Any, tmp_path: Path) -> None:
    server.status, pauses = 429, []

    def sleep(seconds: float) -> None:
        pauses.append(seconds)
        server.status = 0

    fetch_file(server.address + OFFICIAL, str(tmp_path / "file"), sleep=sleep)
    assert (pauses, (tmp_path / "file").read_bytes()) == ([30], host.good)


def test_a_proxy(host: Any, server: Any, run_module: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """The server stands for the proxy, which is asked for the whole address; nothing listens at that."""
    for name in ("http_proxy", "https_proxy", "no_proxy", "NO_PROXY"):
        monkeypatch.setenv(name, "")
    server.files = {"http://127.0.0.1:1/tool-1.tgz": host.good}
    plan = plan_sources({"tool": host.entry}, "tool", "1", "http://127.0.0.1:1")
    arguments = {"component": "tool", "version": "1", "root": str(host.root), "plan": plan}
    assert run_module(artifact_install.main, arguments)["msg"].endswith("needs a proxy, set host_download_proxy.")
    assert run_module(artifact_install.main, {**arguments, "proxy": server.address.replace("//", "//me:words@")})[
        "changed"
    ]
    assert server.asked == list(server.files)
