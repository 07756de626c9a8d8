"""The log shipper's variables are refused with the inventory, all at once."""

from __future__ import annotations

from typing import Any

import pytest

ON = {"log_shipper_enabled": True, "log_shipper_urls": ["https://search-1:9200"]}
SIX = "controller-1, controller-2, controller-3 and 3 more"
URLS = "Use a list of addresses with a scheme and port but no path, such as https://search-1:9200."


@pytest.mark.parametrize(
    "variables",
    [
        {},
        ON,
        {**ON, "log_shipper_urls": ["http://10.0.0.1:9200/", "http://s.example.com:9200", "http://[FD00::1]:9200"]},
        {**ON, "log_shipper_user": "shipper", "log_shipper_password": "words"},
        {"log_shipper_enabled": False, "log_shipper_urls": ["nonsense"]},
    ],
)
def test_good(inventory: Any, variables: dict[str, Any]) -> None:
    found = inventory.set("all", **variables).check()
    assert found["problems"] == []


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        (
            {"log_shipper_urls": ["search-1:9200"]},
            "log_shipper_urls = ['search-1:9200']: element 1 is not a web address. "
            "Start it with http:// or https:// and a host.",
        ),
        (
            {"log_shipper_urls": ["https://search-1:9200", "https://search-2"]},
            "log_shipper_urls = ['https://search-1:9200', 'https://search-2']: "
            f"element 2 is an address without a port. {URLS}",
        ),
        (
            {"log_shipper_urls": ["https://search-1:99999"]},
            "log_shipper_urls = ['https://search-1:99999']: element 1 is a web address with an invalid port. "
            "Use a port from 1 to 65535.",
        ),
        (
            {"log_shipper_urls": ["https://10.0.0.256:9200"]},
            "log_shipper_urls = ['https://10.0.0.256:9200']: element 1 is not an IP address, and a name cannot "
            "end with a number. Use four numbers from 0 to 255, or a name whose last part has a letter.",
        ),
        (
            {"log_shipper_urls": ["https://search-1:9200/logs"]},
            f"log_shipper_urls = ['https://search-1:9200/logs']: element 1 is an address with a path. {URLS}",
        ),
        (
            {"log_shipper_urls": "https://search-1:9200"},
            "log_shipper_urls = https://search-1:9200: a string, not a list. Write it as a list in YAML, or on the command line as JSON: "
            """-e '{"log_shipper_urls": ["https://search-1:9200"]}'.""",
        ),
        (
            {"log_shipper_urls": ["https://me:words@search-1:9200"]},
            "log_shipper_urls = (hidden): an address that contains a name or password. "
            "Set the name and password in log_shipper_user and log_shipper_password.",
        ),
        (
            {"log_shipper_urls": []},
            "log_shipper_urls: log_shipper_enabled is true, but no search server is set. "
            "Set at least one address, such as https://search-1:9200.",
        ),
        (
            {"log_shipper_user": "shipper"},
            "log_shipper_password: missing, but log_shipper_user is set. Set both or neither.",
        ),
        (
            {"log_shipper_queue_size": 10},
            "log_shipper_queue_size = 10: out of range. Use a number from 2000 to 1000000.",
        ),
        (
            {"log_shipper_ca": "/etc/ssl/ca.pem"},
            "log_shipper_ca = /etc/ssl/ca.pem: not a PEM certificate. Use the content of the file, such as lookup('file', 'ca.pem').",
        ),
    ],
)
def test_refused(inventory: Any, variables: dict[str, Any], said: str) -> None:
    found = inventory.set("all", **{**ON, **variables}).check()
    assert [line for line in found["lines"] if "log_shipper" in line] == [f"{SIX}: {said}"]


def test_a_wrong_type_is_refused_although_nothing_is_shipped(inventory: Any) -> None:
    found = inventory.set("all", log_shipper_urls="https://search-1:9200", log_shipper_queue_size="many").check()
    assert [one["why"] for one in found["problems"]] == ["not a whole number", "a string, not a list"]


def test_a_password_over_http_is_a_warning(inventory: Any) -> None:
    own = {"log_shipper_urls": ["http://search-1:9200"], "log_shipper_user": "shipper", "log_shipper_password": "words"}
    found = inventory.set("all", **{**ON, **own}).check()
    assert found["problems"] == []
    assert any("the password is sent over the network in plain text" in line for line in found["lines"])
    assert "words" not in str(found)
