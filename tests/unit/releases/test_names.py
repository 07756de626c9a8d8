"""Every name and argument that a release offered is still there. `python -m tools.record_release <commit>` records a release."""

from __future__ import annotations

import json

import pytest
import yaml

from tools.releases import FIXTURES, PREFIX, RELEASES, ROOT, read_names

ROUTES = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["plugin_routing"]["modules"]
# Parts of other playbooks, which could not run alone and which no page named.
STAGES = "answered change cluster levels levels_after_restart lock plan_changes preflight report settle shipping unlock"
# Two releases differ here, and a page can show only one order. test_old_filters.py calls them in the other.
TWO_ORDERS = {"filter lock_hosts", "filter log_levels_report"}


@pytest.fixture(scope="module")
def today():
    names = read_names(ROOT / ".collections")
    for old, route in ROUTES.items():
        if "redirect" in route:
            names[f"module {old}"] = names[f"module {route['redirect'].removeprefix(PREFIX)}"]
    return {f"role {path.parts[-3]}/{path.stem}": {} for path in ROOT.glob("roles/*/tasks/*.yml")} | names


def find_losses(name, then, now):
    lost = [
        f"{key} {word}" for key in ("takes", "returns") for word in then.get(key, []) if word not in now.get(key, [])
    ]
    # A required part of a new option asks nothing of an old call.
    known = {"", *then.get("takes", [])}
    required = set(now.get("requires", [])) - set(then.get("requires", []))
    if name in TWO_ORDERS:
        required -= set(now["positional"])
    lost += [f"newly requires {word}" for word in sorted(required) if word.rpartition(".")[0] in known]
    order = then.get("positional", [])
    if now.get("positional", [])[: len(order)] != order and name not in TWO_ORDERS:
        lost.append(f"order {order}")
    return [f"{name}: {text}" for text in lost]


@pytest.mark.parametrize("release", RELEASES)
def test_nothing_is_lost(today, release):
    recorded = json.loads((FIXTURES / release / "names.json").read_text(encoding="utf-8"))
    kinds = {"alert", "dashboard", "filter", "module", "playbook", "record", "role", "variable"}
    assert kinds <= {name.split()[0] for name in recorded}
    stages = {f"playbook {name}" for name in STAGES.split()} if release == RELEASES[0] else set()
    lost = sorted(recorded.keys() - today.keys() - stages)
    lost += [text for name in recorded if name in today for text in find_losses(name, recorded[name], today[name])]
    assert lost == []
