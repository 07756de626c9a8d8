"""Every play names its strategy, because ansible.cfg may name one in which run_once and any_errors_fatal do not work."""

from __future__ import annotations

from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[3]


def test_every_play_is_linear():
    plays = [play for path in ROOT.glob("playbooks/**/*.yml") for play in yaml.safe_load(path.read_text("utf-8"))]
    strategies = [(play["name"], play.get("strategy")) for play in plays if "hosts" in play]
    assert strategies
    assert [name for name, strategy in strategies if strategy != "linear"] == []
