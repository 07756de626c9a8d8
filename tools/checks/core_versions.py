"""The older supported versions of ansible-core: unit tests, syntax of all playbooks, the check of all inventories.

python tools/checks/core_versions.py [oldest|middle …]     # the unit tests, which take minutes, only on these; default: on both
python tools/checks/core_versions.py --path oldest         # print a folder for PATH with the ansible-playbook of that version

The environments lie in the cache, keyed by their pins. All other tests run on the newest version.
"""

from __future__ import annotations

import os
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT))

from tools.install import interpreters

# The tests of module_utils that check an inventory or call filters, and so depend on ansible-core.
PACKAGE_TESTS = (
    "_inventory",
    "_access/test_ended_logins.py",
    "_config/test_certificate_owners.py",
    "_config/test_logins.py",
    "_config/test_security_properties.py",
    "_logging/test_json_logs.py",
    "_monitoring/test_monitored_workers.py",
    "_planning/test_higher_minimum.py",
    "_planning/test_many_actions.py",
    "_planning/test_prometheus_size.py",
    "_planning/test_role_changes.py",
    "_planning/test_tiering_removed.py",
    "_run/test_tool_connection.py",
)
TESTS = (
    "tests/unit/plugins/filter",
    *(f"tests/unit/plugins/module_utils/{path}" for path in PACKAGE_TESTS),
    "tests/unit/plugins/plugin_utils",
    "tests/unit/playbooks",
)
# One line that the check of each inventory must print.
ANSWERS = {
    "combined": "small: tolerates the loss of 1 of 3 controllers (majority 2).",
    "example": "orders: tolerates the loss of 1 of 3 controllers (majority 2).",
    "five_controllers": "orders: tolerates the loss of 2 of 5 controllers (majority 3).",
    "one_host": "dev: tolerates the loss of 0 of 1 controllers (majority 1).",
    "secured": "payments: tolerates the loss of 1 of 3 controllers (majority 2).",
    "kafka39": "legacy: tolerates the loss of 0 of 1 controllers (majority 1).",
}


@dataclass(frozen=True)
class Core:
    """One of the supported versions."""

    name: str
    python: str  # on the control node
    requirements: Path  # where the version is pinned

    @property
    def version(self) -> str:
        """The pinned version of ansible-core."""
        lines = self.requirements.read_text().splitlines()
        return next(line.partition("==")[2] for line in lines if line.startswith("ansible-core=="))


NEWEST = Core("newest", (ROOT / ".python-version").read_text().strip(), ROOT / "tools/requirements.txt")
MIDDLE = Core("middle", "3.13", ROOT / "tools/pins/middle.txt")
CORES = (Core("oldest", "3.10", ROOT / "tools/pins/oldest.txt"), MIDDLE)


def run(command: Sequence[str]) -> subprocess.CompletedProcess[str]:
    """Run a command in the checkout, with errors among the output."""
    variables = {**os.environ, "ANSIBLE_CALLBACK_RESULT_FORMAT": "json", "ANSIBLE_NOCOLOR": "1"}
    out, null = subprocess.PIPE, subprocess.DEVNULL
    return subprocess.run(
        command, cwd=ROOT, env=variables, stdin=null, stdout=out, stderr=subprocess.STDOUT, text=True, check=False
    )


def environment(core: Core) -> Path:
    """The folder with that ansible-core's commands; made on first use."""
    command = ["tools/venv", str(core.requirements)]
    variables = {**os.environ, "PYTHON": str(interpreters.provide(core.python))}
    done = subprocess.run(command, cwd=ROOT, env=variables, stdout=subprocess.PIPE, text=True, check=True)
    return Path(done.stdout.strip()) / "bin"


def unit_tests(folder: Path) -> list[str]:
    """The tests of what runs on the control node."""
    done = run([str(folder / "python"), "-m", "pytest", "-n", "2", *TESTS])
    print(done.stdout.strip().splitlines()[-1])
    return [] if done.returncode == 0 else [done.stdout]


def syntax(folder: Path) -> list[str]:
    """Every playbook must be understood."""
    files = [path.relative_to(ROOT) for path in ROOT.glob("playbooks/**/*.yml") if path.parent.name != "tasks"]
    playbooks = ["site.yml", *sorted(map(str, files))]
    done = run([str(folder / "ansible-playbook"), "--syntax-check", "-i", "inventories/example", *playbooks])
    print(f"syntax of {len(playbooks)} playbooks")
    return [] if done.returncode == 0 else [done.stdout]


def inventories(folder: Path) -> list[str]:
    """Every inventory must be accepted with the answer that is expected of it."""
    found = []
    names = sorted(path.name for path in ROOT.glob("inventories/*"))
    for name in names:
        done = run([str(folder / "ansible-playbook"), "-i", f"inventories/{name}", "playbooks/validate.yml"])
        expected = ANSWERS.get(name, "(not said in ANSWERS of tools/checks/core_versions.py)")
        if done.returncode != 0 or expected not in done.stdout:
            found.append(f"inventories/{name}: exit code {done.returncode}, expected: {expected}\n{done.stdout}")
    print(f"check of {len(names)} inventories")
    return found


def check(core: Core, tested: bool) -> bool:
    """Run everything on one ansible-core, the unit tests only if it is to be tested."""
    started = time.monotonic()
    print(f"ansible-core {core.version} ({core.name}) on Python {core.python}", flush=True)
    folder = environment(core)
    failures = [*(unit_tests(folder) if tested else []), *syntax(folder), *inventories(folder)]
    for failure in failures:
        print(failure)
    print(f"{'failed' if failures else 'passed'} after {time.monotonic() - started:.0f} s", flush=True)
    return not failures


def link_ansible_playbook(core: Core) -> Path:
    """Return a folder with only that ansible-core's ansible-playbook: Molecule and pytest stay those of the usual environment."""
    commands = environment(core)
    link = commands.parent / "playbook/ansible-playbook"
    link.parent.mkdir(exist_ok=True)
    if not link.is_symlink():
        link.symlink_to(commands / link.name)
    return link.parent


def main() -> int:
    """Run both versions, also when the first has failed."""
    if sys.argv[1:2] == ["--path"]:
        print(link_ansible_playbook({core.name: core for core in (*CORES, NEWEST)}[sys.argv[2]]))
        return 0
    names = sys.argv[1:] or [core.name for core in CORES]
    passed = [check(core, core.name in names) for core in CORES]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
