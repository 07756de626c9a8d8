"""Hardening is read from files, here in a folder that stands for the root."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.hardening import find_noexec, read_hardening

RUNS = {"run/systemd/units/invocation:fapolicyd.service": ""}
RULES = "etc/fapolicyd/rules.d/25-kafka.rules"
HOSTS = [
    ({"proc/sys/crypto/fips_enabled": "0\n", RULES: "deny perm=any all : all"}, []),
    ({"proc/sys/crypto/fips_enabled": "1\n"}, ["fips"]),
    ({"sys/fs/selinux/enforce": "0"}, ["selinux"]),
    (RUNS, ["fapolicyd"]),
    ({**RUNS, RULES: "# allow perm=any all : dir=/opt/kafka/\ndeny perm=any all : dir=/opt/x/"}, ["fapolicyd"]),
    ({**RUNS, RULES: "allow perm=any all : dir=/opt/kafka/"}, []),
    ({**RUNS, "etc/fapolicyd/trust.d/kafka": "/opt/kafka/a.jar 1 ab"}, []),
    ({**RUNS, "etc/fapolicyd/fapolicyd.conf": "permissive = 1\n"}, []),
]


@pytest.mark.parametrize(("files", "expected"), HOSTS)
def test_what_is_found(tmp_path: Path, files: dict[str, str], expected: list[str]) -> None:
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    assert [name for name, found in read_hardening({}, str(tmp_path)).items() if found] == expected


MOUNTS = [
    ({"/tmp": "rw,noexec", "/var/tmp": "noexec"}, {}),
    ({"/var": "rw,noexec", "/opt": "noexec,rw"}, {"/opt": "/opt", "/var/cache/kafka": "/var"}),
    ({"/var": "rw,noexec", "/var/cache/kafka": "rw"}, {}),
    ({"/opt": "rw,noexec", "/opt/kafka": "rw"}, {}),
]


@pytest.mark.parametrize(("mounts", "expected"), MOUNTS)
def test_noexec(mounts: dict[str, str], expected: dict[str, str]) -> None:
    assert find_noexec({point: {"options": options} for point, options in {"/": "rw", **mounts}.items()}) == expected
