"""Mechanisms, OAuth and certificates of listeners, from the inventory to what a broker is started with."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import server_properties, with_secrets
from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import canary_settings
from ansible_collections.kraftops.kafka.plugins.filter.internal.security import oauth_needs, stale_logins
from ansible_collections.kraftops.kafka.plugins.module_utils._config.jaas import parse_entries
from ansible_collections.kraftops.kafka.plugins.module_utils._host.process_state import without_secrets
from tests.lab.stores import Identity

PASSWORD = 'Zq8v"N2\\xLr7;Tk4w'
USERS = {"shop": {"password": PASSWORD}, "gone": {"password": "Lr7Tk4wZq8vN2x", "state": "absent"}}
OAUTH = {"issuer": "https://sso.example.test", "audience": "kafka", "jwks_url": "https://sso.example.test/keys?v=2"}
MAIN = "listener.name.client_tls."
TOKENS, PLAIN = f"{MAIN}oauthbearer.sasl.", f"{MAIN}plain.sasl.jaas.config"


@pytest.fixture
def secured(inventory):
    return inventory.set("all", kafka_security="tls+scram")


def render(inventory, host="broker-1"):
    assert inventory.problems() == []
    return with_secrets(server_properties(inventory.model(), host)["properties"], host, inventory.hostvars[host])


def test_plain_passwords_reach_the_file_but_not_the_model(secured):
    secured.set("all", kafka_sasl_mechanisms=["scram-sha-256", "PLAIN"], kafka_users=USERS)
    properties = render(secured)
    assert properties[f"{MAIN}sasl.enabled.mechanisms"] == "SCRAM-SHA-256,PLAIN"
    assert parse_entries(properties[PLAIN])[0]["options"] == {"user_shop": PASSWORD}
    assert "Zq8v" not in json.dumps(secured.check())
    assert PLAIN not in render(secured, "controller-1")


def test_a_broker_with_other_plain_passwords_is_noticed(secured):
    loaded = without_secrets(render(secured.set("all", kafka_sasl_mechanisms=["PLAIN"], kafka_users=USERS)))
    assert stale_logins(secured.model()["nodes"]["broker-1"]["plain_logins"], loaded) == []
    secured.set("all", kafka_users={"shop": {"state": "absent"}})
    assert stale_logins(secured.model()["nodes"]["broker-1"]["plain_logins"], loaded) == [PLAIN]


def test_passwords_are_tried_where_each_mechanism_is_offered(secured):
    inside = {"port": 9097, "bind_address": "10.0.0.1", "address": "a.example.test", "advertised_port": 1}
    secured.set(
        "all", kafka_sasl_mechanisms=["SCRAM-SHA-256"], kafka_canary_enabled=True, kafka_listeners={"inside": inside}
    )
    model = secured.model()
    assert model["clusters"]["orders"]["login_servers"] == []
    assert [(item["mechanism"], item["address"]) for item in model["nodes"]["broker-1"]["logins"]] == [
        ("SCRAM-SHA-512", "10.0.0.1:9097"),
        ("SCRAM-SHA-256", "127.0.0.1:9094"),
    ]
    assert canary_settings(model)[0]["mechanism"] == "SCRAM-SHA-256"


@pytest.mark.parametrize(
    ("version", "has_validator"), [("3.9.2", False), ("4.0.2", False), ("4.1.2", True), ("4.4.0", True)]
)
def test_signatures_are_checked_on_every_version(secured, version, has_validator):
    properties = render(
        secured.set("all", kafka_version=version, kafka_sasl_mechanisms=["OAUTHBEARER"], kafka_oauth=OAUTH)
    )
    assert properties[f"{TOKENS}server.callback.handler.class"].endswith(
        ".oauthbearer.OAuthBearerValidatorCallbackHandler"
    )
    # Kafka ignores the validator if its key has the prefix of the mechanism.
    validator = properties.get(f"{MAIN}sasl.oauthbearer.jwt.validator.class", "")
    assert validator.endswith(".BrokerJwtValidator") == has_validator
    assert (
        properties[f"{TOKENS}oauthbearer.expected.issuer"],
        properties[f"{TOKENS}oauthbearer.expected.audience"],
    ) == (OAUTH["issuer"], "kafka")


def test_the_urls_that_the_user_allows_stay_allowed(secured):
    model = secured.set("all", kafka_sasl_mechanisms=["OAUTHBEARER"], kafka_oauth=OAUTH).model()
    own = [
        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://other",
        "-Dhttps.proxyHost=proxy",
        "-Dhttps.proxyPort=3128",
    ]
    needs = oauth_needs(model, "broker-1", own)
    assert needs["java_options"] == [*own[1:], f"{own[0]},{OAUTH['jwks_url']}"]
    assert [source["proxy"] for source in needs["sources"]] == ["http://proxy:3128"]
    assert oauth_needs(model, "broker-1", [*own, "-Dhttp.nonProxyHosts=*.example.test"])["sources"][0]["proxy"] == ""
    assert oauth_needs(model, "controller-1", own) == {"files": [], "java_options": own, "sources": []}


def test_new_keys_in_a_file_change_a_property(secured, tmp_path):
    keys, urls = tmp_path / "keys.json", set()
    listener = {
        "port": 9097,
        "mechanisms": ["OAUTHBEARER"],
        "oauth": {"issuer": "me", "audience": ["a", "b"], "jwks_file": str(keys)},
    }
    for name in ("old", "new"):
        keys.write_text(json.dumps({"keys": [{"kty": "RSA", "kid": name}]}), encoding="utf-8")
        url = render(secured.set("all", kafka_listeners={"sso": listener}))[
            "listener.name.sso.oauthbearer.sasl.oauthbearer.jwks.endpoint.url"
        ]
        assert oauth_needs(secured.model(), "broker-1")["files"] == [
            {"path": url.removeprefix("file:"), "source": str(keys)}
        ]
        urls.add(url)
    assert len(urls) == 2


def test_a_listener_has_its_own_certificate_and_address(secured, tmp_path):
    (tmp_path / "public.pem").write_text("checked by the preflight", encoding="utf-8")
    for number in (1, 2, 3):
        public = {
            "port": 9097,
            "bind_address": f"fd00::{number}",
            "address": f"k{number}.example.test",
            "certificate": f"{tmp_path}/public.pem",
        }
        secured.set(f"broker-{number}", kafka_listeners={"public": public})
    properties = render(secured)
    assert properties["listeners"].endswith(",PUBLIC://[fd00::1]:9097")
    assert properties["listener.name.public.ssl.keystore.location"] == "/etc/kafka/tls/listener-public.pem"
    assert properties[f"{MAIN}ssl.keystore.location"] == "/etc/kafka/tls/node.pem"
    assert secured.model()["nodes"]["broker-1"]["tls_names"] == ["broker-1"]


def test_host_properties_take_precedence(secured):
    secured.set("all", kafka_broker_properties={"log.retention.ms": 5000}).set(
        "broker-1", kafka_host_properties={"log.retention.hours": 9}
    )
    assert {key: value for key, value in render(secured).items() if key.startswith("log.ret")} == {
        "log.retention.hours": "9"
    }


def oauth(**more):
    given = {key: value for key, value in {**OAUTH, **more}.items() if value is not None}
    return {"kafka_sasl_mechanisms": ["OAUTHBEARER"], "kafka_oauth": given}


def listener(**more):
    return {"kafka_listeners": {"out": {"port": 9097, **more}}}


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"kafka_sasl_mechanisms": ["OAUTHBEARER"]}, "OAUTHBEARER needs the issuer, the audience and the keys"),
        (listener(mechanisms=["OAUTHBEARER"]), "kafka_listeners[out]: OAUTHBEARER needs the issuer"),
        (oauth(issuer=None, audience=[]), "has no issuer and no audience"),
        (oauth(jwks_url=None), "needs exactly one source of the issuer's keys"),
        (oauth(jwks_url="http://sso.example.test/keys"), "jwks_url: has no TLS"),
        (oauth(jwks_url="https://a,b/keys"), "jwks_url: not a web address"),
        (oauth(jwks_url=None, jwks_file="/nowhere"), "jwks_file: no such file on the control node"),
        (oauth(audience="a,b"), "audience: has a comma"),
        (oauth(scope="x"), "unknown key scope"),
        ({"kafka_sasl_mechanisms": ["GSSAPI"]}, "Kerberos is not supported"),
        ({"kafka_sasl_mechanisms": []}, "not a list of mechanisms"),
        ({"kafka_sasl_mechanisms": ["PLAIN"], "kafka_security": "plaintext"}, "logins need TLS"),
        (
            {**listener(mechanisms=["PLAIN"]), "kafka_security": "plaintext"},
            "cannot use PLAIN with kafka_security: plaintext",
        ),
        ({"kafka_sasl_mechanisms": ["PLAIN"], "kafka_security": "tls"}, "log in with certificates"),
        (listener(protocol="SASL_PLAINTEXT", mechanisms=["PLAIN"]), "which always uses TLS"),
        (listener(protocol="SSL", mechanisms=["PLAIN"]), "mechanisms would have no effect with protocol SSL"),
        (listener(mechanisms="PLAIN"), "mechanisms: [PLAIN]"),
        (listener(oauth=OAUTH), "has oauth, but not the mechanism OAUTHBEARER"),
        (listener(key=__file__), "has a key, but no certificate"),
        (
            {"kafka_sasl_mechanisms": ["PLAIN"], "kafka_canary_enabled": True},
            "the canary logs in to the main listener with SCRAM",
        ),
        ({**oauth(), "kafka_users": USERS}, "shop: no listener accepts client passwords"),
        ({"kafka_users": {"a@example.test": {"oauth": True}}}, "no listener accepts client tokens"),
        ({**oauth(), "kafka_users": {"shop": {"oauth": True, "password": PASSWORD}}}, "has both a password and oauth"),
    ],
)
def test_refused(secured, variables, expected):
    problems = " ".join(secured.set("all", **variables).problems())
    assert expected in problems
    assert "Zq8v" not in problems


@pytest.mark.parametrize(
    ("key", "text", "expected"),
    [
        ("jwks_file", '{"keys": []}', "is not a JSON Web Key Set"),
        ("jwks_file", '{"keys": [{"kty": "oct", "k": "c2VjcmV0"}]}', "contains a private or symmetric key"),
        ("ca_file", Identity("CN=CA").format_key(), "must contain only certificates"),
    ],
    ids=["no keys", "a symmetric key", "a private key"],
)
def test_files_that_everyone_may_read_have_no_secret(secured, tmp_path, key, text, expected):
    (tmp_path / "file").write_text(text, encoding="utf-8")
    assert expected in " ".join(secured.set("all", **oauth(**{key: str(tmp_path / "file")})).problems())


def test_all_brokers_accept_the_same_logins(secured):
    secured.set("all", **listener()).set("broker-3", **listener(mechanisms=["PLAIN"]))
    assert "broker-3: kafka_listeners[out]: accepts other logins than on broker-1" in " ".join(secured.problems())
