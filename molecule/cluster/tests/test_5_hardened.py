"""The hosts are as unfriendly as a company's (tools/hosts/hardened_host.sh), and nothing but a run restarts Kafka."""

from __future__ import annotations

import yaml

from tests.lab.live import ROOT, Live

DECOY = "decoy.service"


def test_the_hosts_are_hardened(live: Live) -> None:
    """Otherwise the other tests would show less than they say."""
    assert {live.hosts[name].check_output("umask") for name in live.names} == {"0077"}
    for text in live.everywhere("for path in /tmp /var/tmp; do findmnt -no OPTIONS $path; done").values():
        assert ["noexec" in line for line in text.splitlines()] == [True, True]
    assert all("openjdk-" in text for text in live.everywhere("apt-mark showhold").values())
    assert "".join(live.everywhere("ls /run | grep ^dpkg- || true").values()).split() == ["dpkg-was-busy"]


def test_no_mode_comes_from_the_umask(live: Live) -> None:
    closed = "find /etc/kafka /etc/needrestart /opt /var/lib/node_exporter -type d ! -name __pycache__ ! -perm -o=rx"
    assert set(live.everywhere(closed, live.nodes).values()) == {""}


def test_a_library_update_restarts_other_services_but_not_kafka(live: Live) -> None:
    """Both have loaded zlib. The decoy shows that needrestart was at work."""
    host, pid = next(iter(live.nodes)), "systemctl show -P MainPID {}"
    live.run(host, f"systemd-run --quiet --unit={DECOY} /usr/bin/python3 -c 'import zlib, time; time.sleep(3600)'")
    try:
        live.run(host, "apt-get update")
        before = [live.run(host, pid.format(unit)) for unit in ("kafka.service", DECOY)]
        live.run(host, f"grep -q libz.so /proc/{before[0].strip()}/maps")
        live.run(host, "DEBIAN_FRONTEND=noninteractive apt-get install --yes --reinstall zlib1g")
        after = [live.run(host, pid.format(unit)) for unit in ("kafka.service", DECOY)]
    finally:
        live.run(host, f"systemctl stop {DECOY}")
    assert after[0] == before[0]
    assert after[1] != before[1]


def test_mtail_compiles_a_program_beside_the_one_that_runs(live: Live) -> None:
    host = live.hosts[next(iter(live.nodes))]
    check = yaml.safe_load((ROOT / "roles/mtail/vars/main.yml").read_text())["__mtail_check"]
    check = check.replace("{{ __mtail_system.programs.mtail }}", host.check_output("command -v mtail"))
    check = check.replace("%s", "/run/program")
    writes = ("cat /etc/kafka_mtail/kafka_log.mtail", "echo counter a limit")
    assert [host.run(f"{write} > /run/program; {check}").rc for write in writes] == [0, 1]
