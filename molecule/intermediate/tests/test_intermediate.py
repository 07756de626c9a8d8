"""An intermediate CA is replaced as docs/certificates.md describes it: under the same root, and under another one."""

from __future__ import annotations

from pathlib import Path

from tests.lab.change import words
from tests.lab.live import Live, playbook
from tests.lab.stores import Identity
from tests.lab.traffic import Traffic

FOLDER = Path(__file__).parents[1] / "inventory/.kafka_tls/orders"
DAYS = 4000
READ_ISSUER = (
    "openssl s_client -connect $(hostname):9094 </dev/null 2>/dev/null | openssl x509 -noout -issuer -nameopt RFC2253"
)


def run_site(signer, *other_roots, code=0):
    FOLDER.mkdir(parents=True, exist_ok=True)
    (FOLDER / "ca.crt").write_text("".join(item.chain for item in (signer, *other_roots)), encoding="utf-8")
    (FOLDER / "ca.key").touch(mode=0o600)
    (FOLDER / "ca.key").write_text(signer.format_key(), encoding="utf-8")
    play = playbook("site.yml")
    assert play.code == code, play.output
    return play


def test_the_refusal_leads_to_steps_that_lose_no_message():
    root, new_root = (Identity(f"CN={name}", days=DAYS, is_strict=True) for name in ("root", "new root"))
    first, second, third = (
        Identity(f"CN={name}", issuer, days=DAYS, is_intermediate=True, is_strict=True)
        for name, issuer in (("first", root), ("second", root), ("third", new_root))
    )
    run_site(first)
    refused = playbook("playbooks/replace_authority.yml")
    assert refused.code == 2
    assert "an intermediate one. Follow docs/certificates.md" in words(refused.output)
    assert "will trust only after a restart" in words(run_site(third, root, code=2).output)

    live = Live()
    (FOLDER / "ca.crt").write_text(root.chain + new_root.chain, encoding="utf-8")  # what the client gets
    with Traffic(live, "node-1") as traffic:
        run_site(second, new_root)
        assert set(live.everywhere(READ_ISSUER).values()) == {"issuer=CN=second\n"}
        run_site(third, root)
        assert set(live.everywhere(READ_ISSUER).values()) == {"issuer=CN=third\n"}
        run_site(third)
    traffic.check("two new intermediate CAs")
    assert set(live.everywhere("cat /etc/kafka/tls/trust.pem").values()) == {third.chain}
    assert run_site(third).total("changed") == 0
