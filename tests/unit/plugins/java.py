"""Run Java programs with the jars of a staged Kafka. Unpacking and compiling take longer than running, so both are cached."""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
import tarfile
from collections.abc import Iterable
from pathlib import Path

from tests.lab.java_properties import JAVA
from tests.unit.plugins.staged import CACHE
from tools.install.cache_folder import fill_once


def unpack_jars(archive: Path) -> Path:
    """Return a folder with the jars of a Kafka archive, and with its version in the file `version`."""

    def unpack(folder: Path) -> None:
        folder.mkdir()
        with tarfile.open(archive) as opened:
            for member in opened:
                source = opened.extractfile(member) if member.name.endswith(".jar") else None
                if source:
                    (folder / Path(member.name).name).write_bytes(source.read())
        (folder / "version").write_text(archive.stem.partition("-")[2])

    return fill_once(CACHE / "libs" / archive.parent.name, unpack)


def find_jars(prefixes: tuple[str, ...]) -> list[Path]:
    """Return some jars of the oldest staged Kafka 4."""
    archives = sorted(CACHE.glob("artifacts/**/kafka_2.13-4.*.tgz"))
    assert archives, "there is no staged Kafka: make artifacts"
    return [jar for jar in unpack_jars(archives[0]).glob("*.jar") if jar.name.startswith(prefixes)]


def java_command(source: Path, jars: Iterable[Path], *options: str) -> list[str]:
    """Return the command that runs a source file. It is compiled again if it, the jars or the JDK have changed."""
    class_path = os.pathsep.join(sorted(map(str, jars)))
    jdk = os.path.realpath(shutil.which("java") or "java")
    key = hashlib.sha256(source.read_bytes() + f"{jdk} {class_path}".encode()).hexdigest()[:12]

    def compile_into(folder: Path) -> None:
        javac = [*JAVA, "--module", "jdk.compiler/com.sun.tools.javac.Main", "-proc:none", "-encoding", "UTF-8"]
        subprocess.run([*javac, "-cp", class_path, "-d", folder, source], check=True)

    classes = fill_once(CACHE / "classes" / f"{source.stem}-{key}", compile_into)
    return [*JAVA, *options, "-cp", f"{classes}{os.pathsep}{class_path}", source.stem]
