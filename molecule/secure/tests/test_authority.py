"""The certificate authority of a running cluster is replaced, and no message is lost."""

from __future__ import annotations

import shlex
import shutil
import subprocess
import uuid
from pathlib import Path

from tests.lab.change import STARTED, Background, wait_until_whole, words
from tests.lab.clients import AUTHORITY, CONTROLLERS, NODES, Client, Stream, write
from tests.lab.live import Live, figure, playbook
from tools.hosts.access import borrow_certificate

BOOK = "playbooks/replace_authority.yml"


def kill_after_one_restart() -> str:
    """Begin the next step, and return what the run has said until it was killed."""
    run = Background(book=BOOK, tags="all")
    run.until(STARTED)
    run.kill()
    return run.output


def find_issuers(live: Live) -> set[str]:
    """Return who signed the certificates that nodes show to each other."""
    script = "openssl s_client -connect {}:{} </dev/null 2>/dev/null | openssl x509 -noout -issuer"
    places = [(name, port) for name in live.nodes for port in (NODES, CONTROLLERS)]
    return {
        live.run(live.monitors[0], f"sh -c {shlex.quote(script.format(*place))}").strip().partition("kafka-ca ")[2]
        for place in places
    }


def trust_anew(live: Live, certificate: Path) -> None:
    """Give the clients the new ca.crt, and drop the administrator's certificate that the tests have kept."""
    write(live, AUTHORITY, certificate.read_text(encoding="utf-8"))
    borrow_certificate(lambda path: live.run("node-1", f"cat {path}"))


def test_the_authority_is_replaced_while_messages_flow(live: Live, authority: Path, shop: Client) -> None:
    """In three runs; clients get the new ca.crt after the first. The second is killed when one node has the new certificate."""
    certificate = authority / "ca.crt"
    before, sent, seconds = find_issuers(live), 0, 0.0
    assert len(before) == 1
    for number in (1, 2, 3):
        with Stream(shop, "orders") as stream:
            said = kill_after_one_restart() if number == 2 else ""
            run = playbook(BOOK)
        assert run.code == 0, run.output
        assert f"{live.cluster}: step {number} of 3: " in words(said + run.output)
        trust_anew(live, certificate)
        sent, seconds = sent + stream.count(), seconds + run.wall
        assert (find_issuers(live) == before) == (number == 1)
    assert certificate.read_text(encoding="utf-8").count("BEGIN") == 1
    assert live.run("node-1", "grep -c BEGIN /etc/kafka/tls/trust.pem").strip() == "1"
    assert "nothing to do" in playbook("playbooks/plan.yml").output
    figure(f"authority replaced on {len(live.nodes)} nodes in {seconds:.0f} s; {sent} messages sent, 0 lost")


def test_the_way_out_of_an_expired_authority(live: Live, authority: Path, shop: Client, tmp_path: Path) -> None:
    """The steps of docs/certificates.md. Messages, users and ACLs stay."""
    monitor, certificate, mark = live.monitors[0], authority / "ca.crt", uuid.uuid4().hex
    live.run(monitor, f"echo {mark} | {shop.command} -P -t orders")
    before = find_issuers(live)
    expire = f"openssl x509 -in {certificate} -signkey {authority}/ca.key -days 0"
    certificate.write_bytes(subprocess.run(expire.split(), check=True, capture_output=True).stdout)
    refused = playbook("site.yml")
    # Killed, because the last combined node would wait five minutes for a quorum.
    live.everywhere("systemctl kill --signal=KILL kafka.service; systemctl stop kafka.service", live.nodes)
    live.everywhere("rm -r /etc/kafka/tls", live.nodes)
    live.run(monitor, f"rm /etc/kafka_exporter/{live.cluster}*.pem")
    shutil.move(authority, tmp_path)
    run = playbook("site.yml")
    assert run.code == 0, run.output
    trust_anew(live, certificate)
    assert (bool(refused.code), "expired" in refused.output) == (True, True), refused.output
    wait_until_whole(live)
    assert find_issuers(live).isdisjoint(before)
    assert mark in live.run(monitor, f"{shop.command} -C -t orders -o -5 -e -q")
