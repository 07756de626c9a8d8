"""Users that are there already."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.users import check_tags

NAME = "broker-1"
OURS = {"uid": 999, "gid": 999, "group": "kafka", "home": "/nonexistent", "shell": "/usr/sbin/nologin"}
KEEP = "Rename or remove it, or set host_keep_kafka_user: true to run Kafka as this user, unchanged."


def put(fleet: Any, values: dict[str, Any]) -> None:
    fleet.reports[NAME]["users"]["kafka"] = {**OURS, **values}


def findings(fleet: Any) -> tuple[list[str], list[str]]:
    result = fleet.preflight()
    return result["lines"]["problems"], result["lines"]["warnings"]


def test_our_own_user_is_no_news(fleet: Any) -> None:
    put(fleet, {})
    fleet.reports[NAME]["groups"]["kafka"] = {"gid": 999, "members": []}
    assert findings(fleet) == ([], [])


def test_somebody_else_s_user_is_refused(fleet: Any) -> None:
    put(fleet, {"uid": 5555, "gid": 5555, "group": "kafkagrp", "home": "/home/kafka", "shell": "/bin/bash"})
    what = "already exists with settings that differ from this collection's: uid 5555 with the primary group kafkagrp"
    what += ", home /home/kafka, shell /bin/bash"
    assert findings(fleet) == ([f"{NAME}: user = kafka: {what}. {KEEP}"], [])
    fleet.model["nodes"][NAME]["keep_kafka_user"] = True
    assert findings(fleet) == ([], [])


def test_on_a_host_of_ours_it_is_a_warning(running: Any) -> None:
    put(running, {"shell": "/bin/bash"})
    what = "has changed: shell /bin/bash; the run does not change it back"
    fix = "Restore it (usermod), or set host_keep_kafka_user: true."
    assert findings(running) == ([], [f"{NAME}: user = kafka: {what}. {fix} [kafka_user_changed]"])


@pytest.mark.parametrize("state", ["fleet", "running"])
def test_ids_are_never_changed_under_files(request: pytest.FixtureRequest, state: str) -> None:
    fleet = request.getfixturevalue(state)
    put(fleet, {})
    fleet.reports[NAME]["groups"]["kafka"] = {"gid": 999, "members": []}
    fleet.model["nodes"][NAME].update(kafka_uid=2000, kafka_gid=2001)
    what = "uid 999, but host_kafka_uid is 2000, gid 999, but host_kafka_gid is 2001"
    assert findings(fleet)[0] == [
        f"{NAME}: user = kafka: already exists with settings that differ from this collection's: {what}. {KEEP}"
    ]


def test_members_of_the_group_read_secrets(fleet: Any) -> None:
    fleet.reports[NAME]["groups"]["kafka"] = {"gid": 999, "members": ["app", "me"]}
    what = "has members other than Kafka's user: app, me; they can read Kafka's settings and logs"
    fix = "Remove them from the group unless this is intended."
    assert findings(fleet) == ([], [f"{NAME}: group = kafka: {what}. {fix} [kafka_group_members]"])


def test_users_of_monitoring(fleet: Any) -> None:
    fleet.add_monitor()["users"] = {
        "prometheus": {**OURS, "group": "prometheus", "home": "/var/lib/prometheus"},
        "grafana": {**OURS, "group": "nogroup", "shell": "/bin/false"},
        "alertmanager": {**OURS, "group": "alertmanager", "shell": "/bin/bash"},
    }
    group = "with the primary group nogroup; the service needs a dedicated user with a group of the same name. Rename or remove it."
    shell = "with the shell /bin/bash; left unchanged, and the service runs as this user"
    assert findings(fleet) == (
        [f"monitor-1: user = grafana: already exists {group}"],
        [
            f"monitor-1: user = alertmanager: already exists {shell}. Rename or remove it if it is a person's account. [service_user_shell]"
        ],
    )


@pytest.mark.parametrize(
    ("run", "skipped", "missing"),
    [
        (["all"], [], False),
        (["kafka"], [], True),
        (["kafka", "host"], [], False),
        (["all"], ["host"], True),
        (["exporters"], [], False),
        (["all"], ["host", "kafka"], False),
    ],
)
def test_a_new_host_is_not_set_up_without_its_user(run: list[str], skipped: list[str], missing: bool) -> None:
    problems = check_tags(NAME, {"users": {}}, run, skipped)
    assert ["Run again without --tags" in problem.fix for problem in problems] == [True] * missing
    assert check_tags(NAME, {"users": {"kafka": OURS}}, run, skipped) == []
