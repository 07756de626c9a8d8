"""Follow docs/getting_started.md word for word, in an empty folder with the built tarball. The page contains the README's quick start."""

from __future__ import annotations

import os
import re
import tempfile
from pathlib import Path

import pytest
import yaml

from tests.lab.live import figure
from tests.lab.newcomer import Newcomer
from tests.lab.pages import GETTING_STARTED, read_blocks
from tools.checks.core_versions import NEWEST

RUN = Path(os.environ["KRAFTOPS_RUN"])
# Progress lines are not counted, because their number depends on how busy this machine is.
PROGRESS = re.compile(r".*\(\d+ s so far\)$")


@pytest.fixture(scope="module")
def reader():
    """Return the reader of the page. The home is not in pytest's temporary folder, which only its owner can enter."""
    with tempfile.TemporaryDirectory(prefix="kraftops-", dir="/tmp") as home:
        newcomer = Newcomer(Path(home))
        newcomer.add_hosts(RUN / "getting_started")
        newcomer.add_artifacts(RUN / "artifacts.yml")
        newcomer.hand_over()
        yield newcomer


@pytest.fixture(scope="module")
def typed(reader):
    """Follow the page; return what each command printed, in order."""
    outputs = []
    for block in read_blocks(GETTING_STARTED.read_text(encoding="utf-8")):
        if block.path:
            reader.run(f"cat > {block.path}", block.text)
        else:
            outputs += [(command, reader.run(command)) for command in block.text.replace("\\\n", "").splitlines()]
    return outputs


def find_outputs(typed, word):
    return [output for command, output in typed if word in command]


def check_length(what, output, most):
    lines = output.splitlines()
    waits = sum(bool(PROGRESS.match(line)) for line in lines)
    figure(f"{what}: {len(lines) - waits} lines, and {waits} of progress")
    assert len(lines) - waits <= most, output


def test_the_reader_is_not_root_and_has_the_newest_ansible(reader):
    assert int(reader.run("id -u")) != 0
    assert f"[core {NEWEST.version}]" in reader.run("ansible-playbook --version")


def test_the_output_is_readable_and_has_no_secret(reader, typed):
    passwords = yaml.safe_load(reader.run("ansible-vault view inventory/group_vars/all.yml 2>/dev/null")).values()
    unwanted = ["REDACTED", "********", "DEPRECATION", "PRIVATE KEY", *passwords]
    outputs = find_outputs(typed, "ansible-playbook")
    assert outputs
    for output in outputs:
        assert [text for text in unwanted if text in output] == [], output


@pytest.mark.usefixtures("typed")
def test_logs_are_collected_without_sudo_on_the_control_node(reader):
    """The inventory of the containers sets ansible_become for the group all."""
    reader.run("ansible-playbook -i inventory kraftops.kafka.logs -e kafka_logs_file=$PWD/all.log")
    assert (reader.folder / "all.log").owner() == reader.account.pw_name
    assert "broker-1" in (reader.folder / "all.log").read_text(encoding="utf-8")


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
    assert "hello" in find_outputs(typed, "kafka-console-consumer")[0].splitlines()


def test_a_level_from_the_inventory_is_rolled_out(typed):
    rollout = " ".join(find_outputs(typed, "kraftops.kafka.log_levels")[0].split())
    assert "6 of 6 nodes have the declared levels" in rollout
    assert "state.change.logger INFO -> WARN" in rollout


def test_a_temporary_level_is_set_on_every_node(typed):
    (report,) = find_outputs(typed, "kraftops.kafka.log_report")
    assert "kafka.server" in report
    assert "DEBUG" in report
