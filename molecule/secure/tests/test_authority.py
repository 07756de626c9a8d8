"""The certificate authority of a running cluster is replaced, and no message is lost."""

from __future__ import annotations

import shlex
from pathlib import Path

from tests.lab.change import STARTED, Background, words
from tests.lab.clients import AUTHORITY, CONTROLLERS, NODES, Client, Stream, write
from tests.lab.live import Live, figure, playbook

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
        write(live, AUTHORITY, certificate.read_text(encoding="utf-8"))
        sent, seconds = sent + stream.count(), seconds + run.wall
        assert (find_issuers(live) == before) == (number == 1)
    assert certificate.read_text(encoding="utf-8").count("BEGIN") == 1
    assert live.run("node-1", "grep -c BEGIN /etc/kafka/tls/trust.pem").strip() == "1"
    assert "nothing to do" in playbook("playbooks/plan.yml").output
    figure(f"authority replaced on {len(live.nodes)} nodes in {seconds:.0f} s; {sent} messages sent, 0 lost")
