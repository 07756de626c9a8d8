"""A reader's empty folder, and a shell on the hosts."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.lab.pages import ROOT, read_blocks

RUN = Path(os.environ["KRAFTOPS_RUN"])


class Folder:
    """Where a user types commands, with the ansible.cfg of the README."""

    def __init__(self, path):
        self.path = path
        (path / "inventory/group_vars").mkdir(parents=True)
        for inventory in (RUN / "alone/connection.yml", RUN / "artifacts.yml"):
            shutil.copy(inventory, path / "inventory")
        self.write(next(block for block in read_page("README.md") if block.path == "ansible.cfg"))

    def write(self, block):
        (self.path / block.path).write_text(block.text, encoding="utf-8")

    def run(self, command, code=0):
        environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
        environment |= {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections"), "ANSIBLE_TIMEOUT": "120", "CI": ""}
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        done = subprocess.run(
            ["bash", "-ec", command], cwd=self.path, env=environment, text=True, check=False, **streams
        )
        print(f"$ {command}\n{done.stdout}")
        assert done.returncode == code, f"{command}\n{done.stdout}"
        return done.stdout

    def play(self, role, options=""):
        """Run the play of a role's README."""
        [block] = read_page(f"roles/{role}/README.md")
        self.write(block)
        return self.run(f"ansible-playbook -i inventory {block.path} {options}")


def read_page(path):
    return read_blocks((ROOT / path).read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return Folder(tmp_path_factory.mktemp("kafka"))


@pytest.fixture(scope="session")
def page():
    return read_page("docs/monitor_existing_cluster.md")


@pytest.fixture(scope="session")
def on():
    def run(host, command, text=""):
        words = ["ssh", "-F", str(RUN / "alone/ssh_config"), host, f"sudo bash -ec {shlex.quote(command)}"]
        done = subprocess.run(words, input=text, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{host}: {command}\n{done.stdout}{done.stderr}"
        return done.stdout

    return run
