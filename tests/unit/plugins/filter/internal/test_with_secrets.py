"""The filter that puts secrets in place of references."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import (
    FilterModule,
    server_properties,
    with_secrets,
)

KEY = "acme.password"


def test_the_way_of_a_secret_from_the_inventory_to_the_file(inventory: Any) -> None:
    inventory.set("brokers", kafka_broker_properties={KEY: "planted"}, kafka_extra_properties_allowed=["acme.*"])
    assert "planted" not in json.dumps(inventory.check())
    properties = server_properties(inventory.model(), "broker-1")["properties"]
    assert "planted" not in json.dumps(properties)
    assert with_secrets(properties, "broker-1", inventory.hostvars["broker-1"])[KEY] == "planted"
    with pytest.raises(AnsibleFilterError, match="has changed since"):
        with_secrets(properties, "broker-1", {})


def test_plugin() -> None:
    assert FilterModule().filters()["_with_secrets"] is with_secrets
