"""Programs out of the staged artifacts (`make artifacts`), and an Alertmanager that runs."""

from __future__ import annotations

import os
import socket
import subprocess
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._base import local_http as _local_http
from tests.unit.plugins.clock import wait_until

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kraftops.kafka"
CONFIG = "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n"


def staged(component: str, program: str) -> str:
    """Unpack a staged program beside its archive, once; return its path."""
    archives = sorted(CACHE.glob(f"artifacts/**/{component}-*.tar.gz"), reverse=True)
    assert archives, f"there is no staged {component}: make artifacts"
    target = CACHE / "promtool" / archives[0].parent.name / program
    if not target.exists():
        target.parent.mkdir(parents=True, exist_ok=True)
        part = target.with_name(f"{program}.{os.getpid()}")
        with tarfile.open(archives[0]) as opened:
            source = opened.extractfile(next(one for one in opened if one.name.endswith(f"/{program}")))
            part.write_bytes(source.read() if source else b"")
        part.chmod(0o755)
        part.rename(target)
    return str(target)


def free_address() -> str:
    """Return an address that nobody listens on."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        return f"127.0.0.1:{free.getsockname()[1]}"


def is_ready(process: subprocess.Popen[bytes], address: str) -> bool:
    """Return whether a server has finished starting; fail if it has ended."""
    assert process.poll() is None
    answer = _local_http.get_answer(f"http://{address}/-/ready")
    return answer is not None and answer.status != 503


@contextmanager
def alertmanager(folder: Path, cluster: str = "", peer: str = "") -> Iterator[str]:
    """Run an Alertmanager, alone or with a peer; its address."""
    folder.mkdir(exist_ok=True)
    (folder / "config.yml").write_text(CONFIG)
    address = free_address()
    options = [f"--config.file={folder}/config.yml", f"--storage.path={folder}/data", f"--web.listen-address={address}"]
    options += [f"--cluster.listen-address={cluster}", *([f"--cluster.peer={peer}"] if peer else [])]
    process = subprocess.Popen([staged("alertmanager", "alertmanager"), *options], stderr=subprocess.DEVNULL)
    try:
        wait_until(lambda: is_ready(process, address))
        yield f"http://{address}"
    finally:
        process.terminate()
        process.wait()


@contextmanager
def serve(program: str, config: Path, *options: str) -> Iterator[str]:
    """Run Prometheus or Alertmanager with a configuration, and with its data beside that; its address."""
    address = free_address()
    storage = "--storage.tsdb.path" if program == "prometheus" else "--storage.path"
    own = [f"--config.file={config}", f"{storage}={config}.data", f"--web.listen-address={address}"]
    own += ["--cluster.listen-address="] if program == "alertmanager" else ["--storage.remote.flush-deadline=1s"]
    process = subprocess.Popen([staged(program, program), *own, *options], stderr=subprocess.DEVNULL)
    try:
        wait_until(lambda: is_ready(process, address))
        yield f"http://{address}"
    finally:
        process.terminate()
        process.wait()
