"""Topics, users, ACLs and quotas, from Kafka's own records to declarations that change nothing."""

from __future__ import annotations

import json

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import Acl, parse_access
from ansible_collections.kraftops.kafka.plugins.module_utils._access.plan import Seen, plan_access
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.access import QuotaEntity
from ansible_collections.kraftops.kafka.plugins.module_utils._host.recorded_resources import read_resources
from tests.unit.plugins.module_utils._adoption.found import change, make_combined, write_metadata_log
from tests.unit.plugins.module_utils._adoption.test_found import check, make_secured
from tests.unit.plugins.module_utils._adoption.test_plan import adopt

NOTHING = {"end": [1, 1], "topics": [], "users": [], "acls": [], "quotas": []}
TOPIC = {"name": "orders", "partitions": 2, "replication_factor": 3, "config": {}}


def export(found, **resources):
    """Return the declarations, which must be valid, and the printed text."""
    plan = adopt(change(found, "bus-2", resources={**NOTHING, **resources}))
    variables = {}
    for name in plan.files.keys() & {"kafka_topics.yml", "kafka_users.yml"}:
        variables |= plan.files[name]["kafka"]["vars"]
    # The tag that keeps braces text exists only in the files, which tests/unit/playbooks/test_adopt.py reads.
    assert check(found, **json.loads(json.dumps(variables).replace("{{", "((")))["problems"] == []
    return variables, "\n".join(plan.lines)


def test_what_the_log_leaves_is_declared_and_changes_nothing(tmp_path):
    resources = read_resources(write_metadata_log(tmp_path))
    assert "s3same" not in str(resources)
    variables, said = export(make_secured(), **resources)
    assert variables.pop("kafka_topics") == [{**TOPIC, "config": {"retention.ms": 1000}}]
    assert variables == {
        "kafka_users": {"shop": {"keep_password": True, "quota": {"producer_byte_rate": 1024}}},
        "kafka_acls": [
            {"principal": "shop", "operation": "read", "group": "{{ 6 + 7 }}"},
            {"principal": "shop", "operation": "write", "topic": "orders*", "permission": "deny"},
        ],
        "kafka_quotas": [{"user": "*", "client_id": "{% export", "quota": {"request_percentage": 12.5}}],
    }
    assert "User:shop may create tokens user" in said
    quotas = {
        QuotaEntity("shop"): {"producer_byte_rate": 1024.0},
        QuotaEntity("*", "{% export"): {"request_percentage": 12.5},
    }
    seen = Seen(frozenset(["shop"]), frozenset(), frozenset(Acl(*acl) for acl in resources["acls"]), quotas)
    assert plan_access(parse_access(*variables.values()), seen).lines == []


@pytest.mark.parametrize(
    "acl",
    [
        ["User:shop", "topic", "literal", "orders*", "read", "allow", "*"],
        ["User:shop", "group", "prefixed", "*", "read", "allow", "*"],
        ["Team:shop", "topic", "literal", "orders", "read", "allow", "*"],
        ["User:CN=shop, O=Acme", "topic", "literal", "orders", "read", "allow", "*"],
        ["User:shop", "topic", "literal", "orders", "read", "allow", "::1"],
        ["User:shop", "topic", "literal", "orders", "read", "allow", "app.example.test"],
        ["User:admin", "topic", "literal", "orders", "read", "deny", "*"],
    ],
)
def test_an_acl_that_would_become_another_or_be_rejected_is_only_named(acl):
    variables, said = export(make_secured(), acls=[acl])
    assert variables == {}
    assert str(Acl(*acl)) in said


def test_of_two_opposite_acls_the_denial_is_declared():
    acls = [["User:shop", "topic", "literal", "orders", "read", permission, "*"] for permission in ("allow", "deny")]
    assert [acl["permission"] for acl in export(make_secured(), acls=acls)[0]["kafka_acls"]] == ["deny"]


@pytest.mark.parametrize(("make", "name"), [(make_secured, "*"), (make_secured, ""), (make_combined, "export")])
def test_a_quota_that_would_limit_others_or_be_rejected_is_only_named(make, name):
    variables, said = export(make(), quotas=[{"entity": {"client_id": name}, "quota": {"request_percentage": 5.0}}])
    assert variables == {}
    assert f"client_id '{name}'" in said


def test_a_thousand_topics_with_settings_that_cannot_be_declared():
    config = {"min.insync.replicas": "3", "leader.replication.throttled.replicas": "*", "acme.tier": "1"}
    topics = [{**TOPIC, "name": f"t{number}", "config": config} for number in range(999)]
    topics += [{**TOPIC, "replication_factor": None}, {**TOPIC, "name": "__consumer_offsets"}]
    variables, said = export(make_combined(), topics=topics)
    assert variables["kafka_topics"][-2:] == [
        {"name": "t998", "partitions": 2, "replication_factor": 3},
        {"name": "orders", "partitions": 2},
    ]
    assert "kafka_topics.yml: 1000 topics" in said.replace(",", "")
    assert said.count("t19 and 979 more") == 3


def test_the_newest_readable_log_counts(tmp_path):
    found = change(make_combined(), "bus-1", resources=read_resources(str(tmp_path)))
    assert "no metadata log could be read: bus-1" in " ".join(adopt(found).lines)
    found = change(found, "bus-3", resources={**NOTHING, "end": [2, 0], "topics": [TOPIC]})
    assert len(export(found)[0]["kafka_topics"]) == 1
