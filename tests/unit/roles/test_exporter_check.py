"""The check that restarts klag-exporter when it is stuck, but not in a loop."""

from __future__ import annotations

import re
import shlex
import subprocess

import pytest

from tests.unit.roles.test_monitoring_roles import CLUSTER, render

# The paths that answer without an error.
FAILING, NEW, HEALTHY = "", "health", "health ready"
PROGRAMS = {
    "curl": 'for path in $GOOD; do case "$*" in *--fail*" http://127.0.0.1:9308/$path") exit 0; esac; done; exit 22',
    "systemctl": 'echo "$@"',
}


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        pytest.param([NEW, HEALTHY, FAILING, NEW, HEALTHY], [2], id="stuck once"),
        pytest.param([FAILING] * 150, [0, 1, 2, 22, 62, 142], id="never reads"),
        pytest.param([FAILING, NEW, HEALTHY, HEALTHY] * 20, [0, 4, 8, 28, 68], id="reads now and then"),
        pytest.param([FAILING] * 23 + [HEALTHY] * 20 + [FAILING] * 2, [0, 1, 2, 22, 43, 44], id="has recovered"),
        pytest.param([FAILING] * 23 + [NEW] * 20 + [FAILING] * 2, [0, 1, 2, 22], id="has not read yet"),
    ],
)
def test_the_checks_at_which_it_is_restarted(tmp_path, states, expected):
    unit = render("kafka_exporter", "kafka_exporter_check.service.j2", __kafka_exporter_clusters=[CLUSTER])
    (command,) = re.findall(r"^ExecStart=-(.+)$", unit.replace("/etc/kafka_exporter", str(tmp_path)), re.MULTILINE)
    for name, text in {**PROGRAMS, "check.sh": render("kafka_exporter", "check.sh.j2")}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    env = {"PATH": str(tmp_path), "RUNTIME_DIRECTORY": str(tmp_path)}
    said = [subprocess.check_output(shlex.split(command), env={**env, "GOOD": state}, text=True) for state in states]
    assert [
        number for number, text in enumerate(said) if "try-restart kafka_exporter-orders.service" in text
    ] == expected
    assert ("kafka_exporter_implementation: builtin" in "".join(said)) == (len(expected) >= 3)
