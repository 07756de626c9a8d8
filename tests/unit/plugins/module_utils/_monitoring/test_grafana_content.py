"""What becomes of the dashboards, data sources and runbooks that Grafana gets."""

from __future__ import annotations

import json
import os
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.monitoring_dashboards import read_runbooks
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import data_sources, runbook_dashboard
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.dashboards import (
    complete_dashboards,
    select_dashboards,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.grafana_access import describe_access
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.runbook_links import find_panel_id

LOKI = {"name": "Loki", "type": "loki", "url": "http://loki:3100"}
# The uid that Grafana gives to a provisioned data source named Loki.
LOKI_UID = "P8E80F9AEF21F6940"
OURS = "kraftops-prometheus"
RESOURCE = {"apiVersion": "dashboard.grafana.app/v1", "kind": "Dashboard", "metadata": {"name": "lag"}}


def board(**more: Any) -> dict[str, Any]:
    return {"title": "Lag", "uid": "lag", "panels": [], **more}


def needing(plugin: str) -> dict[str, Any]:
    inputs = [{"name": "DS_X", "type": "datasource", "pluginId": plugin}]
    return board(__inputs=inputs, panels=[{"datasource": {"type": plugin, "uid": "${DS_X}"}}])


def install(data: Any, *entries: dict[str, Any]) -> Any:
    sources = data_sources.list_sources(entries, True, "elasticsearch")
    selection = select_dashboards({}, {}, {"/own/lag.json": json.dumps(data)}, sources)
    assert selection.problems == []
    return json.loads(selection.texts["lag.json"])


@pytest.mark.parametrize(
    ("plugin", "entries", "uid"),
    [
        ("prometheus", [{"name": "Thanos", "type": "prometheus", "isDefault": True}], OURS),
        ("loki", [LOKI], LOKI_UID),
        ("loki", [LOKI, {**LOKI, "name": "Main", "uid": "main", "isDefault": True}], "main"),
        ("loki", [{**LOKI, "uid": "other", "orgId": 2}, LOKI], LOKI_UID),
        ("elasticsearch", [], "kraftops-logs"),
        ("elasticsearch", [{"name": "Orders", "type": "elasticsearch", "uid": "orders"}], "orders"),
        ("alertmanager", [], "kraftops-alertmanager"),
        ("grafana-postgresql-datasource", [{"name": "DB", "type": "postgres", "uid": "db"}], "db"),
        ("__expr__", [], "__expr__"),
    ],
)
def test_which_data_source_an_input_gets(plugin: str, entries: list[dict[str, Any]], uid: str) -> None:
    assert install(needing(plugin), *entries) == board(panels=[{"datasource": {"type": plugin, "uid": uid}}])


def test_constants_are_filled_in_and_variables_stay() -> None:
    inputs = [{"name": "VAR_JOB", "type": "constant", "value": 'a"b\\1'}, {"name": "DS_UNUSED", "type": "datasource"}]
    found = install(board(__inputs=inputs, __requires=[], description="${VAR_JOB} ${topic} {{instance}}"))
    assert found == board(description='a"b\\1 ${topic} {{instance}}')


def test_a_file_that_has_lost_its_inputs() -> None:
    panels = [{"datasource": "${DS_PROMETHEUS}"}, {"datasource": {"type": "loki", "uid": "${DS_LOGS}"}}]
    assert install(board(panels=panels), LOKI)["panels"] == [
        {"datasource": OURS},
        {"datasource": {"type": "loki", "uid": LOKI_UID}},
    ]


def test_a_selector_of_data_sources_stays_and_starts_with_ours() -> None:
    variable = {"name": "DS_PROMETHEUS", "type": "datasource", "query": "prometheus", "current": {}}
    found = install(board(panels=[{"datasource": "${DS_PROMETHEUS}"}], templating={"list": [variable]}))
    assert found["panels"] == [{"datasource": "${DS_PROMETHEUS}"}]
    assert found["templating"]["list"][0]["current"]["value"] == OURS


def test_a_library_panel_of_the_export_is_drawn() -> None:
    model = {"type": "stat", "datasource": "${DS_X}", "id": 9, "libraryPanel": {"uid": "p"}}
    exported = {**needing("prometheus"), "__elements": {"p": {"uid": "p", "model": model}}}
    found = install({**exported, "panels": [{"id": 2, "libraryPanel": {"uid": "p"}}]})
    assert found["panels"] == [{"type": "stat", "datasource": OURS, "id": 2}]


@pytest.mark.parametrize("wrapped", [{"dashboard": board(), "meta": {}}, {**RESOURCE, "spec": board(uid=None)}])
def test_the_envelope_of_the_api_is_removed(wrapped: dict[str, Any]) -> None:
    assert install(wrapped) == board()


@pytest.mark.parametrize("data", [board(), {**RESOURCE, "spec": {"title": "Lag", "elements": {}}}])
def test_a_file_that_needs_nothing_stays_as_it_is(data: dict[str, Any]) -> None:
    text = json.dumps(data, indent=7)
    selection = select_dashboards({}, {}, {"/own/lag.json": text}, [])
    assert (selection.texts, selection.problems) == ({"lag.json": text}, [])


@pytest.mark.parametrize(
    ("name", "data", "why"),
    [
        ("b.json", [], "not a dashboard, because it has no title"),
        ("b.json", {"title": "A schema"}, "not a dashboard, because it has no panels"),
        ("b.json", board(version=float("nan")), "not a dashboard, because it is not JSON (NaN is not JSON)"),
        ("b.txt", board(), "Grafana reads only files whose names end in .json"),
        ("b.json", board(uid="a b"), "Grafana does not accept its uid a b"),
        ("b.json", board(uid="first"), "its uid first is already used by /own/a.json"),
        ("b.json", board(title="FIRST "), "its title FIRST is already used by /own/a.json"),
        ("more/a.json", board(), "its file name a.json is already used by /own/a.json"),
        (
            "b.json",
            board(uid="kafka-runbooks"),
            "its uid kafka-runbooks is already used by a dashboard of the collection",
        ),
        ("b.json", needing("loki"), "its input DS_X needs a data source of type loki"),
        (
            "b.json",
            board(panels=[{"datasource": "${DS_X}"}]),
            "its input DS_X does not say which type of data source it needs",
        ),
        ("b.json", board(__inputs=[{"name": "V", "type": "constant"}], description="${V}"), "its input V has no value"),
    ],
)
def test_bad_dashboards(name: str, data: Any, why: str) -> None:
    files = {"/own/a.json": json.dumps(board(uid="first", title="First")), f"/own/{name}": json.dumps(data)}
    assert [problem[:2] for problem in select_dashboards({}, {}, files, []).problems] == [(f"/own/{name}", why)]


def test_a_replacing_folder_is_installed_whatever_it_has() -> None:
    former = "https://example.com/kraftops.kafka/blob/main/docs/runbooks/${__value.raw}.md"
    files = {"/own/notes.json": "[]", "/own/lag.json": json.dumps(board(links=[{"url": former}]))}
    selection = select_dashboards({}, files, {}, [])
    assert (selection.problems, [warning.path for warning in selection.warnings]) == ([], ["/own/notes.json"])
    texts = complete_dashboards(selection, {}, "", "", "")
    assert list(texts) == ["kafka-runbooks.json", "lag.json", "notes.json"]
    assert json.loads(texts["lag.json"])["links"] == [{"url": "/d/kafka-runbooks?viewPanel=1"}]
    assert "https://wiki/${__value.raw}.md" in complete_dashboards(selection, {}, "https://wiki", "", "")["lag.json"]


def test_the_runbooks_are_never_there_twice() -> None:
    selection = select_dashboards({}, {"/own/copy.json": json.dumps(board(uid="kafka-runbooks"))}, {}, [])
    assert list(complete_dashboards(selection, {}, "", "", "")) == ["copy.json"]


def read_as_grafana(value: Any) -> Any:
    """Split at $$ and expand the variables of each part, as Grafana's provisioning does."""
    if isinstance(value, dict):
        return {key: read_as_grafana(item) for key, item in value.items()}
    if isinstance(value, list):
        return [read_as_grafana(item) for item in value]
    return "$".join(map(os.path.expandvars, value.split("$$"))) if isinstance(value, str) else value


def test_grafana_reads_a_data_source_as_it_is_written() -> None:
    password = "$PATH $$ ${PATH} \"'\\ # \N{ROCKET}\n$"
    entry = {**LOKI, "name": "$PATH", "jsonData": {"$a": [{"url": "${PATH}"}, 1, None, "1e3"]}}
    given = {**entry, "basicAuth": "yes", "basicAuthPassword": password, "version": 1, "user": None}
    assert read_as_grafana(yaml.safe_load(data_sources.write_source(given))) == {
        "apiVersion": 1,
        "prune": True,
        "datasources": [{**entry, "basicAuth": True, "secureJsonData": {"basicAuthPassword": password}}],
    }


def test_a_data_source_with_a_uid_is_created_anew() -> None:
    file = yaml.safe_load(data_sources.write_source({**LOKI, "uid": "loki", "orgId": 2}))
    assert file["deleteDatasources"] == [{"name": "Loki", "orgId": 2}]


def test_each_data_source_has_its_own_file() -> None:
    entries = [{"name": "a b"}, {"name": "a-b"}, {"name": "a b", "orgId": 2}, {"name": "../A/b"}]
    names = {data_sources.name_file(entry) for entry in entries}
    assert [name[:13] for name in names] == ["kraftops-a-b-"] * 4


@pytest.mark.parametrize(
    ("more", "why"),
    [
        ({"name": "Kafka logs"}, "the collection's data source has name: Kafka logs too"),
        ({"uid": OURS}, f"the collection's data source has uid: {OURS} too"),
        ({"name": "First", "orgId": "1"}, "entry 1 has name: First too"),
        ({"isDefault": "yes"}, "entry 1 has isDefault: true too"),
        ({"type": None}, "type is missing"),
        ({"uid": "a b"}, "uid is not one that Grafana accepts"),
        ({"json_data": {}}, "unknown key: json_data"),
        ({"password": "hun", "ter": None}, "unknown key: a key without a value"),
        ({"isDefault": "perhaps"}, "isDefault is neither true nor false"),
        ({"orgId": "main"}, "orgId is not a whole number"),
        ({"url": ["a"]}, "url is not a string"),
        ({"password": 8}, "password is not a string"),
        ({"secureJsonData": "hunter"}, "secureJsonData is not a mapping"),
        ({"secureJsonData": {"password": "hun", "ter": None}}, "secureJsonData is not a mapping of strings"),
        ({"correlations": ["a"]}, "correlations is not a list of mappings"),
    ],
)
def test_bad_data_sources(more: dict[str, Any], why: str) -> None:
    first = {**LOKI, "name": "First", "isDefault": True}
    entries = [first, {**first, "orgId": 2}, {**LOKI, **more}]
    assert [fault[0] for _label, fault in data_sources.find_faults(entries)] == [why]


@pytest.mark.parametrize(
    ("settings", "login", "administrator"),
    [
        ({"auth.basic": {"enabled": True}, "auth": {"disable_login_form": True}}, True, True),
        ({"auth.basic": {"enabled": "Off"}}, False, True),
        ({"auth": {"disable_login": True}}, False, True),
        ({"server": {"enforce_domain": "true"}}, False, True),
        ({"security": {"disable_initial_admin_creation": True}}, False, False),
    ],
)
def test_whether_grafana_takes_a_password(settings: dict[str, Any], login: bool, administrator: bool) -> None:
    assert describe_access(settings) == {"path": "", "login": login, "administrator": administrator}


def test_the_id_of_a_panel_never_changes_and_is_not_shared() -> None:
    """Messages that were sent long ago have these links."""
    assert find_panel_id("KafkaNodeDown") == 577685326
    ids = [panel["id"] for panel in runbook_dashboard.build_dashboard(read_runbooks(), "")["panels"]]
    assert len(set(ids)) == len(ids) > 100


@pytest.mark.parametrize(
    ("page", "converted"),
    [
        ("[that](KafkaNodeDown.md#do)", "[that](/g/d/kafka-runbooks?viewPanel=577685326)"),
        ("See KafkaNodeDown.", "See [KafkaNodeDown](/g/d/kafka-runbooks?viewPanel=577685326)."),
        ("[disks](../disks.md#dead)", "disks (`docs/disks.md#dead` in the collection)"),
        ("[below](#do)", "below"),
        ("`KafkaNodeDown` `[a](b.md)` KafkaOther [a](https://example.com/KafkaNodeDown) <https://example.com>", None),
    ],
)
def test_links_of_a_runbook(page: str, converted: str | None) -> None:
    assert runbook_dashboard.convert_page(page, {"KafkaNodeDown"}, "/g") == (converted or page)
