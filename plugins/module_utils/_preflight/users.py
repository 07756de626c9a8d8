# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check existing users: the roles create missing ones, and never change existing ones."""

from __future__ import annotations

from collections.abc import Collection

from .._base.next_step import AGAIN, NO_TAGS, NextStep
from .._base.problems import Advice, Obstacle, Problem
from .._model.model import Node
from .._results.host_report import HostGroup, HostReport, HostUser

KAFKA = "kafka"
# As the role host creates it.
HOME, SHELL = "/nonexistent", "/usr/sbin/nologin"
NO_LOGIN = ("nologin", "false", "sync", "true")
KEEP = "Rename or remove it, or set host_keep_kafka_user: true to run Kafka as this user, unchanged"


def check_kafka_user(node: Node, report: HostReport) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings about the user and the group kafka. On a host that is already set up, only wrong ids are problems."""
    name, user, group = node.name, report.get("users", {}).get(KAFKA), report.get("groups", {}).get(KAFKA)
    fixed = compare_ids(node, user, group)
    other = describe_oddities(user) if user else []
    keep = node.keep_kafka_user
    problems, warnings = [], []
    if (fixed or (other and not report["manifest"])) and not keep:
        why = f"already exists with settings that differ from this collection's: {', '.join(fixed + other)}"
        problems.append(Problem(name, "user", KAFKA, why, KEEP))
    elif other and not keep:
        why = f"has changed: {', '.join(other)}; the run does not change it back"
        fix = "Restore it (usermod), or set host_keep_kafka_user: true"
        warnings.append(Advice(name, "user", KAFKA, why, fix, "kafka_user_changed"))
    if group and group["members"]:
        why = f"has members other than Kafka's user: {', '.join(group['members'])}; they can read Kafka's settings and logs"
        fix = "Remove them from the group unless this is intended"
        warnings.append(Advice(name, "group", KAFKA, why, fix, "kafka_group_members"))
    return problems, warnings


def check_tags(name: str, report: HostReport, run: Collection[str], skipped: Collection[str]) -> list[Problem]:
    """Return a problem if the tags of a run leave out the role host on a host without its user kafka, which the other roles need."""
    chosen = bool({"all", "host"} & {*run}) and "host" not in skipped
    if (
        chosen
        or "users" not in report
        or report["users"].get(KAFKA)
        or "kafka" in skipped
        or not {"all", "kafka"} & {*run}
    ):
        return []
    why = "does not exist yet, and the tags of this run leave out the role that creates it"
    step = NextStep("Run again without tags", AGAIN, tags=NO_TAGS)
    return [Obstacle(name, "user", KAFKA, why, "Run again without --tags, or add the tag host", step)]


def compare_ids(node: Node, user: HostUser | None, group: HostGroup | None) -> list[str]:
    """Describe ids that differ from the declared ones. They cannot change while files belong to them."""
    wanted_user, wanted_group = node.kafka_uid, node.kafka_gid
    differences = []
    if user and user["uid"] == 0:
        differences.append("uid 0 (root)")
    elif user and wanted_user and user["uid"] != wanted_user:
        differences.append(f"uid {user['uid']}, but host_kafka_uid is {wanted_user}")
    if group and wanted_group and group["gid"] != wanted_group:
        differences.append(f"gid {group['gid']}, but host_kafka_gid is {wanted_group}")
    return differences


def describe_oddities(user: HostUser) -> list[str]:
    """Describe how a user kafka differs from ours."""
    oddities = [] if user["group"] == KAFKA else [f"uid {user['uid']} with the primary group {user['group']}"]
    oddities += [] if user["home"] == HOME else [f"home {user['home']}"]
    return oddities + ([] if user["shell"] == SHELL else [f"shell {user['shell']}"])


def check_other_users(name: str, users: list[str], report: HostReport) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings about the users of exporters and monitoring; packages create some of them too."""
    problems, warnings = [], []
    for user in users:
        account = report.get("users", {}).get(user)
        if account is None or user == KAFKA:
            continue
        if account["uid"] == 0 or account["group"] != user:
            kind = "uid 0" if account["uid"] == 0 else f"the primary group {account['group']}"
            why = f"already exists with {kind}; the service needs a dedicated user with a group of the same name"
            problems.append(Problem(name, "user", user, why, "Rename or remove it"))
        elif account["shell"].rsplit("/", 1)[-1] not in NO_LOGIN:
            why = f"already exists with the shell {account['shell']}; left unchanged, and the service runs as this user"
            fix = "Rename or remove it if it is a person's account"
            warnings.append(Advice(name, "user", user, why, fix, "service_user_shell"))
    return problems, warnings
