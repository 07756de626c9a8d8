"""The inventory that the adopt playbook writes, as Ansible reads it again."""

from __future__ import annotations

import json

from ansible_collections.kraftops.kafka.plugins.module_utils._host.recorded_resources import read_resources
from tests.lab.answers import Record
from tests.unit.plugins.module_utils._adoption.found import write_metadata_log
from tests.unit.plugins.module_utils._adoption.test_found import make_secured

SHOW = """
- ansible.builtin.import_playbook: kraftops.kafka.validate
- hosts: broker-1
  gather_facts: false
  tasks:
    - kraftops.kafka.json_document:
        path: "{{ playbook_dir }}/read.json"
        content: {acls: "{{ [] + kafka_acls }}", quotas: "{{ kafka_quotas }}", users: "{{ kafka_users }}"}
"""


def test_names_with_braces_stay_text(replay, validate, tmp_path):
    resources, folder = read_resources(write_metadata_log(tmp_path)), tmp_path / "payments"
    resources["users"].append("{{who}}")
    answers = [
        Record(
            "kafka_installation_info",
            [host.replace("bus", "broker")],
            {"processes": [{**process, "resources": resources}]},
        )
        for host, process in make_secured().items()
    ]
    options = "-e", f"kafka_adopt_hosts=kafka_brokers kafka_adopt_inventory={folder}"
    adopted = replay("playbooks/adopt.yml", *options, added=answers)
    assert adopted.code == 0, adopted.output
    assert "may create tokens user User:{{ nobody }}" in adopted.said
    topic = "- {name: orders, partitions: 2, replication_factor: 3, config: {retention.ms: 1000}}\n"
    assert topic in (folder / "kafka_topics.yml").read_text()
    (tmp_path / "show.yml").write_text(SHOW)
    shown = validate(folder, playbook=str(tmp_path / "show.yml"))
    assert shown.code == 0, shown.output
    read = json.loads((tmp_path / "read.json").read_text())
    assert (read["acls"][0]["group"], read["quotas"][0]["client_id"]) == ("{{ 6 + 7 }}", "{% export")
    assert sorted(read["users"]) == ["shop", "{{who}}"]
