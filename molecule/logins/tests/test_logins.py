"""A running cluster of Kafka 3.9 gets all mechanisms, is upgraded with them, and ends them again."""

from __future__ import annotations

import json
import subprocess
import time
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import ADMIN_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._base.mechanisms import (
    MECHANISMS,
    SCRAM_256,
    WITH_PASSWORD,
)
from tests.lab.applications import run_applications
from tests.lab.certificates import probe_metric, read_serials
from tests.lab.change import SECRET, Processes, tells_the_secret, wait_until_whole, words
from tests.lab.clients import AUTHORITY, CONTROLLERS, NODES, Client, log_in, write
from tests.lab.issuer import AUDIENCE, NAME, Issuer, accepts_token, make_key, send_token
from tests.lab.live import playbook, wait_for
from tests.lab.next_steps import read_commands
from tests.lab.stores import Identity

# With the characters that are special in JAAS and in a properties file.
PASSWORD, NEW = f'{SECRET}"\\;=', f"{SECRET}-new"
RIGHTS = {"produce": ["shop-*"], "consume": {"topics": ["shop-*"], "groups": ["shop-*"]}, "transactional": ["shop-*"]}
MAIN, PUBLIC, PARTNERS, LEGACY = 9094, 9097, 9098, 9099
TLS_FOLDER = Path(__file__).parents[1] / "inventory/.kafka_tls/orders"
PUBLIC_CA = Identity("CN=Public CA")
OF_13, OF_12 = "-tls1_3 -ciphersuites TLS_AES_128_GCM_SHA256", "-tls1_2 -cipher ECDHE-ECDSA-AES256-GCM-SHA384"
OFFERS = (OF_13, OF_12, "-tls1_3 -ciphersuites TLS_AES_256_GCM_SHA384", "-tls1_2 -cipher ECDHE-ECDSA-AES128-GCM-SHA256")


class Operator:
    """The variables that the test adds to the inventory, and runs with them. No output may have a password."""

    def __init__(self, live, folder):
        self.live, self.folder, self.issuer = live, folder, Issuer(live, "shop@example.test")
        (folder / "issuer.crt").write_text(self.issuer.authority.chain, encoding="utf-8")
        (folder / "keys.json").write_text(self.issuer.key_set, encoding="utf-8")
        self.renew()
        tokens = {"issuer": NAME, "audience": AUDIENCE}
        public = {
            "port": PUBLIC,
            "bind_address": "{{ inventory_hostname }}",
            "certificate": str(folder / "public.crt"),
            "key": str(folder / "public.key"),
            "mechanisms": ["OAUTHBEARER"],
            "oauth": {"issuer": NAME, "verify_audience": False, "jwks_file": str(folder / "keys.json")},
        }
        self.variables = {
            "kafka_sasl_mechanisms": list(MECHANISMS),
            "kafka_oauth": {**tokens, "jwks_url": self.issuer.url, "ca_file": str(folder / "issuer.crt")},
            "kafka_listeners": {"public": public, "partners": {"port": PARTNERS, "protocol": "SSL"}},
            "kafka_super_users": ["ops"],
            "kafka_users": {
                "shop": {"password": PASSWORD, **RIGHTS},
                self.issuer.user: {"oauth": True, **RIGHTS},
                **{
                    name: {"password": PASSWORD, "produce": ["orders"]}
                    for name in ("web", "old", "moved", "kept", "deleted")
                },
                "ops": {"password": PASSWORD},
                "CN=partner": {"produce": ["orders"]},
            },
        }

    def renew(self):
        self.public = Identity("CN=kafka.example.test", PUBLIC_CA, list(self.live.nodes))
        (self.folder / "public.crt").write_text(self.public.chain, encoding="utf-8")
        (self.folder / "public.key").write_text(self.public.format_key(), encoding="utf-8")
        (self.folder / "public.key").chmod(0o600)

    def run(self, book, *arguments, code=0):
        (self.folder / "vars.json").write_text(json.dumps(self.variables), encoding="utf-8")
        play = playbook(f"playbooks/{book}.yml", "-e", f"@{self.folder}/vars.json", *arguments)
        print(book, *arguments, f"took {play.wall:.0f} s", flush=True)
        assert play.code == code, play.output[-12000:]
        assert not tells_the_secret(play.output)
        assert self.public.format_key().splitlines()[2] not in play.output
        return play

    def list_mechanisms(self, user, password):
        """Return the mechanisms with which a login works."""
        errors = {name: log_in(self.live, user, password, name).produce("orders") for name in WITH_PASSWORD}
        return [name for name, error in errors.items() if "Authentication failed" not in error]


@pytest.fixture(scope="module")
def operator(live, tmp_path_factory):
    authority = TLS_FOLDER / "ca.crt"
    for host in (live.monitors[0], live.brokers[0].name):
        write(live, AUTHORITY, authority.read_text(encoding="utf-8"), host)
    found = Operator(live, tmp_path_factory.mktemp("logins"))
    found.issuer.start()
    return found


def check_tokens(live, issuer):
    """The public listener has waived the audience. The main one has its own lifetime, and allows for a clock that is ahead."""
    ip, now = live.brokers[1].ip, int(time.time())
    for port, audience, accepted, lifetime in (
        (MAIN, AUDIENCE, ["good", "early"], 1_800_000),
        (PUBLIC, None, ["good", "no audience"], 7_200_000),
    ):
        sign = partial(issuer.sign, aud=audience)
        tokens = {
            "good": sign(),
            "early": sign(nbf=now + 1200),
            "expired": sign(exp=now - 3600),
            "unsigned": sign(algorithm="none"),
            "another key": sign(key=make_key()),
            "another issuer": sign(iss="https://other.example.test"),
            "another audience": sign(aud="shop"),
            "no audience": sign(aud=None),
        }
        assert [name for name, token in tokens.items() if accepts_token(ip, port, token)] == accepted
        assert send_token(ip, port, sign()).session_lifetime_ms == lifetime


def check_that_a_listener_accepts_only_its_version_and_suite(live):
    """The cluster has run with the inventory's TLS limits since its first start."""
    for port, expected in ((MAIN, OF_13), (CONTROLLERS, OF_13), (NODES, OF_12)):
        client = f"openssl s_client -connect node-3:{port} -cert {ADMIN_FILE}"
        answers = {offer: live.run("node-1", f"{client} {offer} </dev/null 2>&1 || true") for offer in OFFERS}
        accepted = [offer for offer, answer in answers.items() if f"Cipher is {offer.split()[-1]}" in answer]
        assert accepted == [expected], port


def check_that_the_performance_test_of_this_version_connects(live):
    load = "--num-records 10 --record-size 10 --throughput -1 --producer-props acks=all"
    assert "10 records sent" in live.run("node-1", f"kafka-producer-perf-test --topic orders {load}")


def add_all_mechanisms(live, operator):
    operator.run("site", "--tags", "kafka", "--check", "--diff")
    before = Processes(live)
    operator.run("site", "-vvv", "--diff")
    assert before.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
    assert operator.run("site").total("changed") == 0
    assert operator.list_mechanisms("web", PASSWORD) == list(WITH_PASSWORD)
    assert operator.list_mechanisms("web", NEW) == []
    assert log_in(live, "web", PASSWORD, "PLAIN").produce("orders") == ""


def check_that_only_signed_tokens_for_this_cluster_are_accepted(live, operator):
    check_tokens(live, operator.issuer)
    assert "authorization failed" in operator.issuer.make_client().produce("orders")


def check_that_a_listener_has_its_own_address_and_certificate(live, operator):
    assert "refused" in live.run("node-1", f"bash -c '</dev/tcp/127.0.0.1/{PUBLIC}' 2>&1 || true")
    before, node = Processes(live), read_serials(live, live.nodes, [MAIN])
    operator.renew()
    operator.run("certificates", "-vvv", "--diff")
    assert {int(serial, 16) for serial in read_serials(live, live.nodes, [PUBLIC]).values()} == {operator.public.serial}
    assert (before.restarted(Processes(live)), read_serials(live, live.nodes, [MAIN])) == ({}, node)
    [ends] = probe_metric(live, "node-1", 'kafka_tls_listener_expiry_timestamp_seconds{listener="PUBLIC"')
    assert ends == operator.public.certificate.not_valid_after_utc.timestamp()
    assert set(probe_metric(live, "node-1", "kafka_tls_listener_outdated")) == {0}


def check_that_no_node_is_stopped_while_the_issuer_is_down(live, operator):
    before = Processes(live)
    operator.issuer.stop()
    try:
        assert "without the keys of the token issuer" in words(operator.run("rolling_restart", code=2).output)
    finally:
        operator.issuer.start()
    assert before.restarted(Processes(live)) == {}


def change_passwords_and_upgrade_while_messages_flow(live, operator):
    clients = {"java": operator.issuer.make_client(), "python": log_in(live, "shop", PASSWORD, "SCRAM-SHA-256")}
    with run_applications(log_in(live, "shop", PASSWORD, "PLAIN"), "shop", **clients):
        operator.variables["kafka_users"] |= {
            "web": {"password": NEW, "produce": ["orders"]},
            "old": {"state": "absent"},
        }
        pending = operator.run("users", code=2)
        assert "kraftops.kafka.site" in read_commands(pending.output)[0]
        assert operator.list_mechanisms("web", NEW) == ["SCRAM-SHA-512", "SCRAM-SHA-256"]
        assert operator.list_mechanisms("old", PASSWORD) == ["PLAIN"]
        operator.run("site", "--tags", "kafka")
        assert operator.list_mechanisms("web", NEW) == list(WITH_PASSWORD)
        assert operator.list_mechanisms("web", PASSWORD) == operator.list_mechanisms("old", PASSWORD) == []
        operator.run("users")

        operator.variables["kafka_version"] = "4.3.2"
        operator.run("upgrade", "--tags", "kafka")
        wait_until_whole(live)
    check_tokens(live, operator.issuer)
    assert operator.issuer.make_client().produce("shop-kcat") == ""
    assert operator.run("site", "--tags", "kafka").total("changed") == 0


def check_that_a_new_key_of_the_issuer_needs_no_run(live, operator):
    operator.issuer.keys["second"] = make_key()
    operator.issuer.publish()
    wait_for("the new key", 30, lambda: accepts_token(live.brokers[0].ip, MAIN, operator.issuer.sign("second")))


def check_that_a_rolling_restart_installs_a_new_file_of_keys(live, operator):
    broker, operator.issuer.keys["third"] = live.brokers[0], make_key()
    (operator.folder / "keys.json").write_text(operator.issuer.key_set, encoding="utf-8")
    assert not accepts_token(broker.ip, PUBLIC, operator.issuer.sign("third", aud=None))
    operator.run("rolling_restart", "--limit", broker.name)
    assert accepts_token(broker.ip, PUBLIC, operator.issuer.sign("third", aud=None))


@pytest.fixture
def partner(live, tmp_path):
    """Return a client with a certificate of the cluster's CA."""
    request = ["req", "-newkey", "rsa:2048", "-nodes", "-keyout", "key", "-out", "request", "-subj", "/CN=partner"]
    authority = ["-CA", TLS_FOLDER / "ca.crt", "-CAkey", TLS_FOLDER / "ca.key", "-set_serial", "7"]
    for arguments in (request, ["x509", "-req", "-in", "request", "-out", "certificate", *authority]):
        subprocess.run(["openssl", *arguments], cwd=tmp_path, check=True)
    settings = {"security.protocol": "SSL"}
    for name in ("key", "certificate"):
        write(live, f"/root/partner.{name}", (tmp_path / name).read_bytes())
        settings[f"ssl.{name}.location"] = f"/root/partner.{name}"
    return Client(live, PARTNERS, settings)


def delete_users(operator, partner):
    """Delete two users from the list, move one to tokens, and forget the password of another."""
    users = operator.variables["kafka_users"]
    del users["deleted"], users["CN=partner"]
    users["moved"], users["kept"] = ({key: True, "produce": ["orders"]} for key in ("oauth", "keep_password"))
    said = words(operator.run("users", code=2).output)
    assert "can still log in with a password: deleted. To lock a user out, declare it with state: absent" in said
    assert "a token or another login: CN=partner. To remove" in said
    assert "PLAIN still accepts" in said
    assert operator.list_mechanisms("moved", PASSWORD) == ["PLAIN"]
    assert log_in(operator.live, "deleted", PASSWORD).produce("orders") == partner.produce("orders") == ""


def delete_settings(operator, partner):
    """Follow the advice, and keep only SCRAM. SCRAM-SHA-512 moves to a port that is still closed."""
    variables = operator.variables
    for name in ("deleted", "CN=partner", "moved", operator.issuer.user):
        variables["kafka_users"][name] = {"state": "absent"}
    del variables["kafka_oauth"], variables["kafka_super_users"]
    variables |= {"kafka_sasl_mechanisms": [SCRAM_256], "kafka_listeners": {"legacy": {"port": LEGACY}}}
    variables["kafka_properties"] = {}  # the limits of TLS and of the logins
    pending = operator.run("users", code=2)
    for text in ("User:ops", "OAUTHBEARER, PLAIN, SCRAM-SHA-512", f"PARTNERS://:{PARTNERS}"):
        assert f"still has {text}" in words(pending.output)
    assert "kraftops.kafka.site" in read_commands(pending.output)[0]
    assert "authorization failed" in partner.produce("orders")


def check_that_each_ended_login_fails_while_messages_flow(live, operator, partner):
    ops = log_in(live, "ops", PASSWORD, SCRAM_256)
    with run_applications(log_in(live, "shop", PASSWORD, SCRAM_256), "shop-late"):
        delete_users(operator, partner)
        delete_settings(operator, partner)
        assert ops.produce("orders") == ""
        # This roll also moves the programs, as a cluster must that an earlier release has taken over.
        operator.variables["kafka_program_dir"] = "/opt/kraftops_kafka/kafka"
        said = words(operator.run("site").output)
        wait_until_whole(live)
    class_paths = live.everywhere("tail -n 1 /run/kafka/loaded/jvm.options", live.nodes).values()
    assert set(class_paths) == {"/opt/kraftops_kafka/kafka/kafka-4.3.2/libs/*\n"}
    assert "because it cannot be tried yet" in said
    assert "no listener uses the private key in /etc/kafka/tls/listener-public.pem" in said
    assert "authorization failed" in ops.produce("orders")
    for client in (
        log_in(live, "shop", PASSWORD),
        log_in(live, "shop", PASSWORD, "PLAIN"),
        operator.issuer.make_client(),
    ):
        assert "Unsupported SASL mechanism" in client.produce("shop-kcat")
    for client in (partner, replace(operator.issuer.make_client(), port=PUBLIC)):
        assert "Connection refused" in client.produce("orders")
    for name in ("kept", "moved", "deleted"):
        for client in (log_in(live, name, PASSWORD, SCRAM_256), replace(log_in(live, name, PASSWORD), port=LEGACY)):
            error = client.produce("orders")
            assert error == "" if name == "kept" else "Authentication failed" in error, (name, error)
    said = words(operator.run("users").output)
    assert "are as declared; nothing was changed" in said
    assert "Note the exceptions" not in said


def test_a_running_cluster_gets_all_logins_is_upgraded_and_ends_them(live, operator, partner):
    """The steps need Kafka 3.9, the TLS limits or the logins, which later steps take away for good."""
    check_that_a_listener_accepts_only_its_version_and_suite(live)
    check_that_the_performance_test_of_this_version_connects(live)
    add_all_mechanisms(live, operator)
    check_that_only_signed_tokens_for_this_cluster_are_accepted(live, operator)
    check_that_a_listener_has_its_own_address_and_certificate(live, operator)
    check_that_no_node_is_stopped_while_the_issuer_is_down(live, operator)
    change_passwords_and_upgrade_while_messages_flow(live, operator)
    check_that_a_new_key_of_the_issuer_needs_no_run(live, operator)
    check_that_a_rolling_restart_installs_a_new_file_of_keys(live, operator)
    check_that_each_ended_login_fails_while_messages_flow(live, operator, partner)
