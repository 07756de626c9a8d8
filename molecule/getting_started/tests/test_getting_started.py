"""Follow docs/getting_started.md word for word, in an empty folder with the built tarball. The page contains the README's quick start."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.lab.live import figure
from tests.lab.pages import GETTING_STARTED, ROOT, read_blocks

RUN = Path(os.environ["KRAFTOPS_RUN"])
# Progress lines are not counted, because their number depends on how busy this machine is.
PROGRESS = re.compile(r".*\(\d+ s so far\)$")


@pytest.fixture(scope="module")
def typed(tmp_path_factory):
    """Follow the page; return what each command printed, in order."""
    home = tmp_path_factory.mktemp("home")
    folder, programs = home / "kafka", home / "bin"
    (folder / "inventory").mkdir(parents=True)
    # These replace what a reader already has: hosts that ssh can reach, and the official downloads.
    programs.mkdir()
    for name in ("ssh", "scp"):
        (programs / name).write_text(f'#!/bin/sh\nexec {shutil.which(name)} -F {RUN}/getting-started/ssh_config "$@"\n')
        (programs / name).chmod(0o755)
    for inventory in (RUN / "getting-started/connection.yml", RUN / "artifacts.yml"):
        shutil.copy(inventory, folder / "inventory")
    path = os.pathsep.join([str(programs), str(Path(sys.executable).parent), os.environ["PATH"]])
    environment = {"HOME": str(home), "PATH": path, "LANG": "C.UTF-8"}
    environment["ANSIBLE_TIMEOUT"] = "120"  # on a busy machine, sudo takes longer than ten seconds

    def run(command):
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        done = subprocess.run(
            ["bash", "-o", "pipefail", "-ec", command], cwd=folder, env=environment, text=True, check=False, **streams
        )
        print(f"$ {command}\n{done.stdout}")
        assert done.returncode == 0, f"{command}\n{done.stdout}"
        return done.stdout

    run(f"ansible-galaxy collection build {ROOT}")
    outputs = []
    for block in read_blocks(GETTING_STARTED.read_text(encoding="utf-8")):
        if block.path:
            (folder / block.path).write_text(block.text, encoding="utf-8")
        else:
            outputs += [(command, run(command)) for command in block.text.replace("\\\n", "").splitlines()]
    return outputs


def find_outputs(typed, word):
    return [output for command, output in typed if word in command]


def check_length(what, output, most):
    lines = output.splitlines()
    waits = sum(bool(PROGRESS.match(line)) for line in lines)
    figure(f"{what}: {len(lines) - waits} lines, and {waits} of progress")
    assert len(lines) - waits <= most, output


def test_the_first_run_ends_with_what_an_application_needs(typed):
    first = find_outputs(typed, "kraftops.kafka.site")[0]
    check_length("first run", first, 120)
    end = " ".join(first.partition("Cluster orders has started.")[2].split())
    wanted = [
        "broker-1:9094,broker-2:9094,broker-3:9094",
        "SASL_SSL",
        "inventory/.kafka_tls/orders/ca.crt",
        "BACK IT UP",
    ]
    wanted += ["users: shop", "topics: orders", "Prometheus: http://monitor-1:9090", "kraftops.kafka.status"]
    assert [text for text in wanted if text not in end] == [], first
    assert "tolerates the loss of 1 of 3 controllers" in first


def test_with_encrypted_secrets_a_second_run_changes_nothing(typed):
    second = find_outputs(typed, "kraftops.kafka.site")[1]
    check_length("run without changes", second, 30)
    assert second.endswith("Finished: changed nothing.\n"), second
    assert "tolerates" not in second


def test_the_status_fits_on_a_screen(typed):
    (status,) = find_outputs(typed, "kraftops.kafka.status")
    check_length("status", status, 30)
    assert "all healthy" in status


def test_the_first_message_comes_back(typed):
    assert "hello" in find_outputs(typed, "kcat -F kcat.conf -G")[0].splitlines()


def test_a_level_from_the_inventory_is_rolled_out(typed):
    rollout = " ".join(find_outputs(typed, "kraftops.kafka.log_levels")[0].split())
    assert "6 of 6 nodes have the declared levels" in rollout
    assert "state.change.logger INFO -> WARN" in rollout


def test_a_temporary_level_is_set_on_every_node(typed):
    (report,) = find_outputs(typed, "kraftops.kafka.log_report")
    assert "kafka.server" in report
    assert "DEBUG" in report
