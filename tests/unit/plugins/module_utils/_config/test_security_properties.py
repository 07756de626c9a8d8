"""TLS limits, the lifetime of a login and OAuth's tuning: from the inventory to the file and the plan, and back."""

from __future__ import annotations

import ssl
from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import server_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._config.handshake import OF_TLS_13, OF_TOOLS
from ansible_collections.kraftops.kafka.plugins.module_utils._config.security import security_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import ClusterState, NodeState
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.tls_changes import KEEP_TOOLS, find_unsafe_tls
from tests.unit.plugins.filter.internal.test_cluster_plans import BROKERS, CONTROLLERS, Site, phase_of

VERSIONS, SUITES, LIFETIME = "ssl.enabled.protocols", "ssl.cipher.suites", "connections.max.reauth.ms"
AES_128, AES_256 = "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384"
ECDSA, RSA = (f"TLS_ECDHE_{key}_WITH_AES_256_GCM_SHA384" for key in ("ECDSA", "RSA"))
MAIN, SKEW = "listener.name.client_tls.", "sasl.oauthbearer.clock.skew.seconds"
ISSUER = {"issuer": "https://sso.example.test", "jwks_url": "https://sso.example.test/keys"}


@pytest.fixture
def secured(inventory):
    logins = {"kafka_sasl_mechanisms": ["SCRAM-SHA-512", "OAUTHBEARER"], "kafka_oauth": {**ISSUER, "audience": "kafka"}}
    return inventory.set("all", kafka_security="tls+scram", **logins)


def render(inventory):
    assert inventory.problems() == []
    return server_properties(inventory.model(), "broker-1")["properties"]


def list_refusals(plan):
    return [line for line in phase_of(plan)["differences"] if line["refused"]]


@pytest.mark.parametrize(
    "properties",
    [
        {VERSIONS: "TLSv1.3", SUITES: AES_256},
        {VERSIONS: "TLSv1.2", SUITES: ECDSA, "ssl.protocol": "TLSv1.2"},
        {MAIN + VERSIONS: "TLSv1.2", f"listener.name.controller_tls.{SUITES}": AES_128},
        {LIFETIME: "0"},
        {MAIN + LIFETIME: "60000"},
        {f"{MAIN}scram-sha-512.{LIFETIME}": "0"},
        {SKEW: "60", f"{MAIN}sasl.oauthbearer.scope.claim.name": "scp"},
        {f"{MAIN}oauthbearer.sasl.oauthbearer.jwks.endpoint.refresh.ms": "60000"},
        {"ssl.secure.random.implementation": "DRBG", "sasl.server.max.receive.size": "65536"},
    ],
)
def test_a_setting_is_applied_and_taken_back_with_a_restart(secured, properties):
    site, before, warnings = Site(secured), render(secured), secured.warnings()
    for declared in (properties, {}):
        secured.set("all", kafka_broker_properties=declared)
        assert declared.items() <= render(secured).items()
        assert secured.warnings() == warnings
        plan = site.plan()
        assert (list_refusals(plan), phase_of(plan)["operations"]) == ([], [])
        assert [restart["host"] for restart in phase_of(plan)["restart"]] == BROKERS
        site.settle()
    assert render(secured) == before


@pytest.mark.parametrize(
    ("prefix", "expected"),
    [("", (None, None)), (MAIN, ("0", "3600000")), (f"{MAIN}oauthbearer.", ("3600000", "3600000"))],
)
def test_the_default_lifetime_does_not_hide_a_declared_one(secured, prefix, expected):
    secured.set("brokers", kafka_listeners={"outer": {"port": 9097}}, kafka_properties={prefix + LIFETIME: 0})
    written = render(secured)
    assert (written.get(MAIN + LIFETIME), written.get(f"listener.name.outer.{LIFETIME}")) == expected


def test_every_other_property_that_the_collection_writes_is_refused(secured):
    model = from_plain(secured.model())
    own = security_properties(model.clusters["orders"], model.nodes["broker-1"])
    problems = secured.set("broker-1", kafka_properties=own).problems()
    assert [key for key in own if not any(f"[{key}]" in line for line in problems)] == [MAIN + LIFETIME]
    assert all("managed by the collection" in line and "tls+scram" not in line for line in problems)


@pytest.mark.parametrize(
    ("properties", "said", "correction"),
    [
        ({VERSIONS: "TLSv1.1,TLSv1.2"}, "Use TLSv1.2, TLSv1.3 or both", {VERSIONS: "TLSv1.2"}),
        ({SUITES: "ECDHE-ECDSA-AES256-GCM-SHA384"}, f"such as {ECDSA}", {SUITES: ECDSA}),
        ({SUITES: RSA}, f"Add {ECDSA}.", {SUITES: [RSA, ECDSA]}),
        ({MAIN + SUITES: "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384"}, "tools offer", {MAIN + SUITES: ECDSA}),
        ({VERSIONS: "TLSv1.3", SUITES: ECDSA}, f"Add {AES_256}.", {SUITES: [ECDSA, AES_256]}),
        ({VERSIONS: "TLSv1.2", SUITES: AES_256}, f"Add {ECDSA}.", {SUITES: [ECDSA, AES_256]}),
        ({VERSIONS: "TLSv1.3", "ssl.protocol": "TLSv1.2"}, "remove ssl.protocol", {"ssl.protocol": "TLSv1.3"}),
        ({"ssl.protocol": "SSLv3"}, "use TLSv1.3", {"ssl.protocol": "TLSv1.3"}),
        *(({LIFETIME: value}, "or 0 for no limit", {LIFETIME: 0}) for value in (-1, 3600, 2**63 - 1)),
        ({SKEW: -1}, "Use 0 or more", {SKEW: 0}),
        (
            {f"{MAIN}sasl.oauthbearer.jwks.endpoint.retry.backoff.ms": 20000},
            "or raise",
            {"sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms": 20000},
        ),
    ],
)
def test_a_value_that_would_lock_somebody_out_has_a_way_out(secured, properties, said, correction):
    problems = secured.set("all", kafka_properties=properties).problems()
    assert {said in line for line in problems} == {True}, problems
    assert len(set(problems)) == len(problems) <= 2
    assert secured.set("all", kafka_properties=properties | correction).problems() == []


@pytest.mark.parametrize(
    ("key", "meant"), [(f"SCRAM-SHA-512.{LIFETIME}", f"scram-sha-512.{LIFETIME}"), (f"plain.{SKEW}", SKEW)]
)
def test_a_mechanism_that_kafka_would_ignore_is_refused(secured, key, meant):
    [problem] = secured.set("all", kafka_properties={MAIN + key: 0}).problems()
    assert problem.endswith(f"Use {MAIN}{meant}.")


@pytest.mark.parametrize(
    ("security", "properties", "said"),
    [
        ("plaintext", {VERSIONS: "TLSv1.3"}, "has no effect with kafka_security: plaintext"),
        ("tls+scram", {SKEW: 60}, "applies to no listener"),
        ("tls+scram", {f"listener.name.internal.{LIFETIME}": 0}, "applies to no listener"),
        ("tls+scram", {SUITES: [AES_256, RSA]}, "only clients with TLS 1.3"),
    ],
)
def test_a_setting_without_effect_gets_a_warning(inventory, security, properties, said):
    assert inventory.set("all", kafka_security=security, kafka_properties=properties).problems() == []
    assert len([line for line in inventory.warnings() if said in line]) == 1


def test_supplied_certificates_need_suites_for_both_key_types(secured):
    secured.set("all", kafka_tls_mode="files", kafka_properties={SUITES: ECDSA})
    assert any(f"Add {ECDSA} and {RSA}" in line for line in secured.problems())
    assert not any(SUITES in line for line in secured.set("all", kafka_properties={SUITES: [ECDSA, RSA]}).problems())


def test_nodes_with_tls_1_3_do_not_fall_back_to_a_common_older_suite(secured):
    secured.set("brokers", kafka_properties={SUITES: [AES_128, ECDSA]})
    [problem] = secured.set("controller-3", kafka_properties={SUITES: [AES_256, ECDSA]}).problems()
    assert "could not connect to the listener CONTROLLER_TLS of controller-3" in problem


def test_python_offers_the_suites_that_the_tools_rely_on():
    offered = {cipher["name"] for cipher in ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).get_ciphers()}
    older = (
        name[4:].replace("WITH_", "").replace("AES_", "AES").replace("1305_SHA256", "1305")
        for name in OF_TOOLS - OF_TLS_13
    )
    assert OF_TLS_13 | {name.replace("_", "-") for name in older} <= offered


@pytest.mark.parametrize("silent", [[], [*CONTROLLERS, *BROKERS[1:]]], ids=["all", "limit"])
@pytest.mark.parametrize(("key", "old", "new"), [(VERSIONS, "TLSv1.2", "TLSv1.3"), (SUITES, AES_128, AES_256)])
def test_a_change_that_would_split_the_cluster_takes_two_runs(secured, key, old, new, silent):
    site = Site(secured.set("all", kafka_properties={key: old}))
    secured.set("all", kafka_properties={key: new})
    plan = site.plan(*silent)
    assert {(line["from"], line["to"]) for line in list_refusals(plan)} == {(old, new)}
    assert "List both the old and the new values" in str(plan)
    for value in ([old, new], new):
        secured.set("all", kafka_properties={key: value})
        assert list_refusals(site.plan(*silent)) == []
        site.settle()


def test_a_listener_for_clients_changes_in_one_run(secured):
    site = Site(secured.set("all", kafka_broker_properties={MAIN + VERSIONS: "TLSv1.2"}))
    secured.set("all", kafka_broker_properties={MAIN + VERSIONS: "TLSv1.3"})
    assert list_refusals(site.plan()) == []


@pytest.mark.parametrize(("suite", "steps"), [(RSA, []), ("TLS_RSA_WITH_AES_128_CBC_SHA", [KEEP_TOOLS])])
def test_a_found_cluster_may_not_lock_the_tools_out(secured, suite, steps):
    cluster = replace(from_plain(secured.model()).clusters["orders"], security="found")
    loaded = {"listeners": "SSL://:9093", "security.inter.broker.protocol": "SSL"}
    node = NodeState("broker-1", "broker", "3.9.2", loaded | {SUITES: suite}, loaded=loaded)
    assert [line.step for line in find_unsafe_tls(cluster, ClusterState("orders", [node]))] == steps


@pytest.mark.parametrize(
    ("version", "expected"), [("3.9.2", []), ("4.3.2", []), ("4.4.0", ["allow.unverified.audience"])]
)
def test_the_audience_can_be_waived_but_not_forgotten(secured, version, expected):
    secured.set("all", kafka_version=version, kafka_oauth=ISSUER)
    assert any("set verify_audience: false" in line for line in secured.problems())
    secured.set("all", kafka_oauth={**ISSUER, "verify_audience": False})
    assert not any("kafka_oauth" in line for line in secured.problems())
    written, prefix = (
        server_properties(secured.model(), "broker-1")["properties"],
        f"{MAIN}oauthbearer.sasl.oauthbearer.",
    )
    assert [key.removeprefix(prefix) for key in written if "audience" in key] == expected
    assert written[f"{prefix}expected.issuer"] == ISSUER["issuer"]


def test_an_audience_contradicts_the_waiver(secured):
    [problem] = secured.set("all", kafka_oauth={**ISSUER, "audience": "kafka", "verify_audience": False}).problems()
    assert "has an audience, but verify_audience is false" in problem
