"""The examples of the public plugins, word for word, on a cluster with the default security."""

from __future__ import annotations

import json

import yaml

from tests.lab.change import wait_until_whole
from tests.lab.live import ROOT, playbook

PUBLIC = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))["public"]
FILES = [
    ROOT / f"plugins/{folder}/{name}.py"
    for kind, folder in (("module", "modules"), ("filter", "filter"))
    for name in PUBLIC[kind]
]
# Some modules do not fail without an answer; they say why in these.
ANSWERED = "not (result.reason | default('') or result.note | default(''))"


def with_checks(tasks):
    for task in tasks:
        if "block" in task:
            yield {**task, "block": list(with_checks(task["block"]))}
        else:
            yield {**task, "register": "result"}
            yield {
                "ansible.builtin.assert": {"that": ANSWERED, "fail_msg": "Not answered: {{ result }}", "quiet": True}
            }


def test_every_example_runs(live, tmp_path):
    wait_until_whole(live)
    live.run("broker-1", "kafka-topics --create --if-not-exists --topic old-orders")
    examples = [
        yaml.safe_load(path.read_text(encoding="utf-8").split('EXAMPLES = r"""')[1].split('"""')[0]) for path in FILES
    ]
    assert all(examples)
    tasks = [task for example in examples for task in with_checks(example)]
    own = {"hosts": "broker-1", "become": True, "gather_facts": False, "tasks": tasks}
    (tmp_path / "examples.yml").write_text(json.dumps([{"import_playbook": "kraftops.kafka.validate"}, own]))
    done = playbook(str(tmp_path / "examples.yml"))
    assert done.code == 0, done.output
    assert "DEPRECATION" not in done.output
    topics = set(live.run("broker-1", "kafka-topics --list").split())
    assert topics & {"orders", "customers", "old-orders"} == {"orders", "customers"}
    login = "-X sasl.username=shop -X sasl.password=take-this-from-a-vault"
    live.run("monitor-1", f"echo hello | {live.kcat} -P -t orders {login} -X message.timeout.ms=30000")
