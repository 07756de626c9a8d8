"""Every variable of every role is read by its type, whatever the source, and a switch means what its text says."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import COMPONENTS
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.log_levels import OPTIONS as RUN
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_table import PARSERS
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components

ROOT = Path(__file__).resolve().parents[3]
SPECS = [yaml.safe_load(path.read_text()) for path in sorted(ROOT.glob("roles/*/meta/argument_specs.yml"))]
OPTIONS: dict[str, dict[str, Any]] = {
    name: option
    for spec in SPECS
    for entry in spec["argument_specs"].values()
    for name, option in entry["options"].items()
}
DEFAULTS: dict[str, Any] = {
    name: value
    for path in sorted(ROOT.glob("roles/*/defaults/*.yml"))
    for name, value in yaml.safe_load(path.read_text()).items()
}
# A value of another type than the variable's; a text is what INI inventories and -e hand over.
WRONG: dict[str, list[Any]] = {
    "bool": ["nope", [True]],
    "dict": ["a=b", ["a"]],
    "float": ["much", [1]],
    "int": ["ten", 1.5, True],
    "list": ["a,b", {"a": 1}],
    "path": [["a"], {"a": 1}],
    "raw": [{"a": 1}],
    "str": [["a"], {"a": 1}],
}
# Of these a text is a value: a list with commas, or JSON.
AS_TEXT = {"kafka_log_level_override", "kafka_log_levels_serial"}
ALL = [(name, value) for name, option in sorted(OPTIONS.items()) for value in WRONG[option["type"]]]


def check(on_kafka: dict[str, Any], on_monitoring: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return what is said of one node and one monitoring host."""
    groups = {"kafka": ["k1"], "kafka_controllers": ["k1"], "kafka_brokers": ["k1"], "monitoring": ["m1"]}
    own = {"kafka_cluster_name": "orders", "kafka_node_id": 1, "kafka_quorum_sizes": [1]}
    own |= {"kafka_replication_factor": 1, "kafka_min_insync_replicas": 1}
    hostvars = {"k1": {**own, **on_kafka}, "m1": on_monitoring or {}}
    # These variables are read only on workers.
    groups["kafka_connect"] = [
        host for host in hostvars if any(key.startswith("kafka_connect_") for key in hostvars[host])
    ]
    for host in groups["kafka_connect"]:
        hostvars[host] = {"kafka_cluster_name": "orders", "kafka_connectors": {}, **hostvars[host]}
    defaults = {name: value for name, value in DEFAULTS.items() if name not in RUN}
    return inventory_check(groups, hostvars, defaults, SPECS, components)


@pytest.mark.parametrize(("name", "value"), ALL, ids=[f"{name}-{value}" for name, value in ALL])
def test_wrong_type_is_refused_with_host_and_variable(name: str, value: Any) -> None:
    if name == "kafka_log_level_override":
        value = "kafka.server=DEBUG"
    found = check({name: value})["problems"]
    assert ("k1", name) in {(one["host"], one["variable"]) for one in found}
    if name not in RUN:
        assert ("m1", name) in {(one["host"], one["variable"]) for one in check({}, {name: value})["problems"]}


@pytest.mark.parametrize("name", sorted(DEFAULTS))
def test_default_is_right(name: str) -> None:
    """Also as a text, where it is a scalar."""
    assert name in OPTIONS
    found = [*check({name: DEFAULTS[name]}, {name: DEFAULTS[name]})["problems"]]
    if not isinstance(DEFAULTS[name], (list, dict)):
        found += check({name: str(DEFAULTS[name])}, {name: str(DEFAULTS[name])})["problems"]
    assert [one for one in found if one["variable"] == name and one["host"] in ("k1", "m1")] == []


def test_every_reader_is_of_a_variable() -> None:
    optional = {f"{item.name}_{end}" for item in COMPONENTS for end in ("arguments", "bind_address", "version")}
    assert PARSERS.keys() - optional - OPTIONS.keys() == {"ansible_host"}


def lines_of_roles() -> Iterator[tuple[str, str]]:
    """Yield each line of what roles and playbooks evaluate, without comments, with its file."""
    for path in [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/*/*")]:
        if path.parent.name in ("tasks", "vars", "templates", "handlers", "playbooks", "stages"):
            for line in path.read_text(encoding="utf-8").splitlines():
                if not line.lstrip().startswith("#"):
                    yield str(path.relative_to(ROOT)), line


def test_a_switch_is_never_used_as_the_text_it_may_be() -> None:
    """Either `| bool`, or the option of a module, which converts it; `selectattr` looks into the model, which holds truth values."""
    switches = "|".join(name for name, option in OPTIONS.items() if option["type"] == "bool")
    use = re.compile(rf"(?<![\w'./-])({switches})\b(?!:|=)")
    right = re.compile(rf"({switches})( \| default\(\w+\))? \| bool|^ +\w+: \"\{{\{{ ({switches}) \}}\}}\"$")
    wrong = []
    for file, line in lines_of_roles():
        text = re.sub(r"\b(msg|fail_msg):.*", "", line)
        if len(use.findall(text)) > len(right.findall(text)):
            wrong.append(f"{file}: {line.strip()}")
    assert wrong == []
