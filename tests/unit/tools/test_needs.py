"""`make demo` and `make test` name all that a machine lacks before they begin. A folder of programs stands for the machine."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
CAT = shutil.which("cat")


class Machine:
    """An ordinary user's machine with all that is needed, a Python environment, and nothing staged."""

    def __init__(self, folder):
        self.folder, self.bin = folder, folder / "bin"
        self.bin.mkdir()
        for name in ("bash", "cut", "dirname", "flock", "ln", "make", "mkdir", "sha256sum", "timeout"):
            (self.bin / name).symlink_to(shutil.which(name))
        venv = Path(subprocess.check_output([ROOT / "tools/venv"], text=True).strip())
        (folder / "kraftops.kafka").mkdir()
        (folder / "kraftops.kafka" / venv.name).symlink_to(venv)
        self.put(python3=f'exec {sys.executable} "$@"', uname="echo Linux", id="echo 1000", docker="echo Debian")
        self.put(java="echo jdk.compiler@25.0.3", git="", openssl="", mvn="", ssh="", **{"ssh-keygen": ""})
        self.allow_instances(1024)

    def put(self, **programs):
        for name, text in programs.items():
            (self.bin / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.bin / name).chmod(0o755)

    def remove(self, *names):
        for name in names:
            (self.bin / name).unlink()

    def allow_instances(self, count):
        self.put(cat=f'case $1 in /proc/*) echo {count};; *) exec {CAT} "$@";; esac')

    def run(self, command="tools/needs tests containers", source="official"):
        environment = {"PATH": str(self.bin), "XDG_CACHE_HOME": str(self.folder), "KRAFTOPS_SOURCE": source}
        return subprocess.run(command.split(), cwd=ROOT, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def test_a_machine_that_is_ready_hears_nothing(machine):
    done = machine.run()
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")


@pytest.mark.parametrize(
    ("command", "source", "packages"),
    [
        ("make test", "official", "maven git openjdk-25-jdk-headless openssh-client"),
        ("tools/molecule test", "official", "maven git openjdk-25-jdk-headless openssh-client"),
        ("make demo", "official", "openssh-client"),
        ("make demo", "registry", "golang-go maven openssh-client"),
    ],
)
def test_all_is_named_at_once_and_nothing_begins(machine, command, source, packages):
    machine.remove("docker", "mvn", "git", "java", "ssh")
    machine.allow_instances(128)
    done = machine.run(command, source)
    docker, inotify, install = (line for line in done.stderr.splitlines() if line.startswith("- "))
    assert docker.startswith("- Docker is not installed.")
    assert inotify.endswith("sudo sysctl fs.inotify.max_user_instances=1024")
    assert install.endswith(f"sudo apt-get install {packages}")
    assert (done.returncode != 0, done.stdout) == (True, "")


def test_the_unit_tests_need_no_docker(machine):
    machine.remove("docker", "git")
    said = machine.run("make unit").stderr
    assert "install git\n" in said
    assert "Docker" not in said


@pytest.mark.parametrize(
    ("programs", "said"),
    [
        ({"uname": "echo Darwin"}, "need Linux, and this is Darwin"),
        ({"python3": "exit 1"}, "python3 is not Python 3.15 or newer"),
        ({"python3": "case $2 in *ensurepip*) exit 1; esac"}, "install python3-venv"),
        ({"java": "echo jdk.compiler@21.0.8"}, "java is version 21"),
        ({"docker": "echo Docker Desktop"}, "no route to the addresses of containers"),
        ({"docker": "echo 'Debian [name=rootless]'"}, "no route to the addresses of containers"),
        ({"docker": "exit 1"}, "Docker does not answer this user"),
        ({"docker": "echo ' []'"}, "Docker does not answer this user"),
    ],
)
def test_what_is_there_but_unfit(machine, programs, said):
    machine.put(**programs)
    done = machine.run()
    assert (done.returncode, said in done.stderr) == (1, True), done.stderr


@pytest.mark.parametrize(("installs", "code"), [("ln -s git $PATH/mvn", 0), ("exit 100", 1)])
def test_root_on_debian_gets_the_packages_and_is_not_refused_without_docker(machine, installs, code):
    machine.remove("docker", "mvn")
    machine.put(id="echo 0", **{"apt-get": f'case "$*" in *install*maven) {installs}; esac'})
    done = machine.run()
    assert (done.returncode, "apt-get install maven" in done.stderr) == (code, bool(code)), done.stderr
    assert "Docker" not in done.stderr
