# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check existing users: the roles create missing ones, and never change existing ones."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from .._base.next_step import AGAIN, NO_TAGS, NextStep
from .._base.problems import Obstacle, Problem

Report = dict[str, Any]

KAFKA = "kafka"
# As the role host creates it.
HOME, SHELL = "/nonexistent", "/usr/sbin/nologin"
NO_LOGIN = ("nologin", "false", "sync", "true")
KEEP = "Rename or remove it, or set host_keep_kafka_user: true to run Kafka as this user, unchanged"


def check_kafka_user(node: dict[str, Any], report: Report) -> tuple[list[Problem], list[Problem]]:
    """Return problems and warnings about the user and the group kafka. On a host that is already set up, only wrong ids are problems."""
    name, user, group = node["name"], report["users"].get(KAFKA), report["groups"].get(KAFKA)
    fixed = compare_ids(node, user, group)
    other = describe_oddities(user) if user else []
    keep = node.get("keep_kafka_user", False)
    problems, warnings = [], []
    if (fixed or (other and not report["manifest"])) and not keep:
        why = f"already exists with settings that differ from this collection's: {', '.join(fixed + other)}"
        problems.append(Problem(name, "user", KAFKA, why, KEEP))
    elif other and not keep:
        why = f"has changed: {', '.join(other)}; the run does not change it back"
        warnings.append(Problem(name, "user", KAFKA, why, "Restore it (usermod), or set host_keep_kafka_user: true"))
    if group and group["members"]:
        why = f"has members other than Kafka's user: {', '.join(group['members'])}; they can read Kafka's settings and logs"
        warnings.append(Problem(name, "group", KAFKA, why, "Remove them from the group unless this is intended"))
    return problems, warnings


def check_tags(name: str, report: Report, run: Collection[str], skipped: Collection[str]) -> list[Problem]:
    """Return a problem if the tags of a run leave out the role host on a host without its user kafka, which the other roles need."""
    chosen = bool({"all", "host"} & {*run}) and "host" not in skipped
    if chosen or report["users"].get(KAFKA) or "kafka" in skipped or not {"all", "kafka"} & {*run}:
        return []
    why = "does not exist yet, and the tags of this run leave out the role that creates it"
    step = NextStep("Run again without tags", AGAIN, tags=NO_TAGS)
    return [Obstacle(name, "user", KAFKA, why, "Run again without --tags, or add the tag host", step)]


def compare_ids(node: dict[str, Any], user: Any, group: Any) -> list[str]:
    """Describe ids that differ from the declared ones. They cannot change while files belong to them."""
    wanted_user, wanted_group = node.get("kafka_uid", 0), node.get("kafka_gid", 0)
    found = []
    if user and user["uid"] == 0:
        found.append("uid 0 (root)")
    elif user and wanted_user and user["uid"] != wanted_user:
        found.append(f"uid {user['uid']}, but host_kafka_uid is {wanted_user}")
    if group and wanted_group and group["gid"] != wanted_group:
        found.append(f"gid {group['gid']}, but host_kafka_gid is {wanted_group}")
    return found


def describe_oddities(user: dict[str, Any]) -> list[str]:
    """Describe how a user kafka differs from ours."""
    found = [] if user["group"] == KAFKA else [f"uid {user['uid']} with the primary group {user['group']}"]
    found += [] if user["home"] == HOME else [f"home {user['home']}"]
    return found + ([] if user["shell"] == SHELL else [f"shell {user['shell']}"])


def check_other_users(name: str, users: list[str], report: Report) -> tuple[list[Problem], list[Problem]]:
    """Return problems and warnings about the users of exporters and monitoring; packages create some of them too."""
    problems, warnings = [], []
    for user, found in ((user, report["users"][user]) for user in users if user in report["users"] and user != KAFKA):
        if found["uid"] == 0 or found["group"] != user:
            kind = "uid 0" if found["uid"] == 0 else f"the primary group {found['group']}"
            why = f"already exists with {kind}; the service needs a dedicated user with a group of the same name"
            problems.append(Problem(name, "user", user, why, "Rename or remove it"))
        elif found["shell"].rsplit("/", 1)[-1] not in NO_LOGIN:
            why = f"already exists with the shell {found['shell']}; left unchanged, and the service runs as this user"
            warnings.append(Problem(name, "user", user, why, "Rename or remove it if it is a person's account"))
    return problems, warnings
