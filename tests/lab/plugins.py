"""Plug-ins of the tests' own, compiled on a node against its Kafka."""

from __future__ import annotations

import base64
import hashlib
import io
import tarfile
import zipfile
from pathlib import Path

from tests.lab.applications import PROGRAMS
from tests.lab.clients import write
from tests.lab.live import Live

# The hosts have the compiler, but not its launcher, which would expand a wildcard in the class path.
COMPILE = "java -m jdk.compiler/com.sun.tools.javac.Main -proc:none -cp $(printf %s: /opt/kafka/kafka-*/libs/*.jar)"


def build_jar(live: Live, name: str) -> bytes:
    """Return a jar with the class lab.<name> of tests/lab/programs."""
    host = live.brokers[0].name
    write(live, f"/root/{name}.java", (PROGRAMS / f"{name}.java").read_text(encoding="utf-8"), host)
    code = live.run(host, f"{COMPILE} -d /root /root/{name}.java >&2 && base64 /root/lab/{name}.class")
    return pack_jar({f"lab/{name}.class": base64.b64decode(code)})


def pack_jar(files: dict[str, bytes]) -> bytes:
    """Return a jar of files; the same files give the same jar."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as jar:
        for path, content in files.items():
            jar.writestr(zipfile.ZipInfo(path), content)
    return packed.getvalue()


def pack_tar(files: dict[str, bytes]) -> bytes:
    """Return an uncompressed tar archive of files."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as tar:
        for path, content in files.items():
            member = tarfile.TarInfo(path)
            member.size = len(content)
            tar.addfile(member, io.BytesIO(content))
    return packed.getvalue()


def publish_file(folder: Path, name: str, content: bytes) -> dict[str, str]:
    """Write a file on the control node, and return its entry for kafka_plugins."""
    (folder / name).write_bytes(content)
    return {"file": name, "digest": f"sha256:{hashlib.sha256(content).hexdigest()}", "source": str(folder)}
