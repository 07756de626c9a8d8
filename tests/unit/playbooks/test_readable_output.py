"""After real calls of modules that take secrets, the output is readable, and neither it nor the host's log has a secret.

Since ansible-core 2.22, each value below a no_log option is hidden in all later output. Recorded answers cannot show that.
"""

from __future__ import annotations

import getpass
import grp
import json
import os
import sys

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.release import __version__ as ansible_core

MASKS_OUTPUT = tuple(map(int, ansible_core.split(".")[:2])) >= (2, 22)
SECRET = "planted-0123456789"
LINE = "kraftops.kafka.site has started broker-1:9094 with the topic orders, mode 0640 and 5 users, as root"
# Modules prefer this package to syslog, so the test gets what the host's log would.
JOURNAL = """
def send(*texts, **fields):
    with open({path!r}, "a") as log:
        print(texts, fields, file=log)
sendv = send
"""


@pytest.fixture
def run_tasks(tmp_path, validate, environment):
    """Return a function that runs tasks on this machine, shows LINE, and returns the output and the host's log."""
    library, log = tmp_path / "library", tmp_path / "log"
    (library / "systemd").mkdir(parents=True)
    (library / "systemd/__init__.py").touch()
    (library / "systemd/daemon.py").write_text("def booted():\n    return True\n")
    (library / "systemd/journal.py").write_text(JOURNAL.format(path=str(log)))
    log.touch()
    environment["PYTHONPATH"] += f"{os.pathsep}{library}"
    # Not in the playbook, from which Ansible quotes in its errors.
    variables = {"secret": SECRET, "ansible_python_interpreter": sys.executable, "ansible_inject_invocation": True}
    (tmp_path / "variables.json").write_text(json.dumps(variables))

    def run(tasks, *options):
        show = {"kraftops.kafka.show_text": {"lines": [LINE]}}
        play = {"hosts": "localhost", "gather_facts": False, "tasks": [*tasks, show]}
        (tmp_path / "play.yml").write_text(json.dumps([play], indent=1))
        outcome = validate(None, "-e@variables.json", *options, playbook=str(tmp_path / "play.yml"))
        assert outcome.code == 0, outcome.output
        return outcome.output, log.read_text()

    return run


def describe_file(path):
    owners = {"owner": getpass.getuser(), "group": grp.getgrgid(os.getgid()).gr_name}
    return {"path": str(path), "content": "num.io.threads=5\nssl.key.password={{ secret }}\n", "mode": "0640", **owners}


def declare_users(users):
    """The ACL is invalid, so the module fails before it looks for a broker."""
    arguments = {"bootstrap": [], "clients": [], "users": users, "acls": [{"principal": "shop"}]}
    return {"kraftops.kafka.kafka_users": arguments, "ignore_errors": True}


@pytest.mark.parametrize(("callback", "verbosity"), [("default", ["-vvv"]), ("kraftops.kafka.short", [])])
def test_only_secrets_are_hidden(run_tasks, tmp_path, environment, callback, verbosity):
    environment["ANSIBLE_STDOUT_CALLBACK"] = callback
    path = tmp_path / "server.properties"
    step = {"files": [describe_file(path)]}
    user = {"password": "{{ secret }}", "produce": ["orders"], "quota": {"request_percentage": 5}}
    tasks = [
        {
            "kraftops.kafka.component_info": {
                "components": {"shop": [{"group": {"name": "kafka"}}, {"config_files": step}]}
            }
        },
        {"kraftops.kafka.config_files": step},
        declare_users({"shop": user}),
    ]
    output, log = run_tasks(tasks, "--diff", *verbosity)
    assert SECRET in path.read_text()
    for text in (f"\n{LINE}\n", f"+++ after: {path}", "+num.io.threads=5", "nothing was changed"):
        assert text in output
    for text in ("component_info", "kafka_users", str(path)):
        assert text in log
    assert SECRET not in output + log
    assert "DEPRECATION" not in output


def test_rejected_arguments_show_no_secret(run_tasks, tmp_path):
    file = describe_file(tmp_path / "server.properties")
    tasks = [
        {"kraftops.kafka.config_files": {"files": [file], "colour": "red"}, "ignore_errors": True},
        {"kraftops.kafka.config_files": {"files": [{**file, "size": 1}]}, "ignore_errors": True},
        {"kraftops.kafka.config_files": {"files": [[file]]}, "ignore_errors": True},
        declare_users([{"name": "orders", "password": "{{ secret }}"}]),
    ]
    output, log = run_tasks(tasks, "-vvv")
    assert output.count("...ignoring") == len(tasks)
    for text in (f"\n{LINE}\n", "module: colour", "files.size", "argument 'users' is of type"):
        assert text in output
    assert SECRET not in output + log


def test_harmless_values_in_an_encrypted_file_are_explained(run_tasks, tmp_path):
    (tmp_path / "password").write_text(SECRET)
    (tmp_path / "vault.yml").write_bytes(VaultLib().encrypt("topic: orders", VaultSecret(SECRET.encode())))
    load = {"ansible.builtin.include_vars": "vault.yml"}
    output, _log = run_tasks([load], "--vault-password-file=password")
    assert (LINE not in output) == MASKS_OUTPUT
    assert ("Keep only secrets in such files" in " ".join(output.split())) == MASKS_OUTPUT
