"""Entries of kafka_plugins and kafka_connect_plugins: files that form one plug-in, and sources with a login."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.worker_config import describe_properties
from tests.unit.plugins.module_utils._inventory.test_connect_inventory import SECRET, check

HOME = "/opt/kafka_connect/plugins"
LOGIN = {"username": "deploy", "password": SECRET}


def entry(file: str, digit: str = "a", **keys: Any) -> dict[str, Any]:
    return {"file": file, "digest": "sha256:" + digit * 64, "source": "https://files.example.com/connect", **keys}


JDBC, OTHER, DRIVER = entry("jdbc.zip"), entry("other.jar"), entry("driver.jar", beside="jdbc.zip")


def place(*entries: dict[str, Any]) -> tuple[list[str], list[str]]:
    """Return a worker's plugin.path, and the folder of each file."""
    model, problems, _hostvars = check({"kafka_connect_plugins": list(entries)})
    assert problems == []
    worker = model.workers["w1"]
    path = describe_properties(model.connect["west"], worker, {})["plugin.path"]
    return path.split(","), [plugin["folder"] for plugin in worker.plugins]


def test_a_driver_shares_one_child_of_the_path_with_its_connector_only() -> None:
    [shared, own], [driver, jdbc, other] = place(DRIVER, JDBC, OTHER)
    assert driver == f"{shared}/plugin/plugin-jdbc.zip+driver.jar-aaaaaaaaaaaa"
    assert jdbc == f"{shared}/plugin/plugin-jdbc.zip-aaaaaaaaaaaa"
    # As in 0.3.0.
    assert (own, other) == (f"{HOME}/other.jar-aaaaaaaaaaaa/plugin", f"{own}/plugin-other.jar-aaaaaaaaaaaa")


def test_each_set_of_files_has_its_own_folder() -> None:
    second = entry("second.jar", beside="jdbc.zip")
    sets = [[JDBC], [JDBC, DRIVER], [JDBC, entry("driver.jar", "b", beside="jdbc.zip")], [JDBC, DRIVER, second]]
    sets.append([entry("jdbc.zip", "b"), DRIVER])
    folders = {place(*entries)[0][0].removesuffix("/plugin") for entries in sets}
    assert len(folders) == len(sets)
    assert place(second, DRIVER | LOGIN, JDBC | {"source": "file:///srv"})[0] == place(JDBC, DRIVER, second)[0]


@pytest.mark.parametrize("beside", ["", "other.jar"])
def test_workers_must_agree_on_the_plugin_of_a_driver(beside: str) -> None:
    differing = {"kafka_connect_plugins": [JDBC, OTHER, DRIVER | {"beside": beside}]}
    [problem] = check({"kafka_connect_plugins": [JDBC, OTHER, DRIVER]}, w2=differing)[1]
    assert problem.startswith("w2: kafka_connect_plugins: differs")


@pytest.mark.parametrize(
    ("beside", "why"),
    [
        ("jdbc", "jdbc, which is not the file of any entry"),
        ("x.jar", "itself"),
        ("driver.jar", "driver.jar, which has beside too"),
    ],
)
def test_a_wrong_beside_is_refused_with_what_to_write(beside: str, why: str) -> None:
    [problem] = check({"kafka_connect_plugins": [JDBC, DRIVER, entry("x.jar", beside=beside)]})[1]
    assert f"x.jar is beside {why}. Remove beside, or set it to the file of the connector that needs x.jar" in problem
    assert len(place(JDBC, DRIVER, entry("x.jar", beside=problem.rpartition(": ")[2].rstrip(".")))[0]) == 1


def test_a_node_needs_no_beside() -> None:
    [problem] = check({}, west={"kafka_plugins": [JDBC, DRIVER]})[1]
    assert "driver.jar needs no beside, because a node's plug-ins already share a class path. Remove" in problem
    assert check({}, west={"kafka_plugins": [JDBC | LOGIN, entry("driver.jar")]})[1] == []


@pytest.mark.parametrize("variable", ["kafka_plugins", "kafka_connect_plugins"])
@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ({"password": SECRET}, "a.jar: has only one of username and password. Set both"),
        ({"username": "deploy"}, "a.jar: has only one of username and password. Set both"),
        ({**LOGIN, "username": f"deploy:{SECRET}"}, "a.jar: a user name with a colon"),
        ({**LOGIN, "password": 123}, "Quote it"),
        ({**LOGIN, "password": f"{SECRET}\n"}, "remove the whitespace, also inside a vault"),
        ({**LOGIN, "source": "file:///srv"}, "its source is not a web server. Remove username and password"),
        ({"username": "deploy", "pass": SECRET}, "a.jar: unknown: pass. Valid keys are file, digest, source, username"),
        ({**LOGIN, SECRET: "rest"}, "a.jar: has an unknown key, or a password that needs quotes"),
        ({"source": f"https://me:{SECRET}@files"}, "without them, and set username and password in a plug-in's entry"),
        (
            {"source": f"https://me:{SECRET}/^@files"},
            "without them, and set username and password in a plug-in's entry",
        ),
        ({"source": f"https://me:{SECRET}@files", "digest": ""}, "has no valid digest"),
        ({"file": f"https://me:{SECRET}@files/a.jar"}, "file is not the name of a jar"),
        ({"beside": ["b.jar"]}, "beside is not the name of a file"),
    ],
)
def test_an_invalid_entry_shows_no_password(variable: str, keys: dict[str, Any], said: str) -> None:
    [problem] = check({}, "west", west={variable: [{**keys, **entry("a.jar"), **keys}]})[1]
    assert said in problem
    assert SECRET[:6] not in problem


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        (
            {"kafka_artifacts_username": "deploy"},
            "kafka_artifacts_password: missing, but kafka_artifacts_username is set",
        ),
        (
            {"kafka_artifacts_password": SECRET},
            "kafka_artifacts_username: missing, but kafka_artifacts_password is set",
        ),
        ({"kafka_artifacts_username": "deploy", "kafka_artifacts_password": 123}, "= (hidden): a password that is not"),
        ({"host_download_no_proxy": "a,b"}, "a string, not a list"),
        ({"host_download_no_proxy": ["*.example.com"]}, "example.com includes its subdomains"),
        ({"host_download_no_proxy": ["10.0.0.0/8"]}, "without port, prefix length or *"),
    ],
)
def test_invalid_variables_of_the_downloads(variables: dict[str, Any], said: str) -> None:
    [problem] = check(variables)[1]
    assert said in problem


@pytest.mark.parametrize(("scheme", "warned"), [("http", ["kafka_artifacts", "kafka_plugins"]), ("https", [])])
def test_a_login_without_tls_gets_a_warning(inventory: Any, scheme: str, warned: list[str]) -> None:
    checked = inventory.set(
        "all",
        kafka_artifacts=f"{scheme}://mirror.example.com",
        kafka_artifacts_username="deploy",
        kafka_artifacts_password=SECRET,
        kafka_plugins=[entry("a.jar", source="", **LOGIN), entry("b.jar", source="http://open.example.com")],
        host_download_no_proxy=["example.com", ".example.org", "10.0.0.1", "fd00::1"],
    ).check()
    found = [warning for warning in checked["warnings"] if format_finding(warning).endswith("[security_check_off]")]
    assert (checked["problems"], [warning["variable"] for warning in found]) == ([], warned)
    assert SECRET not in json.dumps(checked)
