"""Users, ACLs and quotas leave the inventory: the module undoes them, or says what stays, and its advice works."""

from __future__ import annotations

import re
import socket
import ssl

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._access import apply
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import ITERATIONS, LOCKED_OUT, AccessNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.found_login import Login
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.login import try_login
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.mechanisms import SCRAM, SCRAM_256, SCRAM_512
from ansible_collections.kraftops.kafka.plugins.modules import kafka_users
from tests.lab.stores import Identity
from tests.unit.plugins.https_server import serve_https

OLD, NEW = "Zq8vN2xLr7Tk4w", "Lr7Tk4wZq8vN2x"
RIGHTS, LIMIT, ABSENT = {"produce": ["orders"]}, {"quota": {"producer_byte_rate": 5}}, {"state": "absent"}
SHOP = {"password": OLD, **RIGHTS}
WITH_256 = [{"mechanism": SCRAM_256, "address": "broker.invalid:9094"}]


class Broker:
    """What a cluster stores about its users."""

    endpoint, lock_out = Endpoint("broker.invalid", 9096), AccessNode.lock_out

    def __init__(self):
        self.passwords, self.entries, self.limits = {}, set(), {}
        self.acls, self.create_acls, self.delete_acls = (
            self.entries.copy,
            self.entries.update,
            self.entries.difference_update,
        )

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        return None

    def scram_users(self):
        found = {}
        for (name, mechanism), (_password, iterations) in self.passwords.items():
            if iterations != LOCKED_OUT:
                found.setdefault(name, []).append(mechanism)
        return found

    def set_passwords(self, passwords, mechanism, iterations=ITERATIONS):
        self.passwords |= {(name, mechanism): (password, iterations) for name, password in passwords.items()}

    def list_mechanisms(self, name, password):
        return [mechanism for mechanism in SCRAM if self.passwords.get((name, mechanism), [None])[0] == password]

    def quotas(self):
        return {entity: values for entity, values in self.limits.items() if values}

    def set_quotas(self, quotas):
        for entity, values in quotas.items():
            self.limits[entity] = {key: value for key, value in (self.limits.get(entity, {}) | values).items() if value}


@pytest.fixture
def broker(monkeypatch, tmp_path):
    found = Broker()
    monkeypatch.setattr(kafka_users, "first_current", lambda *_given: found)
    monkeypatch.setattr(apply, "make_context", lambda: ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    monkeypatch.setattr(apply, "try_login", lambda port, *login: port.mechanism in found.list_mechanisms(*login))
    for name in ("JAAS_FILE", "SECRETS_FILE"):
        monkeypatch.setattr(apply, name, str(tmp_path / name))
    return found


@pytest.fixture
def run(broker, run_module):
    """Return a function that runs the module, and returns its lines as one text."""

    def run(check=False, **declared):
        options = {"bootstrap": [str(broker.endpoint)], "clients": ["broker.invalid:9094"], **declared}
        run.result = run_module(kafka_users.main, options, check)
        assert not run.result.get("failed"), run.result
        return "\n".join(run.result["lines"])

    return run


@pytest.mark.parametrize("name", ["shop", "shop@example.test", "Shop of ours"])
def test_a_deleted_user_is_named_until_it_is_locked_out(broker, run, name):
    broker.set_passwords({name: OLD}, SCRAM_512)
    run(users={name: {"keep_password": True, **RIGHTS, **LIMIT}}, quotas=[{"user": name, "client_id": "a", **LIMIT}])
    assert run().splitlines() == [
        f"Not in kafka_users, but can still log in with a password: {name}.",
        "  To lock a user out, declare it with state: absent. To keep it, declare it with keep_password: true.",
    ]
    assert not run.result["changed"]
    run(users={name: ABSENT}, check=True)
    assert broker.list_mechanisms(name, OLD) == [SCRAM_512]
    run(users={name: ABSENT})
    assert (broker.list_mechanisms(name, OLD), broker.acls(), broker.quotas(), run()) == ([], set(), {}, "")


@pytest.mark.parametrize(("name", "login"), [("CN=shop,O=Example", {}), ("shop@example.test", {"oauth": True})])
def test_a_deleted_user_without_a_password_is_named(broker, run, name, login):
    run(users={name: login | RIGHTS})
    assert f"can still use its permissions with a certificate, a token or another login: {name}." in run()
    run(users={name: login | ABSENT})
    assert (broker.acls(), run()) == (set(), "")


def test_hundreds_of_leftovers_take_a_few_lines(run):
    names = [f"app-{number}" for number in range(400)]
    acls = [{"principal": "*", "operation": "read", "topic": name} for name in names]
    run(users=dict.fromkeys(names, SHOP), acls=acls, quotas=[{"client_id": name, **LIMIT} for name in names])
    said = run()
    assert said.count("394 more") == 3
    assert len(said) < 1300
    assert run.result["undeclared"]["passwords"] == sorted(names)


def test_service_users_are_not_reported(run, monkeypatch):
    run(users={"kraftops-canary": SHOP, "nodes": SHOP, "CN=monitor": RIGHTS})
    monkeypatch.setattr(kafka_users, "read_logins", lambda: {"broker": Login(user="nodes")})
    assert run(service_users=["CN=monitor"]) == ""


def test_a_deleted_permission_is_named_and_can_be_removed(broker, run):
    run(users={"shop": SHOP})
    users = {"shop": {"password": OLD}}
    assert "it is not declared: User:shop may write topic orders" in run(users=users)
    assert run.result["removable"] == ["User:shop may write topic orders"]
    assert run(users=users, remove_acls=True) == "revoke: User:shop may write topic orders"
    assert broker.acls() == set()


@pytest.mark.parametrize(("principal", "permission"), [("*", "allow"), ("ANONYMOUS", "allow"), ("CN=a", "deny")])
def test_the_last_deleted_acl_is_named_and_can_be_removed(broker, run, principal, permission):
    acl = {"principal": principal, "permission": permission, "operation": "read", "topic": "orders"}
    run(acls=[acl])
    assert f"it is not declared: User:{principal} may" in run()
    assert "declare it in kafka_acls with state: absent" in run()
    assert "not declared" not in run(acls=[acl | ABSENT])
    assert (broker.acls(), run(acls=[acl | ABSENT])) == (set(), "")


def test_an_absent_acl_opens_no_resource_unasked(broker, run):
    acl = {"principal": "*", "operation": "read", "topic": "orders"}
    run(acls=[acl])
    assert "kafka_confirm_security" in run(acls=[acl | ABSENT], acl_default="allow")
    assert len(broker.acls()) == 1
    run(acls=[acl | ABSENT], acl_default="allow", confirmed=True)
    assert broker.acls() == set()


@pytest.mark.parametrize(
    "declared",
    [
        {"users": {"shop": SHOP | LIMIT}},
        {"quotas": [{"user": "*", **LIMIT}]},
        {"quotas": [{"user": "shop", "client_id": 'a "b\\', **LIMIT}]},
        {"quotas": [{"ip": "192.0.2.7", "quota": {"connection_creation_rate": 5}}]},
    ],
)
def test_the_last_deleted_quota_is_named_and_can_be_removed(broker, run, declared):
    run(**declared)
    users = {"shop": SHOP}
    [entry] = re.findall(r"such as (\{.*\}) to kafka_quotas", run(users=users))
    assert len(broker.quotas()) == 1
    run(users=users, quotas=[yaml.safe_load(entry)])
    assert (broker.quotas(), run(users=users)) == ({}, "")


@pytest.mark.parametrize("login", [{"oauth": True}, {"password": NEW}, ABSENT])
def test_an_old_password_also_ends_for_a_deleted_mechanism(broker, run, login):
    run(users={"shop": SHOP}, logins=WITH_256)
    assert broker.list_mechanisms("shop", OLD) == list(SCRAM)
    run(users={"shop": login | RIGHTS})
    assert (broker.list_mechanisms("shop", OLD), run(users={"shop": login | RIGHTS})) == ([], "")


def test_a_kept_password_is_never_set_and_a_missing_one_is_named(broker, run):
    run(users={"shop": SHOP})
    before, users = dict(broker.passwords), {"shop": {"keep_password": True, **RIGHTS}}
    assert run(users=users) == ""
    said = run(users=users | {"new": {"keep_password": True}}, logins=WITH_256)
    assert "no stored password for SCRAM-SHA-256: shop, new." in said
    assert "no stored password for SCRAM-SHA-512: new." in said
    assert (broker.passwords, run.result["changed"]) == (before, False)


@pytest.mark.parametrize(
    ("file", "text"),
    [("JAAS_FILE", "KafkaServer {{ {} }};"), ("SECRETS_FILE", "listener.name.a.plain.sasl.jaas.config={}")],
)
def test_a_plain_password_of_a_found_node_is_named(run, tmp_path, file, text):
    entry = f'PlainLoginModule required user_app="{OLD}" user_web="{OLD}" user_other="{OLD}";'
    (tmp_path / file).write_text(text.format(entry), encoding="utf-8")
    said = run(users={"app": ABSENT, "web": {"oauth": True}, "gone": ABSENT})
    assert f"Still has a password for PLAIN in {tmp_path / file}: app, web." in said


@pytest.fixture(params=["closed", "another certificate"])
def unready_port(request, tmp_path):
    if request.param == "closed":
        with socket.socket() as reserved:
            reserved.bind(("127.0.0.1", 0))
            yield reserved.getsockname()[1]
    else:
        identity, context = Identity("CN=public"), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        (tmp_path / "public.pem").write_text(identity.format_key() + identity.chain, encoding="utf-8")
        context.load_cert_chain(tmp_path / "public.pem")
        with serve_https(context, "") as port:
            yield port


def test_a_listener_that_waits_for_its_restart_does_not_end_the_run(broker, run, monkeypatch, unready_port):
    run(users={"shop": SHOP})
    monkeypatch.setattr(apply, "try_login", try_login)
    said = run(users={"shop": SHOP | {"password": NEW}}, clients=[f"127.0.0.1:{unready_port}"])
    assert said.startswith(
        f"set the declared password of shop, because it cannot be tried yet: 127.0.0.1:{unready_port}"
    )
    assert broker.list_mechanisms("shop", NEW) == [SCRAM_512]


def test_a_few_changes_are_all_shown(run):
    run(users={"shop": {**SHOP, **LIMIT}, "bulk": SHOP})
    assert run.result["summary"] == run.result["lines"]


def test_many_changes_do_not_hide_those_that_take_access_away(run):
    run(users={"shop": {**SHOP, **LIMIT}})
    users = {f"user-{number}": {**SHOP, **LIMIT} for number in range(400)}
    acls = [
        {"principal": "user-7", "operation": "read", "topic": "pay", "permission": "deny"},
        {"principal": "user-99", "operation": "all", "topic": "*"},
    ]
    users["user-50"] = {**SHOP, "quota": {"producer_byte_rate": 1}}
    run(users={**users, "shop": ABSENT}, acls=acls)
    assert [line.split(";")[0] for line in run.result["summary"]] == [
        "create 400 users: user-0",
        "grant: User:user-7 may not read topic pay",
        "grant 401 permissions: User:user-99 may all topic *",
        "set 400 quotas of producer_byte_rate: user-50 = 1",
        "shop: producer_byte_rate = no limit",
        "revoke: User:shop may write topic orders",
        "lock out user shop",
        "With --diff, a run lists them all.",
    ]
    assert run.result["diff"]["after"].splitlines() == run.result["lines"]
    assert len(run.result["lines"]) == 1205
    run(users=dict.fromkeys(users, ABSENT))
    assert [line.split(":")[0] for line in run.result["summary"][:-1]] == [
        "remove 400 quotas of producer_byte_rate",
        "revoke 401 permissions",
        "revoke",
        "lock out 400 users",
    ]


@pytest.mark.parametrize("declared", [[], [{"principal": "*", "operation": "read", "topic": "news"}]])
def test_what_connect_manages_is_neither_reported_nor_removed(run, broker, declared):
    denial = {"principal": "*", "permission": "deny", "operation": "write", "topic": "orders-*"}
    twin = {**denial, "principal": "kraftops-switch-over-west.old"}
    sink, mirror = ({"principal": name, "operation": "read", "group": "g"} for name in ("shop", "mirror"))
    run(users={"shop": SHOP, "mirror": {"password": NEW}}, acls=[denial, twin, sink, mirror, *declared])
    options = {"users": {"shop": SHOP}, "service_users": ["mirror"], "remove_acls": True}
    options["service_acls"] = [sink, mirror, {**mirror, "group": "not-yet"}]
    assert run(acls=declared, **options) == ""

    assert "shop" not in run(acls=[{**mirror, "group": "former"}], report_undeclared=False)
    assert run(acls=[*declared, {**denial, **ABSENT}], **options).splitlines() == [
        "revoke: User:mirror may read group former",
        "revoke: User:* may not write topic orders-*",
    ]
