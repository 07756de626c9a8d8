"""The images of test hosts: Debian from tools/image, and what a script makes of another image."""

from __future__ import annotations

import hashlib
import secrets
import subprocess
from collections.abc import Sequence
from pathlib import Path

from tools.hosts.docker_cli import docker
from tools.install import interpreters

TOOLS = Path(__file__).resolve().parents[1]
DEBIAN, HARDENED = "kraftops-kafka/debian", "kraftops-kafka/hardened"
MACHINE = "machine"  # a virtual machine inside the container
OLDEST_PYTHON = "3.9"
BOOT = ('--change=CMD ["/lib/systemd/systemd"]', "--change=ENV container=docker")


def find_image(choice: str, hardened: bool = False) -> str:
    """Return the image for 12, 13, firewalls, dnf, machine or the name of any image; what is missing is made."""
    if choice == MACHINE:
        return derive_image("kraftops-kafka/machine", find_image("13"), "hosts/machine.sh")
    if choice == "firewalls":
        return derive_image("kraftops-kafka/firewalls", find_image("12"), "hosts/firewalls.sh")
    if choice == "dnf":
        return derive_image("kraftops-kafka/dnf", find_image("13"), "hosts/dnf.sh", with_python=True)
    if choice in ("12", "13"):
        subprocess.run([str(TOOLS / "image"), f"debian{choice}"], check=True)
        image = f"{DEBIAN}:{choice}"
    elif "ops" in docker("run", "--rm", choice, "ls", "/home", timeout=900).split():
        image = choice
    else:
        # Not hardened: that script is written for Debian.
        return derive_image("kraftops-kafka/plain", choice, "hosts/plain.sh")
    return derive_image(HARDENED, image, "hosts/hardened_host.sh") if hardened else image


def has_dnf(image: str) -> bool:
    """Return whether an image is of a family without a package of mtail."""
    return bool(docker("run", "--rm", image, "sh", "-c", "command -v dnf || true").strip())


def derive_image(repository: str, base: str, script: str, with_python: bool = False) -> str:
    """Return the image that a script of tools/ makes of another one."""
    text = (TOOLS / script).read_text()
    digest = hashlib.sha256((docker("image", "inspect", "--format={{.Id}}", base) + text).encode()).hexdigest()[:12]
    tag = f"{repository}:{digest}"
    if not docker("image", "ls", "--quiet", tag).strip():
        mounts = [f"--volume={interpreters.install(OLDEST_PYTHON)}:/mnt/python:ro"] if with_python else []
        build_image(tag, base, text, mounts)
    return tag


def build_image(tag: str, base: str, script: str, mounts: Sequence[str]) -> None:
    """Run a script in a new container, and keep the result."""
    builder = f"kraftops-building-{secrets.token_hex(4)}"
    try:
        docker("run", "--name", builder, *mounts, base, "sh", "-c", script, timeout=1800)
        docker("commit", *BOOT, builder, tag, timeout=600)
    finally:
        docker("rm", "--force", builder)
