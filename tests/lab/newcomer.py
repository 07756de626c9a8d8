"""The control node of a new user: an ordinary account, an empty home, and the newest ansible-core from pip.

If the tests run as root, the account is `nobody`. It cannot enter root's home, so it gets copies of what it needs from there.
"""

from __future__ import annotations

import json
import os
import pwd
import shutil
import subprocess
from pathlib import Path

import yaml

from tests.lab.pages import ROOT
from tools.checks.core_versions import NEWEST
from tools.install import interpreters


class Newcomer:
    """Runs commands in `folder`, which at first has only the collection's tarball and an empty inventory."""

    def __init__(self, home: Path) -> None:
        self.home, self.folder = home, home / "kafka"
        self.account = pwd.getpwuid(os.getuid()) if os.getuid() else pwd.getpwnam("nobody")
        (self.folder / "inventory").mkdir(parents=True)
        (home / "bin").mkdir()
        python = shutil.copytree(interpreters.install(NEWEST.python), home / "python", symlinks=True)
        subprocess.run([python / "bin/python3", "-m", "venv", home / "venv"], check=True)
        subprocess.run([home / "venv/bin/pip", "install", "--quiet", f"ansible-core=={NEWEST.version}"], check=True)
        self.environment = {
            "HOME": str(home),
            "USER": self.account.pw_name,
            "PATH": f"{home}/bin:{home}/venv/bin:{os.defpath}",
            "LANG": "C.UTF-8",
            "ANSIBLE_TIMEOUT": "120",  # on a busy machine, sudo takes longer than ten seconds
            "PYTHONWARNINGS": "ignore:DSA is deprecated",  # Ansible itself imports it, in every command
        }
        self._run(f"ansible-galaxy collection build '{ROOT}'")

    def add_hosts(self, connection: Path) -> None:
        """Let ssh and Ansible reach the containers whose key and addresses are in a folder."""
        own = self.home / "ssh"
        (own / "cp").mkdir(parents=True)
        shutil.copy(connection / "id_ed25519", own)
        for copy in (own / "ssh_config", self.folder / "inventory/connection.yml"):
            copy.write_text((connection / copy.name).read_text().replace(str(connection), str(own)))
        for name in ("ssh", "scp"):
            (self.home / "bin" / name).write_text(f'#!/bin/sh\nexec {shutil.which(name)} -F {own}/ssh_config "$@"\n')
            (self.home / "bin" / name).chmod(0o755)

    def add_artifacts(self, inventory: Path) -> None:
        """Replace the official downloads with the staged software that an inventory points to."""
        content = yaml.safe_load(inventory.read_text())
        staged, own = Path(content["all"]["vars"]["kafka_artifacts"]), self.home / "artifacts"
        artifacts = json.loads((staged / "manifest.json").read_text())["artifacts"]
        for name in ("manifest.json", *(artifact["file"] for artifact in artifacts)):
            (own / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(staged / name, own / name)
        content["all"]["vars"]["kafka_artifacts"] = str(own)
        (self.folder / "inventory/artifacts.yml").write_text(yaml.safe_dump(content))

    def hand_over(self) -> None:
        """Give the prepared home to the account."""
        subprocess.run(["chown", "-hR", f"{self.account.pw_uid}:{self.account.pw_gid}", self.home], check=True)

    def run(self, command: str, text: str = "") -> str:
        """Run a command as the account, with `text` as its input; return what it printed."""
        switch = {"user": self.account.pw_uid, "group": self.account.pw_gid, "extra_groups": []}
        return self._run(command, text, **({} if os.getuid() else switch))

    def _run(self, command: str, text: str = "", **switch) -> str:
        shell = ["bash", "-o", "pipefail", "-ec", command]
        streams = {"input": text, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "encoding": "utf-8"}
        done = subprocess.run(shell, cwd=self.folder, env=self.environment, check=False, **streams, **switch)
        print(f"$ {command}\n{done.stdout}")
        assert done.returncode == 0, f"{command}\n{done.stdout}"
        return done.stdout
