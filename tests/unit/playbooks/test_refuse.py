"""A refusal ends with the whole command that leads out."""

from __future__ import annotations

import json

import pytest

from tests.lab.next_steps import read_commands

REPLACE = {"text": "If the disk is lost", "playbook": "replace", "variables": {"kafka_replace": "a"}}
CONFIRM = {"text": "To give it up", "playbook": "again", "variables": {"kafka_confirm_data_loss": "a"}}


@pytest.fixture
def refuse(validate, tmp_path):
    def run(steps, *arguments, **options):
        inventory = tmp_path / "my hosts"
        inventory.write_text("[kafka]\na\nb\n")
        task = {
            "kraftops.kafka.refuse": {"msg": "No.", "next_steps": steps, **options},
            "run_once": True,
            "tags": "always",
        }
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "kafka", "gather_facts": False, "tasks": [task]}]))
        return validate(inventory, *arguments, playbook="play.yml")

    return run


@pytest.mark.parametrize("callback", ["kraftops.kafka.short", "ansible.builtin.default"])
def test_the_command_is_printed_once_and_on_one_line(refuse, environment, tmp_path, callback):
    environment["ANSIBLE_STDOUT_CALLBACK"] = callback
    hosts = [f"broker-{number}" for number in range(20)]
    done = refuse([{**REPLACE, "variables": {"kafka_replace": host}} for host in hosts])
    start = ["ansible-playbook", "-i", str(tmp_path / "my hosts")]
    assert done.code == 2
    assert read_commands(done.output) == [[*start, "kraftops.kafka.replace", "-e", f"kafka_replace={','.join(hosts)}"]]
    assert done.output.endswith("broker-19\n") is (callback == "kraftops.kafka.short")


def test_the_same_run_keeps_its_confirmations_and_its_limit(refuse):
    given = ("-e", "kafka_replace=a", "-e", '{"kafka_confirm_data_loss": ["orders"]}', "--limit", "a", "--check")
    again, other = (command[3:] for command in read_commands(refuse([CONFIRM, REPLACE], *given).output))
    assert " ".join(again) == "play.yml -e kafka_replace=a -e kafka_confirm_data_loss=orders,a --limit a --check"
    assert " ".join(other) == "kraftops.kafka.replace -e kafka_replace=a"


def test_files_and_logins_are_kept_and_typed_values_are_not_shown(refuse, tmp_path):
    (tmp_path / "secrets.yml").write_text("a: b\n")
    (tmp_path / "password").write_text("planted\n")
    kept = ["--vault-password-file", str(tmp_path / "password"), "--user", "ops", "-e", f"@{tmp_path}/secrets.yml"]
    done = refuse([REPLACE], *kept, "-e", "shop_password=planted")
    assert read_commands(done.output)[0][3:-3] == kept
    assert "This run also set shop_password with -e." in done.output
    assert "planted" not in done.output


def test_work_by_hand_has_no_command_and_advice_need_not_fail(refuse):
    done = refuse([{"text": "Mount the disk"}], fail=False)
    assert (done.code, read_commands(done.output)) == (0, [])
    assert "Next: Mount the disk." in done.output


def test_tags_and_options_stay_with_the_run_and_with_a_playbook_in_its_place(refuse):
    levels = '{"kafka_log_level_override": {"kafka.server": "DEBUG"}}'
    given = ("-e", levels, "-e", "kafka_replace=a", "--tags", "kafka", "--skip-tags", "host")
    upgrade, again = {"text": "Go on", "playbook": "upgrade", "instead": True}, {"text": "All", "playbook": "again"}
    done = refuse([upgrade, {**again, "tags": "all"}, {"text": "Look", "playbook": "doctor"}], *given)
    assert [command[3:] for command in read_commands(done.output)] == [
        ["kraftops.kafka.upgrade", *given],
        ["play.yml", *given[:4]],
        ["kraftops.kafka.doctor"],
    ]
    assert "This run also set" not in done.output
