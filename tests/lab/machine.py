"""The virtual machine of tools/hosts/machine.sh: its power, its data disk, and our files on it."""

from __future__ import annotations

import time

from tests.lab.change import docker, name_container
from tests.lab.live import Live, wait_for

UNPLUGGED = "/machine/unplugged"
POWER_OFF = "systemd-run --on-active=2 --timer-property=AccuracySec=1 systemctl poweroff"
HASH_FILES = (
    "find /etc /opt /usr/local /var/lib/kraftops /var/lib/kafka/*/meta.properties"
    " -type f ! -name '*.pyc' ! -name lock.json -exec md5sum {} +"
)


class Machine:
    """A host that runs under qemu, inside the container of its name."""

    def __init__(self, live: Live, name: str) -> None:
        """Remember the host, which may be off."""
        self.live, self.name = live, name
        self.switched_on = time.monotonic()

    def run(self, command: str) -> str:
        """Run a command as root on the machine; a failure fails the test."""
        return self.live.run(self.name, command).strip()

    def succeeds(self, command: str) -> bool:
        """Return whether the machine answers and the command succeeds."""
        try:
            return bool(self.live.hosts[self.name].run(command).rc == 0)
        except RuntimeError:  # ssh has failed
            return False

    def cut_power(self) -> None:
        """Kill qemu. What the machine has not flushed is lost."""
        self._run_outside("systemctl stop machine.service")

    def shut_down(self) -> None:
        """Let the machine stop its services and switch itself off."""
        self.run(POWER_OFF)
        wait_for("the shutdown", 180, lambda: self._run_outside("pgrep qemu-system || true") == "")

    def switch_on(self, with_data_disk: bool = True) -> None:
        """Return once the machine has booted and knows the time. A machine that already runs with these disks is not restarted."""
        if self._run_outside(f"find {UNPLUGGED} 2>/dev/null || true") != ("" if with_data_disk else UNPLUGGED):
            self.cut_power()
            self._run_outside(f"rm {UNPLUGGED}" if with_data_disk else f"touch {UNPLUGGED}")
        self._run_outside("systemctl start machine.service")
        self.switched_on = time.monotonic()
        wait_for(
            "the boot", 300, lambda: self.succeeds("systemctl is-system-running --wait | grep -E 'running|degraded'")
        )
        self.wait_for_time()

    def wait_for_time(self) -> None:
        """Return once chrony has synchronised the clock with this computer's."""

        def is_right() -> bool:
            before, reading, after = time.time(), float(self.run("date +%s.%N")), time.time()
            return before - 0.5 < reading < after + 0.5

        wait_for("the right time", 120, lambda: self.succeeds("chronyc waitsync 30 0.1 0 2") and is_right())

    def hash_files(self) -> dict[str, str]:
        """Return the digest of each program, configuration file and record, by its path."""
        rows = [line.split(maxsplit=1) for line in self.run(HASH_FILES).splitlines()]
        return {path: digest for digest, path in rows}

    def _run_outside(self, command: str) -> str:
        return docker("exec", name_container(self.name), "sh", "-c", command)
