"""Templates that fail although all their variables are defined, as Ansible itself evaluates them."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

MANUAL = Path(__file__).parents[3] / "docs/logins.md"


def write_inventory(folder, variables):
    """The ids are text, as the tags of a cloud are."""
    hosts = {f"node-{number}.example.test": {"kafka_node_id": str(number)} for number in (1, 2, 3)}
    groups = {name: {"hosts": hosts} for name in ("kafka_controllers", "kafka_brokers")}
    path = folder / "hosts.yml"
    path.write_text(
        yaml.safe_dump({"kafka": {"children": groups, "vars": {"kafka_cluster_name": "orders", **variables}}})
    )
    return path


def test_the_cause_is_named(validate, tmp_path):
    variables = {
        "kafka_listeners": {"external": {"port": 9097, "advertised_port": "{{ 19000 + kafka_node_id }}"}},
        "kafka_tls_port": "{{ kafka_node_id + 9000 }}",
        "kafka_heap": "{{ 4 // (kafka_node_id | int * 0) }}g",
    }
    output = "\n".join(validate(write_inventory(tmp_path, variables)).lines)
    for name in ("kafka_listeners", "kafka_tls_port"):
        assert re.search(f"{name}: .*adding text to a number.* the filter int", output), output
    assert "kafka_heap: a filter, a lookup or a calculation in its template fails" in output
    assert "undefined" not in output


def test_the_example_in_the_manual_takes_ids_that_are_text(validate, tmp_path):
    [example] = re.findall("^kafka_listeners: .*advertised_port.*", MANUAL.read_text(encoding="utf-8"), re.MULTILINE)
    done = validate(write_inventory(tmp_path, yaml.safe_load(example)))
    assert done.code == 0, done.output
