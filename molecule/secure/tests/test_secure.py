"""A cluster that is secured from its first start: who gets in, who may do what, and how it changes without losing anything."""

from __future__ import annotations

import json
import re
import shlex
import time
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.lab.certificates import issue_certificate, probe_metric, read_serials
from tests.lab.change import Processes, docker, name_container, wait_until_whole, words
from tests.lab.clients import CLIENTS, CONTROLLERS, NODES, Client, Stream, log_in, write
from tests.lab.live import Live, Play, figure, playbook, wait_for

OTHER_PASSWORD, NEXT_PASSWORD = "9x8c7v6b5n4m3k2j", "q1w2e3r4t5z6u7i8"
STRANGER, PARTNER = "/root/stranger.pem", "/root/partner.pem"
PARTNERS = 9097
CERTIFICATES = "playbooks/certificates.yml"
EXPIRY = 'kafka_tls_certificate_expiry_timestamp_seconds{path="/etc/kafka/tls/node.pem"'
OUTDATED = "kafka_tls_listener_outdated"
MONITOR = "/etc/kafka_exporter/payments.pem"


def failed_logins(live: Live, kind: str = "authentication") -> float:
    """Count all refused connections since the start of the nodes."""
    text = "".join(live.everywhere("curl -s http://127.0.0.1:9404/metrics", live.nodes).values())
    name = f"kafka_server_socketservermetrics_failed_{kind}_total"
    return sum(float(value) for value in re.findall(rf"^{name}\{{[^}}]+\}} (\S+)$", text, re.MULTILINE))


def served_serials(live: Live) -> dict[tuple[str, int], str]:
    """Return the serial number of the certificate on each TLS port."""
    return read_serials(live, live.nodes, (CLIENTS, NODES, CONTROLLERS, PARTNERS))


def test_a_second_run_changes_nothing(live: Live) -> None:
    before = live.processes()
    run = playbook("site.yml")
    assert (run.code, run.total("changed")) == (0, 0), run.output
    assert live.processes() == before


def test_strangers_stay_out_and_are_counted(live: Live, shop: Client) -> None:
    make = f"openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /O=payments/CN=kafka-node -keyout {STRANGER}"
    live.run(live.monitors[0], f"sh -c '{make} >> {STRANGER} 2>/dev/null'")
    own_key = {"ssl.certificate.location": STRANGER, "ssl.key.location": STRANGER}
    before = failed_logins(live)
    strangers = {
        "no TLS": Client(live),
        "no login": Client(live, settings={"security.protocol": "SSL"}),
        "no certificate": Client(live, NODES, {"security.protocol": "SSL"}),
        "a node's name from another authority": Client(live, NODES, {"security.protocol": "SSL", **own_key}),
        "a wrong password": log_in(live, "shop", "not-the-password"),
        "an unknown user": log_in(live, "nobody", OTHER_PASSWORD),
    }
    assert {who for who, client in strangers.items() if not client.produce("orders")} == set()
    assert failed_logins(live) >= before + len(strangers) - 1  # plaintext may end before a handshake begins
    assert shop.produce("orders") == ""


def test_a_controller_accepts_only_nodes_and_administrators(live: Live) -> None:
    """The exporter has a certificate of the same authority, and may not even ask who leads."""
    tool = "kafka-metadata-quorum --bootstrap-controller node-1:9095"
    assert "LeaderId" in live.run("node-1", f"{tool} describe --status")
    identity = shlex.quote(live.run(live.monitors[0], f"cat {MONITOR}"))
    live.run("node-2", f"sh -c {shlex.quote(f'umask 077; printf %s {identity} > /root/monitor.pem')}")
    config = "/root/monitor.properties"
    live.run(
        "node-2", f"sh -c 'sed s,/etc/kafka/tls/admin.pem,/root/monitor.pem, /etc/kafka/client.properties > {config}'"
    )
    refused = live.hosts["node-2"].run(f"{tool} --command-config {config} describe --status")
    live.run("node-2", f"rm /root/monitor.pem {config}")
    assert refused.rc != 0
    assert "ClusterAuthorizationException" in refused.stdout + refused.stderr


def test_a_user_may_do_what_is_declared_and_nothing_else(live: Live, shop: Client) -> None:
    assert shop.produce("orders", "first") == ""
    assert len(shop.consume("orders", "shop-a", 1)) == 1
    assert "authorization failed" in shop.produce("payments")
    exporter = {"ssl.certificate.location": MONITOR, "ssl.key.location": MONITOR, "security.protocol": "SSL"}
    assert "authorization failed" in Client(live, NODES, exporter).produce("orders")


def test_a_client_may_log_in_with_a_certificate(live: Live, authority: Path, tmp_path: Path) -> None:
    """On the listener for it; the certificate is issued as docs/security.md says."""
    expired = issue_certificate(authority, tmp_path, "/CN=partner", days=0)
    write(live, PARTNER, issue_certificate(authority, tmp_path, "/CN=partner"))
    own = {"ssl.certificate.location": PARTNER, "ssl.key.location": PARTNER}
    partner = Client(live, PARTNERS, {"security.protocol": "SSL", **own})
    assert partner.produce("orders") == ""
    assert "authorization failed" in partner.produce("payments")
    assert Client(live, PARTNERS, {"security.protocol": "SSL"}).produce("orders")
    write(live, PARTNER, expired)
    before = failed_logins(live)
    assert partner.produce("orders")
    assert failed_logins(live) > before


def test_lag_is_measured_with_a_certificate(live: Live, shop: Client) -> None:
    assert shop.produce("orders") == ""
    assert len(shop.consume("orders", "shop-lag", 1)) == 1
    command = "sh -c 'curl -s http://127.0.0.1:9308/metrics | grep -c shop-lag; true'"
    wait_for("the lag of the group", 60, lambda: int(live.run(live.monitors[0], command)) > 0)


@pytest.fixture
def declared_password(shop: Client) -> Iterator[None]:
    """Restore the password of `shop` after a test that has failed half-way, because other tests log in with it."""
    yield
    if shop.produce("orders"):
        done = playbook("playbooks/users.yml")
        assert done.code == 0, done.output


@pytest.mark.usefixtures("declared_password")
def test_users_change_and_no_password_is_shown(live: Live, users: Path, password: str) -> None:
    """Another password, a new user with a quota that binds, then neither of them; the output has every detail that Ansible gives."""
    shop = {"password": NEXT_PASSWORD, "produce": ["orders"]}
    bulk = {"password": OTHER_PASSWORD, "produce": ["orders"], "quota": {"producer_byte_rate": 50_000}}
    outputs = []

    def run(declared: dict[str, Any], *more: str) -> str:
        users.write_text(json.dumps({"kafka_users": declared}), encoding="utf-8")
        done = playbook("playbooks/users.yml", "-e", f"@{users}", "-vvv", "--diff", *more)
        assert done.code == 0, done.output
        outputs.append(done.output)
        return words(done.output)

    assert "create user bulk" in run({"shop": shop, "bulk": bulk}, "--check")
    assert log_in(live, "bulk", OTHER_PASSWORD).produce("orders")
    assert "change the password of shop" in run({"shop": shop, "bulk": bulk})
    assert log_in(live, "shop", password).produce("orders")
    assert log_in(live, "shop", NEXT_PASSWORD).produce("orders") == ""
    limited, free = time_burst(log_in(live, "bulk", OTHER_PASSWORD)), time_burst(log_in(live, "shop", NEXT_PASSWORD))
    figure(f"1 MB with a quota of 50 kB/s: {limited:.1f} s; without: {free:.1f} s")
    assert limited > 5  # Kafka lets the bytes of ten seconds pass at once; a busy machine only adds to the rest
    assert "users, ACLs and quotas are as declared; nothing was changed" in run({"shop": shop, "bulk": bulk})
    assert "lock out user bulk" in run({"bulk": {"state": "absent"}})
    assert log_in(live, "bulk", OTHER_PASSWORD).produce("orders")
    assert "change the password of shop" in words(playbook("playbooks/users.yml").output)
    assert log_in(live, "shop", password).produce("orders") == ""
    secrets = (password, OTHER_PASSWORD, NEXT_PASSWORD)
    assert [secret for secret in secrets for output in outputs if secret in output] == []
    assert find_secrets(live, secrets) == {}


@pytest.fixture
def short_logins(live: Live) -> Iterator[None]:
    """Let logins to node-1 last five seconds instead of an hour."""

    def restart(old: int, new: int) -> None:
        live.run(
            "node-1", f"sed -i '/max.reauth.ms/s/{old}$/{new}/' /etc/kafka/server.properties; systemctl restart kafka"
        )
        wait_until_whole(live)

    restart(3_600_000, 5000)
    yield
    restart(5000, 3_600_000)


@pytest.mark.usefixtures("short_logins")
def test_a_changed_password_ends_open_connections(live: Live, users: Path) -> None:
    def declare(**user: Any) -> None:
        users.write_text(json.dumps({"kafka_users": {"reader": user}}), encoding="utf-8")
        done = playbook("playbooks/users.yml", "-e", f"@{users}")
        assert done.code == 0, done.output

    monitor, consume = live.monitors[0], {"topics": ["on-one"], "groups": ["reader"]}
    live.run("node-1", "kafka-topics --create --if-not-exists --topic on-one --replica-assignment 1:2:3")
    declare(password=OTHER_PASSWORD, consume=consume)
    reader = f"{log_in(live, 'reader', OTHER_PASSWORD).command} -C -t on-one"
    live.run(monitor, f"systemd-run --collect --unit=reader -p StandardError=truncate:/run/reader {reader}")
    try:
        wait_for("a connected client", 30, lambda: "Reached end" in live.run(monitor, "cat /run/reader || true"))
        assert failed_logins(live, "reauthentication") == 0
        declare(password=NEXT_PASSWORD, consume=consume)
        wait_for("the end of its connection", 30, lambda: failed_logins(live, "reauthentication") > 0)
    finally:
        live.run(monitor, "systemctl stop reader || true")
        live.run("node-1", "kafka-topics --delete --topic on-one")
        declare(state="absent")


def time_burst(client: Client) -> float:
    """Return the seconds that it takes to send 1 MB to one broker, in ten requests."""
    options = "-X message.timeout.ms=120000 -X batch.num.messages=1 -X max.in.flight=1 -P -t orders -p 0"
    began = time.monotonic()
    client.live.run(client.live.monitors[0], f"seq -f %0100000.0f 10 | {client.command} {options}")
    return time.monotonic() - began


def test_many_users_and_all_kinds_of_quotas(live: Live, users: Path, shop: Client) -> None:
    """200 users with 1,000 ACLs. Kafka's own tool sees the quotas, and the second run changes nothing."""
    names = [f"app-{number}" for number in range(200)]
    entities = [{"user": "*"}, {"user": "app-1", "client_id": "export"}, {"ip": "192.0.2.7"}]
    limits = [{"producer_byte_rate": 104857601}, {"consumer_byte_rate": 1048577}, {"connection_creation_rate": 21}]

    def run(declared: dict[str, Any], quotas: list[dict[str, Any]]) -> Play:
        users.write_text(json.dumps({"kafka_users": declared, "kafka_quotas": quotas}), encoding="utf-8")
        done = playbook("playbooks/users.yml", "-e", f"@{users}")
        assert done.code == 0, done.output
        return done

    many = {
        name: {"password": OTHER_PASSWORD + name, "produce": [f"{name}.{end}" for end in "abcde"]} for name in names
    }
    quotas = [{**entity, "quota": limit} for entity, limit in zip(entities, limits)]
    first, describe = run(many, quotas), "kafka-configs --describe --entity-type ips"
    assert "connection_creation_rate=21" in live.run("node-1", describe)
    assert "producer_byte_rate=1.04857601E8" in live.run("node-1", "kafka-configs --describe --user-defaults")
    again = run(many, quotas)
    assert again.total("changed") == 0, again.output
    gone = {name: {"state": "absent"} for name in names}, [{**entity, "state": "absent"} for entity in entities]
    assert [run(*gone).total("changed") for _time in range(2)] == [1, 0]
    # Had their passwords been deleted, a node of so young a cluster would come back without any user.
    live.run("node-1", "systemctl restart kafka.service")
    wait_until_whole(live)
    live.run(live.monitors[0], f"{shop.command.replace(shop.servers, f'node-1:{CLIENTS}')} -L -m 60")
    assert "connection_creation_rate" not in live.run("node-1", describe)
    figure(f"200 users with 1,000 ACLs, whole runs: created in {first.wall:.0f} s, unchanged in {again.wall:.1f} s")


def find_secrets(live: Live, secrets: Iterable[str]) -> dict[str, str]:
    """Return where hosts have a password in a log, a file of Kafka's, or the arguments of a process."""
    patterns = "\n".join(secrets)
    write(live, "/root/patterns", patterns)
    text = live.run(live.monitors[0], "base64 -w0 /root/patterns")
    places = "/etc/kafka /var/log /run/kafka /var/lib/kraftops /proc/[0-9]*/cmdline"
    script = (
        f"umask 077; echo {text} | base64 -d > /run/patterns; journalctl -o cat --no-pager | grep -cFf /run/patterns;"
        f" grep -rlFf /run/patterns {places} 2>/dev/null; rm /run/patterns"
    )
    found = live.everywhere(f"sh -c {shlex.quote(script)}", live.nodes)
    return {name: output for name, output in found.items() if output.strip() != "0"}


def test_certificates_are_renewed_while_messages_flow(live: Live, shop: Client) -> None:
    """A new name needs a new certificate. All listeners serve it without a restart; the restart for the raft client follows."""
    renew = ("-e", json.dumps({"kafka_tls_names": [f"kafka-{time.time():.0f}.example.com"]}))
    before, processes, expiry = served_serials(live), Processes(live), probe_metric(live, "node-1", EXPIRY)
    with Stream(shop, "orders") as stream:
        look = playbook(CERTIFICATES, *renew, "--check")
        assert (look.code, served_serials(live)) == (0, before), look.output
        run = playbook(CERTIFICATES, *renew)
        assert run.code == 0, run.output
        after = served_serials(live)
        assert [place for place in before if before[place] == after[place]] == []
        assert [
            serial for serial in after.values() if f"serial {serial}, as in the file" not in words(run.output)
        ] == []
        assert words(run.output).count("restart pending (certificate)") == len(live.nodes)
        assert processes.restarted(Processes(live)) == {}
        assert probe_metric(live, "node-1", EXPIRY) == expiry
        assert probe_metric(live, "node-1", OUTDATED) == [0] * 4
        a_dropped_name_waits_for_the_restart(live, after)
        roll = playbook("site.yml")
    assert roll.code == 0, roll.output
    assert "restart pending (certificate)" in words(roll.output)
    assert processes.restarted(Processes(live)) == dict.fromkeys(live.nodes, 1)
    assert probe_metric(live, "node-1", EXPIRY) > expiry
    assert probe_metric(live, "node-1", OUTDATED) == [0] * 4
    assert "nothing to do" in playbook("playbooks/plan.yml").output
    figure(f"certificates of {len(live.nodes)} nodes renewed live in {run.wall:.0f} s, the roll took {roll.wall:.0f} s")
    figure(f"renewal: {stream.count()} messages sent, 0 lost")


def a_dropped_name_waits_for_the_restart(live: Live, served: dict[tuple[str, int], str]) -> None:
    """Kafka would report success, keep the previous certificate, and count an error of its metadata."""
    run = playbook(CERTIFICATES, "--limit", "node-1", "-e", json.dumps({"kafka_tls_names": ["other.example.com"]}))
    assert run.code == 0, run.output
    assert "node-1: cannot reload the new certificate: it no longer covers kafka-" in words(run.output)
    assert served_serials(live) == served
    failures = failed_logins(live)
    assert probe_metric(live, "node-1", OUTDATED) == [1] * 4
    assert failed_logins(live) == failures


def test_hosts_are_rebooted_while_messages_flow(live: Live, shop: Client) -> None:
    """One at a time, and nothing is lost. A container that reboots ends, and Docker has to start it again."""
    docker("update", "--restart=always", *(name_container(name) for name in live.nodes))
    boot = "cat /proc/sys/kernel/random/boot_id"
    before = live.everywhere(boot, live.nodes)
    with Stream(shop, "orders") as stream:
        run = playbook("playbooks/reboot.yml")
    assert run.code == 0, run.output
    sent = stream.count()
    after = live.everywhere(boot, live.nodes)
    assert [name for name in live.nodes if before[name] == after[name]] == []
    assert "nothing to do" in playbook("playbooks/plan.yml").output
    figure(f"{len(live.nodes)} hosts rebooted in {run.wall:.0f} s; {sent} messages sent, 0 lost")


def test_a_control_node_without_the_authority_is_refused(live: Live, tmp_path: Path) -> None:
    before = served_serials(live)
    run = playbook("site.yml", "-e", f"kafka_tls_dir={tmp_path}/none")
    assert run.code != 0
    assert "does not have the certificate authority that signed this node's certificate" in words(run.output)
    assert not (tmp_path / "none").exists()
    assert served_serials(live) == before


@pytest.mark.parametrize(("user", "code"), [("nobody", 1), ("root", 0)])
def test_only_administrators_use_the_tools(live: Live, user: str, code: int) -> None:
    done = live.hosts["node-3"].run(f"runuser -u {user} -- kafka-topics --list")
    assert done.rc == code
    assert ("only administrators of this cluster may use this" in done.stderr) == bool(code)
