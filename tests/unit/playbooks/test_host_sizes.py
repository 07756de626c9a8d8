"""What whole runs derive from a host's disk and kernel."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._logging.volume import compute_roll_size
from ansible_collections.kraftops.kafka.plugins.module_utils._tuning.rules import RACK_SELECTOR
from tests.lab.answers import Record
from tests.unit.playbooks.conftest import ROOT

SMALL = {"log_filesystem": {"path": "/var/log/kafka", "mountpoint": "/", "size_bytes": 6963 << 20, "journal_bytes": 0}}
# Only a task that asks about the file system gets an answer about it.
ASKED = {"log_dir": "/var/log/kafka"}
SHOW = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: kafka
  gather_facts: false
  tasks:
    - kraftops.kafka.json_document:
        path: "{{ playbook_dir }}/{{ inventory_hostname }}.json"
        content: "{{ lookup('kraftops.kafka.component_steps', 'host') }}"
"""


@pytest.mark.parametrize("playbook", ["kafka", "log_levels", "log_report"])
def test_every_playbook_gives_a_small_disk_the_same_size(replay, playbook):
    changes = [Record("host_info", ["broker-3"], {"report": SMALL}, ASKED)]
    done = replay(
        f"playbooks/{playbook}.yml", "--limit=broker-1,broker-3", "-e", "kafka_log_json=true", changes=changes
    )
    assert done.code == 0, done.output
    sent = [(call.host, str(call.arguments)) for call in done.calls if "JsonAppender" in str(call.arguments)]
    sizes = {(host, size) for host, text in sent for size in (20, 100) if str(compute_roll_size(size << 20)) in text}
    assert sizes == {("broker-1", 100), ("broker-3", 20)}


def test_only_a_declared_value_lowers_the_map_count(validate, tmp_path):
    cases = {
        "controller-1": (65530, {}, "1048576"),
        "controller-2": (2147483642, {}, "2147483642"),
        "broker-1": (1048576, {"host_sysctl": {"vm.max_map_count": 262144}}, "262144"),
        "broker-2": (1048576, {"host_sysctl": {"vm.max_map_count": None}}, ""),
        "broker-3": (2147483642, {"host_sysctl": {"vm.swappiness": 1}}, "2147483642"),
    }
    hosts = {
        host: {"__kafka_report": {"report": {"container": "", "max_map_count": live}}, **declared}
        for host, (live, declared, _expected) in cases.items()
    }
    (tmp_path / "more.json").write_text(json.dumps({"all": {"hosts": hosts}}))
    (tmp_path / "show.yml").write_text(SHOW)
    options = (f"--inventory={tmp_path}/more.json", f"--limit={','.join(cases)}")
    done = validate(ROOT / "inventories/example", *options, playbook=str(tmp_path / "show.yml"))
    assert done.code == 0, done.output
    for host, (_live, _declared, expected) in cases.items():
        steps = json.loads((tmp_path / f"{host}.json").read_text())["host"]["steps"]
        [loaded] = [step["sysctl"] for step in steps if "sysctl" in step]
        files = [file for step in steps for file in step.get("config_files", {}).get("files", [])]
        [file] = [file for file in files if file["path"] == loaded["file"]]
        written = dict(line.split(" = ") for line in file["content"].splitlines() if " = " in line)
        assert written.get("vm.max_map_count", "") == str(loaded["settings"].get("vm.max_map_count", "")) == expected


def test_kernel_settings_are_added_to_the_defaults(validate, tmp_path):
    rest = {"vm.max_map_count": "1048576", "vm.dirty_background_ratio": "5"}
    defaults = {"vm.swappiness": "1", "vm.dirty_ratio": "60", **rest}
    cases = {
        "controller-1": ({"net.core.somaxconn": 8192}, {**defaults, "net.core.somaxconn": "8192"}),
        "controller-2": ({}, {}),
        "broker-1": ({"vm.swappiness": 0, "vm.dirty_ratio": None}, {"vm.swappiness": "0", **rest}),
        "broker-2": (
            {"vm/swappiness": 9, "vm.dirty_bytes": 8192},
            {"vm/swappiness": "9", "vm.dirty_bytes": "8192", **rest},
        ),
    }
    report = {"report": {"container": ""}}
    hosts = {host: {"__kafka_report": report, "host_sysctl": given} for host, (given, _expected) in cases.items()}
    (tmp_path / "more.json").write_text(json.dumps({"all": {"hosts": hosts}}))
    (tmp_path / "show.yml").write_text(SHOW)
    options = (f"--inventory={tmp_path}/more.json", f"--limit={','.join(cases)}")
    done = validate(ROOT / "inventories/example", *options, playbook=str(tmp_path / "show.yml"))
    assert done.code == 0, done.output
    for host, (_given, expected) in cases.items():
        steps = json.loads((tmp_path / f"{host}.json").read_text())["host"]["steps"]
        [loaded] = [step["sysctl"]["settings"] for step in steps if "sysctl" in step]
        [declared] = [step["leftovers"]["declared"] for step in steps if "leftovers" in step]
        assert ({name: str(value) for name, value in loaded.items()}, sorted(declared)) == (expected, sorted(expected))


def test_an_older_cluster_is_told_what_it_would_gain_and_the_plan_explains_the_switch(replay):
    large = {
        "cpus": 16,
        "container": "",
        "is_shared": False,
        "manifest": {"tuning": "auto"},
        "buffer_limits": {"net.core.wmem_max": 4096},
    }
    changes = [Record("host_info", ["broker-*"], {"report": large})]
    declared = {"broker-3": {"kafka_host_properties": {"socket.send.buffer.bytes": 8192}}}
    kept = replay("playbooks/plan.yml", changes=changes, hosts=declared)
    assert kept.code == 0, kept.output
    said = " ".join(kept.output.split())
    assert "kafka_tuning = auto: keeps the defaults" in said
    assert "broker-3: socket.send.buffer.bytes = 8192: the kernel cuts it down" in said
    assert "[chosen]" not in said

    declared["broker-3"]["host_sysctl"] = {"net/core/wmem_max": 8192}
    switched = replay("playbooks/plan.yml", "-e", "kafka_tuning=fit", changes=changes, hosts=declared)
    assert switched.code == 0, switched.output
    said = " ".join(switched.output.split())
    assert "broker-1, broker-2, broker-3: num.io.threads = 16 [chosen] one for each of the 16 cores." in said
    assert "[not_tuned]" not in said
    assert "[socket_buffer_limit]" not in said


def test_values_that_stay_are_explained_on_the_screen_and_leave_the_document_alone(replay, tmp_path):
    loaded = {"properties": {"replica.selector.class": RACK_SELECTOR}}
    changes = [
        Record("host_info", ["broker-*"], {"report": {"manifest": {"tuning": "fit"}}}),
        Record("kafka_process_info", ["broker-*"], {"state": {**loaded, "disk": loaded}}),
    ]
    said, documents = [], []
    for run in (["playbooks/plan.yml"], ["site.yml", "--check", "--tags", "kafka"]):
        done = replay(*run, "-e", f"kafka_plan_file={tmp_path}/plan.json", changes=changes)
        assert done.code == 0, done.output
        said.append(" ".join(done.output.split()))
        documents.append(json.loads((tmp_path / "plan.json").read_text()))
    assert [output.count("socket.send.buffer.bytes = -1") for output in said] == [1, 1]
    assert [output.count(f"{RACK_SELECTOR} [chosen]") for output in said] == [1, 0]
    assert documents[0] == documents[1]
