"""A secured cluster from its hosts' files to the inventory, and from the inventory to the checks before a takeover."""

from __future__ import annotations

from functools import cache

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import prometheus_rules
from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import check_inventory
from ansible_collections.kraftops.kafka.plugins.filter.internal.security import oauth_needs
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._config.found import MARK
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth import add_validators
from ansible_collections.kraftops.kafka.plugins.module_utils._host import key_stores
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.found import check_found
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import tool_files
from tests.lab.stores import Identity
from tests.unit.plugins.module_utils._adoption.found import (
    KEYTOOL,
    hide_secrets,
    make_combined,
    make_dedicated,
    read_security,
)
from tests.unit.plugins.module_utils._adoption.test_plan import BESIDES, adopt, list_changed, read_files, render
from tools.rules import rule_render

SECRET = "planted-passw0rd-4711"
KAFKA = "org.apache.kafka.common.security"
PLAIN = f'{KAFKA}.plain.PlainLoginModule required username="admin" password="{SECRET}" user_admin="{SECRET}";'
INSIDE, OUTSIDE = "listener.name.internal.plain.sasl.jaas.config", "listener.name.private.plain.sasl.jaas.config"
OAUTH = "listener.name.private.oauthbearer."
# The collection takes the words private and token for signs of a secret.
SECURED = {
    "listeners": "INTERNAL://:9092,PRIVATE://10.0.0.1:9094,CONTROLLER://:9093",
    "advertised.listeners": "INTERNAL://HOST:9092,PRIVATE://token.HOST:19094",
    "listener.security.protocol.map": "INTERNAL:SASL_PLAINTEXT,PRIVATE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
    "inter.broker.listener.name": "INTERNAL",
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.mechanism.inter.broker.protocol": "PLAIN",
    INSIDE: PLAIN,
    OUTSIDE: PLAIN,
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:admin;User:ANONYMOUS",
}
WITH_TOKENS = {
    "listener.name.private.sasl.enabled.mechanisms": "OAUTHBEARER",
    f"{OAUTH}sasl.jaas.config": f"{KAFKA}.oauthbearer.OAuthBearerLoginModule required;",
    f"{OAUTH}sasl.server.callback.handler.class": f"{KAFKA}.oauthbearer.OAuthBearerValidatorCallbackHandler",
    f"{OAUTH}sasl.oauthbearer.jwks.endpoint.url": "https://sso.example.test/keys",
}
WITH_TLS = {
    "listener.security.protocol.map": "INTERNAL:SSL,PRIVATE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
    "ssl.client.auth": "required",
}
needs_keytool = pytest.mark.skipif(not KEYTOOL, reason="needs Java's keytool")


def make_secured(more=None, environment=None, options=()):
    found = make_combined()
    for host, process in found.items():
        given = {**process["properties"], **SECURED, **(more or {})}
        process["properties"] = {key: value.replace("HOST", host) for key, value in given.items() if value is not None}
        process["jvm_options"] += options
    return {host: hide_secrets(read_security(process, environment)) for host, process in found.items()}


def check(found, **variables):
    """Return the checked inventory of a cluster, with more variables or properties for all hosts."""
    groups, hosts = read_files(adopt(found).files)
    for own in hosts.values():
        own.update(
            {
                name: {**own.get(name, {}), **value} if isinstance(value, dict) else value
                for name, value in variables.items()
            }
        )
    return check_inventory(groups, hosts)


def list_problems(checked):
    return " ".join(map(format_finding, checked["problems"]))


def test_the_inventory_has_no_secret_and_needs_no_answer():
    plan = adopt(make_secured())
    assert SECRET not in str(plan)
    assert "may be secret" not in " ".join(plan.lines)
    checked = check(make_secured())
    assert checked["problems"] == []
    node = from_plain(checked["model"]).nodes["bus-2"]
    assert (node.broker, node.controller) == ("SASL_PLAINTEXT+broker://bus-2:9092", "bus-2:9093")
    assert node.found_properties[INSIDE] == f"${{found:/etc/kafka/found/secrets.properties:{INSIDE}}}"
    assert plan.files["group_vars/kafka.yml"]["kafka_properties"]["super.users"] == SECURED["super.users"]


def test_nothing_is_added_that_clients_would_notice():
    rendered = render(adopt(make_secured()).files)["bus-1"]
    added = rendered.keys() - make_secured()["bus-1"]["properties"].keys()
    assert {key for key in added if "replication" not in key} == {
        "config.providers",
        MARK,
        "config.providers.found.param.allowed.paths",
        "metadata.log.dir",
    }


@pytest.mark.parametrize("prefix", [None, OAUTH, "listener.name.private.", ""])
def test_tokens_get_a_validator_that_kafka_reads(prefix):
    key, validator = "sasl.oauthbearer.jwt.validator.class", f"{KAFKA}.oauthbearer.BrokerJwtValidator"
    properties = {**SECURED, **WITH_TOKENS, **({} if prefix is None else {prefix + key: validator})}
    missing = {f"listener.name.private.{key}": validator} if prefix in (None, OAUTH) else {}
    assert add_validators(properties, "4.1.1") == missing


def test_scram_between_controllers_is_accepted_with_a_warning():
    scram = {
        "listener.security.protocol.map": "INTERNAL:SASL_PLAINTEXT,PRIVATE:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
        "sasl.mechanism.controller.protocol": "SCRAM-SHA-512",
        "listener.name.controller.sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "listener.name.controller.scram-sha-512.sasl.jaas.config": PLAIN.replace("plain.Plain", "scram.Scram"),
    }
    plan = adopt(make_secured(scram))
    assert not plan.problems
    assert "elect no leader after they have all stopped" in " ".join(" ".join(plan.lines).split())


def test_the_references_of_the_nodes_own_providers_are_resolved(tmp_path):
    (tmp_path / "secrets").write_text(f"inside={PLAIN}\n", encoding="utf-8")
    providers = {
        "config.providers": "env,file",
        "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
        "config.providers.file.class": "org.apache.kafka.common.config.provider.FileConfigProvider",
        INSIDE: f"${{file:{tmp_path}/secrets:inside}}",
        OUTSIDE: PLAIN.replace(SECRET, "${env:PASSWORD}"),
    }
    assert (
        render(adopt(make_secured(providers, {"PASSWORD": SECRET})).files)["bus-1"]["config.providers"]
        == "env,file,found"
    )
    assert f"{OUTSIDE}: refers to a value that its config provider does not have" in " ".join(
        adopt(make_secured(providers)).problems
    )


def test_a_jaas_file_is_replaced_by_its_copy(tmp_path):
    (tmp_path / "secrets.conf").write_text(
        f"internal.KafkaServer {{ {PLAIN} }};\nKafkaClient {{ acme.Other required; }};", encoding="utf-8"
    )
    found = make_secured({INSIDE: None}, options=[f"-Djava.security.auth.login.config={tmp_path}/secrets.conf"])
    options = adopt(found).files["group_vars/kafka.yml"]["kafka_java_options"]
    assert options == ["-Dsite=north", "-Djava.security.auth.login.config=/etc/kafka/found/jaas.conf"]


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        (
            {"sasl.enabled.mechanisms": None},
            "sasl.enabled.mechanisms = GSSAPI: is enabled on INTERNAL, but Kerberos is not supported",
        ),
        ({"sasl.mechanism.inter.broker.protocol": None}, "sasl.mechanism.inter.broker.protocol = GSSAPI: Kerberos"),
        (
            {OUTSIDE: "com.sun.security.auth.module.Krb5LoginModule required;"},
            "Krb5LoginModule: Kerberos is not supported",
        ),
        ({OUTSIDE: f"{KAFKA}.ldap.LdapLoginModule required;"}, "LdapLoginModule: is not part of Apache Kafka"),
        ({"principal.builder.class": "acme.Names"}, "principal.builder.class = acme.Names: is not one of the classes"),
        ({"authorizer.class.name": "acme.Guard"}, "authorizer.class.name = acme.Guard: is not one of the classes"),
        (
            {"listener.name.private.plain.sasl.server.callback.handler.class": f"{KAFKA}.Ldap"},
            ".Ldap: is not one of the classes",
        ),
        ({"ssl.engine.factory.class": "acme.Engine"}, "acme.Engine: is not one of the classes"),
        ({"security.providers": "acme.Provider"}, "acme.Provider: is not one of the classes"),
        ({"config.providers": "v", "config.providers.v.class": "acme.Vault"}, "acme.Vault: is not one of the classes"),
        ({"ssl.keystore.type": "PKCS11"}, "PKCS11: is a type of store that cannot be copied"),
        ({"sasl.mechanism.inter.broker.protocol": "OAUTHBEARER"}, "they cannot get a token"),
        ({INSIDE: PLAIN.replace(";", " tokenauth=true;")}, "logs in with a delegation token"),
        (
            {**WITH_TOKENS, f"{OAUTH}sasl.server.callback.handler.class": None},
            "PRIVATE accepts tokens without a signature",
        ),
        (
            {**WITH_TLS, "ssl.keystore.type": "PEM", "ssl.keystore.location": "/nowhere"},
            "/nowhere: cannot be read: No such file",
        ),
        ({INSIDE: f"{KAFKA}.plain.PlainLoginModule required;"}, "have no username and password"),
        ({"super.users": "User:other"}, "super.users = User:other: lacks User:admin"),
        ({"inter.broker.listener.name": "LINK-HOST"}, "the nodes connect to brokers through different listeners"),
    ],
)
def test_what_stays_refused_has_its_reason(more, expected):
    plan = adopt(make_secured(more))
    assert expected in " ".join(plan.problems)
    assert (plan.files, SECRET in str(plan)) == ({}, False)


@needs_keytool
@pytest.mark.parametrize(
    ("days", "more", "expected"),
    [
        (-1, {}, "its certificate expired on"),
        (9, {"ssl.keystore.password": "another-passw0rd"}, "cannot be read: keytool failed"),
        (9, {}, "lacks User:CN=bus,O=Example,"),
        (9, {"ssl.client.auth": "none", "super.users": "User:admin"}, "lacks User:ANONYMOUS"),
        (9, {"ssl.principal.mapping.rules": "RULE:^CN=([^,]+).*$/$1/U", "super.users": "User:BUS"}, ""),
    ],
)
def test_a_key_store_is_read_for_its_dates_and_its_user(tmp_path, monkeypatch, days, more, expected):
    # All nodes and listeners have the same store, so keytool needs to list it only once.
    monkeypatch.setattr(key_stores, "_list_entries", cache(key_stores._list_entries))
    (tmp_path / "node.p12").write_bytes(
        Identity("CN=bus,O=Example", Identity("CN=CA"), days=days).format_pkcs12(SECRET)
    )
    store = {"ssl.keystore.location": f"{tmp_path}/node.p12", "ssl.keystore.password": SECRET}
    problems = " ".join(adopt(make_secured({**WITH_TLS, **store, **more})).problems)
    assert expected in problems if expected else not problems
    assert "passw0rd" not in problems


def test_oauth_survives_an_upgrade():
    found = make_secured(WITH_TOKENS)
    model = check(found, kafka_version="4.3.2")["model"]
    assert oauth_needs(model, "bus-1")["java_options"] == [
        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://sso.example.test/keys"
    ]
    assert "expected.issuer: missing, so Kafka 4.4.0 would not start" in list_problems(
        check(found, kafka_version="4.4.0")
    )
    old = {
        **WITH_TOKENS,
        f"{OAUTH}sasl.server.callback.handler.class": f"{KAFKA}.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
    }
    assert "Kafka 4.0 has removed this class" in list_problems(check(make_secured(old), kafka_version="4.3.2"))


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"kafka_listeners": {"out": {"port": 9097}}}, "kafka_listeners: has no effect with kafka_security: found"),
        ({"kafka_super_users": ["ops"]}, "Change the property super.users instead"),
        ({"kafka_canary_enabled": True}, "the canary has no login of its own"),
        ({"kafka_users": {"shop": {"password": "Zq8vN2xLr7Tk4w"}}}, "no listener accepts client passwords with SCRAM"),
        ({"kafka_properties": {"ssl.keystore.locaton": "/x"}}, "Did you mean ssl.keystore.location"),
        (
            {"kafka_properties": {"inter.broker.listener.name": "OTHER"}},
            "does not include the listener on which other nodes reach",
        ),
        ({"kafka_external_protocol": "SSL"}, "Use 9092 with SASL_PLAINTEXT or 9094 with SASL_PLAINTEXT"),
        ({"kafka_external_protocol": "SASL_PLAINTEXT"}, "kafka_external_user: missing"),
        (
            {
                "kafka_properties": {"authorizer.class.name": ""},
                "kafka_acls": [{"principal": "a", "operation": "read", "topic": "t"}],
            },
            "this cluster has no authorizer",
        ),
    ],
)
def test_variables_that_cannot_work_in_a_found_cluster(variables, expected):
    assert expected in list_problems(check(make_secured(), **variables))


def test_tiered_storage_needs_a_client_that_can_log_in():
    client, found = "rlmm.config.remote.log.metadata.common.client.", make_secured()
    tiered = {"remote.log.storage.system.enable": True, "remote.log.storage.manager.class.name": "org.example.Storage"}
    assert f"Set {client}bootstrap.servers" in list_problems(check(found, kafka_broker_properties=tiered))
    own = {f"{client}bootstrap.servers": "node-1:9092", f"{client}security.protocol": "SASL_PLAINTEXT"}
    assert list_problems(check(found, kafka_broker_properties={**tiered, **own})) == ""


def test_the_lag_exporter_uses_the_advertised_address_of_its_listener():
    login = {"kafka_external_user": "lag", "kafka_external_password": SECRET, "kafka_external_mechanism": "PLAIN"}
    checked = check(make_secured(), kafka_external_protocol="SASL_PLAINTEXT", kafka_external_port=9094, **login)
    model = from_plain(checked["model"])
    assert (checked["problems"], SECRET in str(checked)) == ([], False)
    assert model.found_exporters["payments"].bootstrap_servers[0] == "token.bus-1:19094"
    assert (model.clusters["payments"].monitor_principal, model.clusters["payments"].acl_default) == ("lag", "deny")


@pytest.mark.parametrize("login", [{}, {"kafka_external_protocol": "PLAINTEXT", "kafka_external_port": 9094}])
def test_only_a_lag_exporter_that_exists_can_be_reported_as_down(login):
    rendered = prometheus_rules(rule_render.sources(), check(make_secured(), **login)["model"], rule_render.settings())
    rules = rule_render.rules(rendered)
    [expected] = [rule["expr"].split()[0] for rule in rules if rule.get("alert") == "KafkaExporterDown"]
    clusters = [rule["labels"]["cluster"] for rule in rules if rule.get("record") == expected]
    assert clusters == (["payments"] if login else [])


def test_tools_on_a_dedicated_controller_say_where_to_go():
    found = make_dedicated()
    for process in found.values():
        process["properties"]["listener.security.protocol.map"] = "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL"
    model = check(found)["model"]
    scripts = {
        file["path"].rpartition("/")[2]: file["content"]
        for file in tool_files(from_plain(model).nodes["c-1"], from_plain(model).clusters["payments"], "java")
    }
    assert "config=/etc/kafka/found/tools/controller.properties" in scripts["kafka-metadata-quorum"]
    assert "Run it on a broker" in scripts["kafka-topics"]


def report_host(process=None, **more):
    others = [{"metadata_log_dir": "/srv/messages", "security": process["security"]}] if process else []
    directories = [{"path": "/srv/messages", "meta": {"node_id": 1}}]
    return {
        "others": others,
        "directories": directories,
        "clock": {"time": 0},
        "manifest": None,
        "kafka_active": True,
        **more,
    }


def check_hosts(reports, **variables):
    model = from_plain(check(make_secured(), **variables)["model"])
    return " ".join(
        format_finding(vars(problem)) for problem in check_found(model.clusters["payments"], model.nodes, reports)
    )


def test_a_takeover_changes_no_security_setting():
    reports = {host: report_host(process) for host, process in make_secured().items()}
    assert check_hosts(reports) == ""
    assert "is not set on the node, and a takeover must not change it" in check_hosts(
        reports, kafka_properties={"ssl.client.auth": "none"}
    )
    assert f"bus-3: {INSIDE}: is ${{found:" in check_hosts(reports, kafka_properties={INSIDE: PLAIN})
    assert SECRET not in check_hosts(reports, kafka_properties={INSIDE: PLAIN})
    assert "the node runs with no JAAS file" in check_hosts(
        reports, kafka_java_options=["-Djava.security.auth.login.config=/x"]
    )
    reports["bus-2"]["others"][0]["security"]["newer"] = ["/srv/node.jks"]
    assert "bus-2: /srv/node.jks: has changed since Kafka was started" in check_hosts(reports)


@pytest.fixture
def taken():
    network = {
        **{key: value.replace("HOST", "bus-1") for key, value in SECURED.items()},
        "controller.listener.names": "CONTROLLER",
        MARK: "x",
    }
    return {
        "bus-1": report_host(
            network=network, manifest={"started": True}, found={"files": [], "secrets": [INSIDE, OUTSIDE]}
        )
    }


def test_afterwards_listeners_for_clients_may_change_but_not_the_links(taken):
    assert check_hosts(taken, kafka_properties={"listeners": SECURED["listeners"].replace("9094", "9194")}) == ""
    changed = check_hosts(taken, kafka_properties={"sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512"})
    assert "the link to brokers would change from INTERNAL (SASL_PLAINTEXT, PLAIN) at bus-1:9092" in changed


def test_a_node_needs_its_stores_and_secrets(taken):
    assert "bus-1: /etc/kafka/found/new.jks: is missing" in check_hosts(
        taken, kafka_properties={"ssl.keystore.location": "/etc/kafka/found/new.jks"}
    )
    assert f"has no value for {INSIDE}, {OUTSIDE}" in check_hosts({"bus-1": report_host(kafka_active=False)})


def test_the_kind_of_cluster_cannot_change(taken):
    assert "Set kafka_security: found again" in check_hosts(taken, kafka_security="plaintext")
    del taken["bus-1"]["network"][MARK]
    assert "this node has the collection's own listeners" in check_hosts(taken)
    blank = {host: report_host(directories=[{"path": "/srv/messages", "meta": None}]) for host in make_secured()}
    assert "For a new cluster, use tls+scram" in check_hosts(blank)


def test_only_real_changes_are_listed():
    assert list_changed(adopt(make_secured()).lines, "bus-1") == BESIDES


def test_the_stores_and_secrets_of_the_tiered_metadata_client_are_kept(tmp_path):
    client = Identity("CN=tiering", Identity("CN=Company CA"))
    (tmp_path / "client.pem").write_text(client.format_key() + client.chain)
    prefix = "rlmm.config.remote.log.metadata."
    store, login = f"{prefix}producer.ssl.keystore.location", f"{prefix}common.client.sasl.jaas.config"
    found = make_secured(
        {store: f"{tmp_path}/client.pem", f"{prefix}common.client.ssl.keystore.type": "PEM", login: PLAIN}
    )
    assert [(item["key"], item["subject"]) for item in found["bus-1"]["security"]["stores"]] == [(store, "CN=tiering")]
    plan = adopt(found)
    properties = plan.files["group_vars/kafka.yml"]["kafka_properties"]
    assert properties[store] == "/etc/kafka/found/client.pem"
    assert properties[login] == f"${{found:/etc/kafka/found/secrets.properties:{login}}}"
    assert SECRET not in str(plan)
    assert "rlmm" not in " ".join(plan.lines)
    assert check(found)["problems"] == []
