"""What real firewalls have printed (tests/fixtures/firewalls), what they let in, and where our rules go."""

from __future__ import annotations

from dataclasses import asdict, replace
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._firewall import firewalld, ufw
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.host import parse_routes, resolve_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.rules import (
    Entry,
    Firewall,
    Zone,
    is_open,
    list_own,
    parse_network,
    place_rule,
    read_firewall,
    with_own,
)

FIXTURES = Path(__file__).resolve().parents[4] / "fixtures/firewalls"
SERVICES = {"ssh": [(22, 22, "tcp")], "cockpit": [(9090, 9090, "tcp")], "http": [(80, 80, "tcp")]}
ZONES = firewalld.parse_zones((FIXTURES / "firewalld-1.3.3.txt").read_text(), lambda name: SERVICES.get(name, []))
FIREWALLD = Firewall("firewalld", list(ZONES), "public")
RULES = (FIXTURES / "ufw-0.36.txt").read_text()
UFW = ufw.parse_firewall(RULES, 'IPV6=yes\nDEFAULT_INPUT_POLICY="DROP"\n')
ROUTES = [["0.0.0.0/0", "eth2"], ["10.0.0.0/8", "eth0"], ["10.1.0.0/16", "eth1"], ["::/0", "eth0"]]

VERDICTS = [
    (FIREWALLD, "10.0.0.1", 9092, True),  # ours
    (FIREWALLD, "10.0.0.2", 9092, False),
    (FIREWALLD, "10.0.0.0/24", 9092, False),
    (FIREWALLD, "10.0.0.2", 9150, True),  # a range
    (FIREWALLD, "10.0.0.2", 9090, True),  # a service
    (FIREWALLD, "10.0.0.7", 9150, False),  # a refusal comes first
    (FIREWALLD, "10.0.0.7", 9100, True),  # but not before a lower priority
    (FIREWALLD, "10.0.0.2", 80, True),  # a refusal of all others
    (FIREWALLD, "10.9.0.1", 9150, False),  # the zone of its source
    (FIREWALLD, "10.1.0.1", 9092, True),  # the zone of its interface
    (FIREWALLD, "192.0.2.1", 9150, False),
    (FIREWALLD, "fd00::1", 9092, True),
    (FIREWALLD, "2001:db8::1", 9092, False),
    (UFW, "10.0.0.1", 9092, True),
    (UFW, "10.0.0.2", 9092, False),
    (UFW, "fd00::1", 9092, True),
    (UFW, "10.0.0.2", 22, True),  # an application
    (UFW, "10.0.0.2", 92, True),
    (UFW, "192.0.2.1", 92, False),  # another interface
    (UFW, "10.2.0.1", 92, False),  # an earlier refusal
    (UFW, "192.0.2.1", 23, True),
    (UFW, "1.2.3.4", 53, False),  # only routed and outgoing
    (ufw.parse_firewall("", 'DEFAULT_INPUT_POLICY="ACCEPT"'), "10.0.0.2", 9092, True),
]


@pytest.mark.parametrize(("firewall", "source", "port", "expected"), VERDICTS)
def test_what_is_let_in(firewall: Firewall, source: str, port: int, expected: bool) -> None:
    assert is_open(read_firewall(asdict(firewall)), ROUTES, port, "tcp", parse_network(source)) is expected


def test_only_our_rules_are_ours() -> None:
    own = Entry("public", 9092, "tcp", "10.0.0.1/32")
    assert list_own(FIREWALLD) == {own}
    assert f"\t{firewalld.format_rule(own)}\n" in (FIXTURES / "firewalld-1.3.3.txt").read_text()
    assert {entry.source for entry in list_own(UFW)} == {"10.0.0.1/32", "fd00::/8"}
    similar = firewalld.format_rule(own).replace(" accept", " log accept")
    assert [rule.own for rule in firewalld.parse_rich(similar, lambda _name: [])] == [False]


PLACES = [
    ("10.0.0.2", ["public"]),
    ("10.9.0.1", ["internal"]),
    ("192.0.2.1", ["external"]),
    ("10.0.0.0/8", ["internal", "public", "trusted"]),  # not drop, which has one of its addresses
    ("10.6.6.6", []),
]


@pytest.mark.parametrize(("source", "zones"), PLACES)
def test_a_rule_goes_to_the_zones_that_judge_its_source(source: str, zones: list[str]) -> None:
    placed = place_rule(FIREWALLD, ROUTES, 9095, "tcp", parse_network(source))
    assert sorted(entry.zone for entry in placed) == zones
    assert is_open(with_own(FIREWALLD, placed), ROUTES, 9095, "tcp", parse_network(source)) is bool(zones)


def test_a_default_zone_that_drops_gets_rules_and_a_blocklist_of_sets_does_not() -> None:
    zones = [
        Zone("drop", "drop", []),
        Zone("bad", "drop", [], has_sets=True),
        Zone("work", "default", [], has_sets=True),
    ]
    placed = place_rule(Firewall("firewalld", zones, "drop"), [], 9095, "tcp", "10.0.0.2/32")
    assert [entry.zone for entry in placed] == ["drop", "work"]


@pytest.mark.parametrize(("firewall", "source"), [(FIREWALLD, "10.0.0.7/32"), (UFW, "10.2.0.1/32")])
def test_our_rules_undo_no_refusal(firewall: Firewall, source: str) -> None:
    placed = place_rule(firewall, ROUTES, 9095, "tcp", source)
    assert (len(placed), is_open(with_own(firewall, placed), ROUTES, 9095, "tcp", source)) == (1, False)


@pytest.mark.parametrize("action", ["allow", "deny"])
def test_ufw_gets_no_rule_that_would_replace_anothers(action: str) -> None:
    firewall = ufw.parse_firewall(f"### tuple ### {action} tcp 9095 0.0.0.0/0 any 10.0.0.2 in\n", "")
    assert [len(place_rule(firewall, ROUTES, port, "tcp", "10.0.0.2/32")) for port in (9095, 9096)] == [0, 1]


def test_ufw_without_ipv6_gets_no_such_rule() -> None:
    assert [len(place_rule(replace(UFW, ipv6=ipv6), ROUTES, 1, "tcp", "fd00::1/128")) for ipv6 in (False, True)] == [
        0,
        1,
    ]


def test_a_service_has_the_ports_of_those_that_it_includes(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(firewalld, "SERVICES", (str(tmp_path),))
    (tmp_path / "a.xml").write_text('<service><port protocol="tcp" port="1-5"/><include service="b"/></service>')
    (tmp_path / "b.xml").write_text('<service><port port="9" protocol="udp"/><include service="a"/></service>')
    assert firewalld.read_service("a") == [(1, 5, "tcp"), (9, 9, "udp")]


def test_routes() -> None:
    four = (
        "Iface\neth0\t00000000\t010011AC\t0003\t0\t0\t0\t00000000\neth1\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\n"
    )
    six = "".join(f"fd{'0' * 30} 40 {'0' * 32} 00 {'0' * 32} 100 1 0 1 {name}\n" for name in ("eth0", "lo"))
    assert parse_routes(four, six) == [["0.0.0.0/0", "eth0"], ["172.17.0.0/16", "eth1"], ["fd00::/64", "eth0"]]


def test_a_loopback_address_is_no_source() -> None:
    expected = {"localhost": [], "10.0.0.1": ["10.0.0.1/32"], "FD00::/8": ["fd00::/8"]}
    assert resolve_sources(expected) == expected


@pytest.mark.parametrize(("priority", "expected"), [(-1, False), (19092, False), (19093, True), (32767, True)])
def test_a_refusal_comes_before_our_rules_only_up_to_their_priority(priority: int, expected: bool) -> None:
    def read(*rules: str) -> Firewall:
        text = "public (active)\n  target: default\n  rich rules:\n" + "".join(f"\t{rule}\n" for rule in rules)
        return Firewall("firewalld", list(firewalld.parse_zones(text, lambda _name: [])), "public")

    refusal, source = f'rule priority="{priority}" family="ipv4" source address="0.0.0.0/0" drop', "10.0.0.2/32"
    before = read_firewall(asdict(read(refusal)))
    placed = place_rule(before, ROUTES, 9095, "tcp", source)
    predicted, after = with_own(before, placed), read(refusal, *map(firewalld.format_rule, placed))
    assert [is_open(firewall, ROUTES, 9095, "tcp", source) for firewall in (predicted, after)] == [expected] * 2
