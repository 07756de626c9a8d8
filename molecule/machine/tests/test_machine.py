"""What only a machine with its own kernel, clock and disks can show. The client runs on the monitoring host."""

from __future__ import annotations

import os
import re
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.lab.change import words
from tests.lab.live import Live, figure, playbook, wait_for
from tests.lab.machine import Machine
from tests.lab.metrics import Prometheus
from tools.hosts.access import read_defaults

NODE, CLIENT, MOUNT = "node-1", "monitor-1", "/var/lib/kafka"
BOOT_ID = "cat /proc/sys/kernel/random/boot_id"
# kcat's own limits are too short for an emulated broker.
OPTIONS = "-t orders -m 120 -X socket.connection.setup.timeout.ms=120000"
ACKS = "/run/acks"


@pytest.fixture(scope="module", autouse=True)
def first_log() -> str:
    """What Ansible has logged of the first run, before the runs of the tests add to it."""
    return Path(os.environ["ANSIBLE_LOG_PATH"]).expanduser().read_text(encoding="utf-8")


@pytest.fixture
def machine(live: Live) -> Machine:
    """The machine with its data disk, a right clock and a Kafka that serves, whatever another test has left behind."""
    machine = Machine(live, NODE)
    machine.switch_on()
    wait_for_write(live)
    return machine


def wait_for_write(live: Live) -> None:
    write = f"echo probe | {live.kcat} -P {OPTIONS} -X message.timeout.ms=60000"
    wait_for("a write", 360, lambda: live.hosts[CLIENT].run(write).rc == 0)


def write_messages(live: Live) -> str:
    """Write the numbers from 1 to 1,000; return the mark that they begin with."""
    mark = uuid.uuid4().hex
    live.run(CLIENT, f"seq -f '{mark} %g' 1000 | {live.kcat} -P {OPTIONS} -X enable.idempotence=true")
    return mark


def read_numbers(live: Live, mark: str) -> list[int]:
    lines = live.run(CLIENT, f"timeout 900 {live.kcat} -C {OPTIONS} -o beginning -e").splitlines()
    return [int(line.split()[1]) for line in lines if line.startswith(mark)]


def count_acks(live: Live) -> int:
    return live.run(CLIENT, f"cat {ACKS}").count("Message delivered")


def check_serving(live: Live, machine: Machine) -> None:
    """Check that writes work, our services and timers run, the kernel has our settings, and the reserve has its blocks."""
    wait_for_write(live)
    assert "state" in machine.run("ls /run/kafka/loaded").split(), "the record of the start was not finished"
    timers = machine.run("ls /etc/systemd/system/timers.target.wants | grep ^kafka").split()
    for unit in [*live.units(NODE), *timers]:
        assert machine.run(f"systemctl show --value --property=ActiveState {unit}") == "active", unit
    settings = read_defaults()["host_sysctl"]
    assert {key: int(machine.run(f"sysctl -n {key}")) for key in settings} == settings
    disk = int(machine.run(f"findmnt --noheadings --bytes --output=SIZE {MOUNT}"))
    size, blocks = map(int, machine.run(f"stat --format='%s %b' {MOUNT}/data/kraftops-reserve").split())
    assert size == pytest.approx(disk / 100, rel=0.02)
    assert blocks * 512 >= size


def check_comeback(live: Live, machine: Machine, event: str) -> None:
    """Switch the machine on, and check that it serves without any help."""
    machine.switch_on()
    wait_for_write(live)
    figure(
        f"{event}: the first write comes {(time.monotonic() - machine.switched_on) / 60:.1f} minutes after the power"
    )
    check_serving(live, machine)


def find_damaged(found: dict[str, str], *versions: dict[str, str]) -> list[str]:
    """Return the files of the first version that are missing, or have the content of none of the versions."""
    return [path for path in versions[0] if found.get(path) not in [files[path] for files in versions if path in files]]


def test_the_first_run_sets_up_the_defaults_without_a_false_warning(
    live: Live, machine: Machine, first_log: str
) -> None:
    assert machine.run("systemd-detect-virt") == "qemu"
    assert machine.run(f"findmnt --noheadings --output=FSTYPE {MOUNT}") == "xfs"
    options = machine.run("cat /etc/kafka/jvm.options")
    assert f"-Xmx{read_defaults()['kafka_heap']}" in options
    assert "TieredStopAtLevel" not in options
    check_serving(live, machine)
    assert "Format new directories" in first_log
    assert re.findall(r".*(?:spinning|noatime|(?i:install).*chrony).*", first_log) == []


@pytest.mark.usefixtures("machine")
def test_a_second_run_changes_nothing() -> None:
    play = playbook("site.yml")
    assert (play.code, play.total("changed")) == (0, 0), play.output
    figure(f"a run without changes takes {play.wall / 60:.1f} minutes")


def test_the_playbook_reboot_boots_the_kernel_and_keeps_the_messages(live: Live, machine: Machine) -> None:
    mark, boot = write_messages(live), machine.run(BOOT_ID)
    assert playbook("playbooks/reboot.yml").code == 0
    assert machine.run(BOOT_ID) != boot
    check_serving(live, machine)
    assert read_numbers(live, mark) == list(range(1, 1001))


def test_without_its_data_disk_kafka_does_not_start_and_site_refuses(live: Live, machine: Machine) -> None:
    mark = write_messages(live)
    machine.shut_down()
    machine.switch_on(with_data_disk=False)
    play = playbook("site.yml")
    assert play.code != 0
    assert "is now empty (not mounted?)" in words(play.output)
    assert machine.run("systemctl show --value --property=ExecMainPID kafka.service") == "0"
    assert machine.run(f"ls -A {MOUNT}") == ""
    machine.shut_down()
    check_comeback(live, machine, "a data disk that is back")
    assert read_numbers(live, mark) == list(range(1, 1001))


def test_a_wrong_clock_raises_its_alert_while_chrony_runs(live: Live, machine: Machine) -> None:
    prometheus, alert = Prometheus(live), 'ALERTS{alertname="KafkaHostClockSkew"}'

    def find_firing() -> set[str]:
        labels = [item["metric"] for item in prometheus.query(alert)]
        return {item["instance"] for item in labels if item["alertstate"] == "firing"}

    wait_for("right clocks", 120, lambda: not prometheus.query(alert))
    try:
        machine.run("systemctl stop time-relay.service && date --set='+3 minutes'")
        assert wait_for("the alert", 240, find_firing) == {NODE}
        assert machine.succeeds("systemctl is-active chrony.service")
    finally:
        machine.run("systemctl start time-relay.service")
    machine.wait_for_time()
    wait_for("the end of the alert", 120, lambda: not prometheus.query(alert))


def test_a_power_cut_during_writes_keeps_what_was_flushed(live: Live, machine: Machine) -> None:
    files, mark = machine.hash_files(), uuid.uuid4().hex
    numbers = f"for number in $(seq 1000000); do echo {mark} $number; sleep 0.02; done"
    write = f"{numbers} | {live.kcat} -P -vv {OPTIONS} -X enable.idempotence=true 2>{ACKS}"
    live.run(
        CLIENT, f": >{ACKS}; echo '{write}' >/run/writer; systemd-run --collect --unit=writer --uid=root sh /run/writer"
    )
    try:
        wait_for("acknowledgements", 120, lambda: count_acks(live) > 500)
        flushed = count_acks(live)
        machine.run("sync")
        synced = count_acks(live)
        wait_for("writes after the flush", 120, lambda: count_acks(live) > synced + 100)
        machine.cut_power()
        acknowledged = count_acks(live)
    finally:
        live.run(CLIENT, "systemctl kill --signal=KILL writer")
    check_comeback(live, machine, "a power cut during writes")
    read = read_numbers(live, mark)
    figure(
        f"a power cut of the only replica: {acknowledged} messages acknowledged, {flushed} flushed, {len(read)} read back"
    )
    assert len(read) >= flushed
    assert read == list(range(1, len(read) + 1))
    assert find_damaged(machine.hash_files(), files) == []


def test_a_power_cut_during_a_run_leaves_whole_files_and_the_next_run_finishes(live: Live, machine: Machine) -> None:
    mark, right = write_messages(live), machine.hash_files()
    program = "/opt/node_exporter/node_exporter-*"
    outdate = "echo '# outdated' | tee -a /etc/sysctl.d/60-kafka.conf /opt/kraftops_kafka/bin/*"
    machine.run(f"rm -r {program} && {outdate} && sync")
    outdated = machine.hash_files()
    try:
        with ThreadPoolExecutor() as pool:
            run = pool.submit(playbook, "site.yml")
            # The worst moment: the program's name is on the disk, and its content only if the run has flushed it.
            installed = f"timeout 20 sh -c 'until [ -d {program} ]; do sleep 0.5; done' && sync /opt/node_exporter"
            wait_for("the program", 600, lambda: run.done() or machine.succeeds(installed))
            assert not run.done(), run.result().output
            machine.cut_power()
        assert run.result().code != 0
        check_comeback(live, machine, "a power cut during a run")
        assert find_damaged(machine.hash_files(), right, outdated) == []
    finally:
        machine.switch_on()
        play = playbook("site.yml")  # on the same control node, it takes over the lock of the dead run
    assert play.code == 0
    assert find_damaged(machine.hash_files(), right) == []
    assert read_numbers(live, mark) == list(range(1, 1001))
