"""A confirmation lasts one run, and names its object."""

from __future__ import annotations

import json

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import (
    CONFIRMATIONS,
    check_confirmed,
    select_confirmed,
)
from tests.unit.playbooks.conftest import ROOT

EXAMPLE, TWO = ROOT / "inventories/example", ROOT / "molecule/clusters/inventory"
LEFT = {name: known.example for name, known in CONFIRMATIONS.items()} | {"kafka_restart_all": True}
SHOW = "counts: {{ query('kraftops.kafka.confirmed', *names) | map('string') | join(' ') }}."


@pytest.fixture
def run(validate, tmp_path):
    """Validate an inventory with these variables in it, and show what counts of some confirmations; return code and output."""

    def play(inventory, names, *arguments, left=None, before=(), **variables):
        (tmp_path / "left.json").write_text(json.dumps({"kafka": {"vars": left or {}}}))
        tasks = [*before, {"debug": {"msg": SHOW}}]
        show = {"hosts": "kafka[0]", "gather_facts": False, "vars": {"names": list(names), **variables}, "tasks": tasks}
        (tmp_path / "book.yml").write_text(
            json.dumps([{"import_playbook": str(ROOT / "playbooks/validate.yml")}, show])
        )
        done = validate(inventory, "-i", str(tmp_path / "left.json"), *arguments, playbook=str(tmp_path / "book.yml"))
        return done.code, " ".join(done.output.split())

    return play


def test_none_counts_in_the_inventory_and_each_is_named(run):
    code, said = run(EXAMPLE, CONFIRMATIONS, left=LEFT)
    assert code == 0, said
    assert f"counts: {' '.join(' '.join(str(known.unset) for known in CONFIRMATIONS.values()).split())}" in said
    assert [name for name in CONFIRMATIONS if f"{name} is set in the inventory, where it is ignored" not in said] == []


def test_the_command_line_and_a_playbook_count_even_beside_the_inventory(run):
    names = ("kafka_uninstall", "kafka_replace", "kafka_break_lock", "kafka_acls_remove")
    left = {"kafka_uninstall": "orders", "kafka_replace": "broker-1", "kafka_acls_remove": False}
    fact = {"set_fact": {"kafka_break_lock": True}}
    code, said = run(EXAMPLE, names, "-e", "kafka_uninstall=orders", left=left, before=[fact], kafka_replace="broker-2")
    assert (code, "counts: orders broker-2 True False." in said) == (0, True), said
    assert "kafka_acls_remove is set" not in said


def test_with_two_clusters_one_must_be_named_or_chosen(run):
    unclear = ("-e", "kafka_finalize=4.4", "-e", "kafka_topics_allow_delete=true")
    code, said = run(TWO, ["kafka_finalize"], *unclear)
    assert code == 2
    assert "kafka_finalize = 4.4: does not name a cluster, but this run includes 2" in said
    assert "or use -e kafka_topics_allow_delete=<cluster>:true." in said
    assert run(TWO, ["kafka_finalize"], *unclear, "--limit", "orders")[0] == 0


@pytest.mark.parametrize("tags", [("--tags", "monitoring"), ("--skip-tags", "kafka"), ("--tags", "untagged")])
def test_tags_that_leave_out_what_was_asked_for_are_refused(run, tags):
    code, said = run(EXAMPLE, [], "-e", "kafka_remove=broker-1", *tags)
    assert (code, "kafka_remove: this run skips the tag kafka" in said) == (2, True), said


@pytest.mark.parametrize(
    ("name", "value", "orders", "staging"),
    [
        ("kafka_finalize", "staging:4.4", "", "4.4"),
        ("kafka_finalize", 4.4, "4.4", "4.4"),
        ("kafka_confirm_data_loss", "orders:a, staging:b,broker-1", ["a", "broker-1"], ["b", "broker-1"]),
        ("kafka_topics_allow_delete", "Yes", ["true"], ["true"]),
        ("kafka_topics_allow_delete", False, [], []),
        ("kafka_topics_allow_delete", "orders:true", ["true"], []),
        ("kafka_break_lock", "staging", False, True),
        ("kafka_break_lock", "no", False, False),
        ("kafka_accept_new_disk", "orders:/data", ["orders:/data"], ["orders:/data"]),
    ],
)
def test_what_counts_for_each_cluster(name, value, orders, staging):
    assert [select_confirmed(name, value, cluster) for cluster in ("orders", "staging")] == [orders, staging]


@pytest.mark.parametrize(
    ("name", "value", "why"),
    [
        ("kafka_break_lock", "ture", "no cluster is named ture"),
        ("kafka_finalize", "order:4.4", "no cluster is named order"),
        ("kafka_balance_execute", True, "does not name a cluster"),
        ("kafka_foreign_overrides", "remove", "Choose one with --limit."),
        ("kafka_confirm_data_loss", "broker-1,orders:a", ""),
        ("kafka_restart_all", True, ""),
    ],
)
def test_what_is_unclear(name, value, why):
    problems = list(check_confirmed(name, value, ["orders", "staging"], ["orders", "staging"], ["broker-1"]))
    assert why in problems[0] if why else problems == []


def test_every_variable_for_the_command_line_that_risks_something_is_a_confirmation():
    specs = [
        yaml.safe_load(path.read_text("utf-8"))["argument_specs"]
        for path in ROOT.glob("roles/*/meta/argument_specs.yml")
    ]
    names = {name for spec in specs for entry in spec.values() for name in entry["options"]}
    assert set(CONFIRMATIONS) <= names
    assert {name for name in names if name.startswith(("kafka_confirm_", "kafka_accept_"))} <= set(CONFIRMATIONS)
