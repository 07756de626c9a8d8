"""A connector's config has its login and references to its secrets, and never a secret itself."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect.connector_config import (
    describe_connector,
    find_config_problems,
    is_sink,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import SecretFiles, Secrets, list_files
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Connector

SECURED = Connection(["b:9092"], "SASL_SSL", "SCRAM-SHA-512", "kraftops-connect")
SECRETS = Secrets("key", users={"cdc": "of-cdc"}, connectors={"db": {"database.password": "a${env:HOME}\n"}})
OVERRIDES = {"producer.override", "consumer.override", "admin.override"}
HISTORY = "schema.history.internal"


def describe(config, connection=SECURED, state="running"):
    files = SecretFiles(SECRETS)
    group = ConnectGroup("orders", ["w"], connection, 1)
    return describe_connector(group, Connector("db", state, config, "cdc"), SECRETS, files)["config"], files.contents


@pytest.mark.parametrize(
    ("given", "connection", "clients"),
    [
        ({}, SECURED, OVERRIDES),
        ({}, Connection(["b:9092"]), set()),
        ({f"{HISTORY}.kafka.topic": "h"}, SECURED, {*OVERRIDES, f"{HISTORY}.producer", f"{HISTORY}.consumer"}),
        ({f"{HISTORY}.kafka.topic": "h", f"{HISTORY}.producer.security.protocol": "SSL"}, SECURED, OVERRIDES),
    ],
)
def test_the_user_logs_in_for_each_client(given, connection, clients):
    config, files = describe(given, connection)
    assert {key.removesuffix(".sasl.jaas.config") for key in config if "jaas" in key} == clients
    assert all("of-cdc" in files[list_files(config[f"{client}.sasl.jaas.config"])[0]] for client in clients)
    assert "of-cdc" not in str(config)


def test_a_secret_is_stored_verbatim_until_the_connector_is_absent():
    config, files = describe({})
    assert files[list_files(config["database.password"])[0]] == "a${env:HOME}\n"
    assert describe({}, state="absent")[1] == {}


def test_literal_secrets_and_managed_keys_are_refused():
    keys = "name kraftops.mark.x config.providers db.password aws.secret.access.key admin.override.sasl.mechanism"
    refused = {**dict.fromkeys(keys.split(), "x"), "uri": "mongodb://a:b@db/", "url": "jdbc:x://db?password=b"}
    allowed = {"token.endpoint.url": "https://a:1/b@c", "a.password": "${vault:a:b}", "use.token": "true", "key": "id"}
    assert [key for key, _why, _fix in find_config_problems(refused | allowed, True)] == list(refused)
    assert not list(find_config_problems({"admin.override.sasl.mechanism": "PLAIN"}, False))


@pytest.mark.parametrize(("key", "sink"), [("topics", True), ("topics.regex", True), ("topic", False)])
def test_a_sink_names_its_topics(key, sink):
    assert is_sink(Connector("a", "running", {key: "t"})) is sink
