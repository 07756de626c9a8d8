"""Every name and argument that a release offered is still there. `python -m tools.record.new_release <commit>` records a release."""

from __future__ import annotations

import json
from typing import Literal

import pytest

from tools.record.filter_signatures import describe_filter
from tools.record.releases import NAMES_FILE, ROOT, add_names, find_newly_required, read_names

# In the first release, these were parts of other playbooks. They could not run alone, and no page named them.
STAGES = "answered change cluster levels levels_after_restart lock plan_changes preflight report settle shipping unlock"
# The releases differ in the order of these filters' arguments, and a signature shows only one order. test_old_filters.py uses the other.
TWO_ORDERS = {"filter lock_hosts", "filter log_levels_report"}


@pytest.fixture(scope="module")
def today():
    names = read_names(ROOT / ".collections")
    return {f"role {path.parts[-3]}/{path.stem}": {} for path in ROOT.glob("roles/*/tasks/*.yml")} | names


def find_losses(name, then, now):
    lost = [f"takes {word}" for word in then.get("takes", []) if word not in now.get("takes", []) and "=" not in word]
    lost += [f"returns {word}" for word in then.get("returns", []) if word not in now.get("returns", [])]
    required = find_newly_required(then, now)
    if name in TWO_ORDERS:
        required -= set(now["positional"])
    lost += [f"newly requires {word}" for word in sorted(required)]
    order = then.get("positional", [])
    if now.get("positional", [])[: len(order)] != order and name not in TWO_ORDERS:
        lost.append(f"order {order}")
    return [f"{name}: {text}" for text in lost]


def test_nothing_is_lost(today):
    recorded = json.loads(NAMES_FILE.read_text(encoding="utf-8"))
    kinds = {"alert", "dashboard", "filter", "module", "playbook", "record", "role", "variable"}
    assert kinds <= {name.split()[0] for name in recorded}
    lost = sorted(recorded.keys() - today.keys() - {f"playbook {name}" for name in STAGES.split()})
    lost += [text for name in recorded if name in today for text in find_losses(name, recorded[name], today[name])]
    assert lost == []


def test_no_choice_is_lost(today):
    """An internal filter declares its choices with `Literal`."""
    recorded = json.loads(NAMES_FILE.read_text(encoding="utf-8"))
    assert "format=ini_name" in recorded["filter written_as"]["takes"]
    lost = []
    for name in recorded.keys() & today.keys():
        choices = [word for word in recorded[name].get("takes", []) if "=" in word]
        lost += [f"{name}: {choice}" for choice in choices if choice not in today[name].get("takes", [])]
    assert lost == []


def test_a_signature_is_recorded_in_the_words_of_a_page():
    def example(model, host, part: Literal["a", "b"] = "a", *more, needed, check=False):
        pass

    assert describe_filter(example) == {
        "takes": ["_input", "check", "host", "more", "needed", "part", "part=a", "part=b"],
        "requires": ["_input", "host", "needed"],
        "positional": ["host", "part", "more"],
        "returns": ["_value"],
    }


def test_a_filter_cannot_hide_its_arguments():
    with pytest.raises(TypeError, match="must name its arguments"):
        describe_filter(lambda model, **options: None)


@pytest.mark.parametrize(
    ("first", "second", "merged"),
    [
        ({"takes": ["a"], "returns": ["x"]}, {"takes": ["b"]}, {"takes": ["a", "b"], "returns": ["x"]}),
        ({"takes": ["a"], "requires": ["a"]}, {"takes": ["a"]}, {"takes": ["a"]}),
        ({"takes": ["a"]}, {"takes": ["a"], "requires": ["a"]}, {"takes": ["a"]}),
        ({}, {"takes": ["a", "a.b"], "requires": ["a.b"]}, {"takes": ["a", "a.b"], "requires": ["a.b"]}),
        ({"positional": ["a"]}, {"positional": ["a", "b"]}, {"positional": ["a", "b"]}),
        ({"positional": ["a"]}, {"positional": ["b", "a"]}, {"positional": ["a"]}),
    ],
)
def test_recording_a_release_keeps_the_earlier_promises(tmp_path, first, second, merged):
    path = tmp_path / "names.json"
    path.write_text(json.dumps({"filter both": first, "filter earlier": {}}))
    add_names(path, {"filter both": second, "filter later": second})
    assert json.loads(path.read_text()) == {"filter both": merged, "filter earlier": {}, "filter later": second}


def test_internal_plugins_are_recorded_as_plays_name_them(today):
    assert "next_steps" in today["module refuse"]["takes"]
    assert "_input" in today["filter adoption_plan"]["takes"]
    assert today["module node_report"] == today["module host_info"]
    assert [name for name in today if "internal." in name] == []
