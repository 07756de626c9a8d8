# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the errors in the additions to Prometheus that can be detected without a host or promtool."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional

from . import rule_text
from .additions import (
    CONFIG_FOLDER,
    INLINE_FILE,
    INLINE_GROUP,
    JOBS,
    REMOTE_WRITE,
    RULE_FILES,
    RULES,
    Additions,
    Entries,
    RuleFile,
)
from .config_secrets import list_values

RULE_KEYS = ("alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations")
RULE_FILE = "Use a file with `groups`, each with a `name` and `rules`, or narrow the pattern"


class Fault(NamedTuple):
    """A problem with a variable or one of its entries. No part of it is a secret."""

    variable: str
    value: Optional[str]
    why: str
    fix: str


@dataclass(frozen=True)
class Taken:
    """What the collection uses itself."""

    jobs: Collection[str]
    groups: Collection[str]
    files: Collection[str]
    targets: str
    """The folder whose *.json files the role removes; empty for an existing Prometheus."""


def find_faults(added: Additions, taken: Taken) -> Iterator[Fault]:
    """Yield all faults."""
    for why, fix in _check_rules(added.rules):
        yield Fault(RULES, None, why, fix)
    if added.rules and (INLINE_FILE in taken.files or INLINE_GROUP in taken.groups):
        why = f"these rules need the file name {INLINE_FILE} and the group name {INLINE_GROUP}, but prometheus_content_dir uses one"
        yield Fault(RULES, None, why, "Rename that file or group in prometheus_content_dir")
    yield from _check_files(added, taken)
    yield from _check_jobs(added.jobs, taken)
    yield from _check_remote_write(added.remote_write)


def _check_rules(rules: list[Any]) -> Iterator[tuple[str, str]]:
    for index, rule in enumerate(rules):
        name = rule.get("alert") or rule.get("record") if isinstance(rule, dict) else ""
        label = f"rule {index + 1} ({name})" if name else f"rule {index + 1}"
        if rule in rules[:index]:
            yield f"{label} is the same as rule {rules.index(rule) + 1}", "Remove one of them"
        else:
            yield from ((f"{label} {why}", fix) for why, fix in _check_rule(rule))


def _check_rule(rule: Any) -> Iterator[tuple[str, str]]:
    if not isinstance(rule, dict):
        yield "is not a mapping", "Write it as {alert: Name, expr: ...}"
        return
    if "rules" in rule or "groups" in rule:
        yield "is a group of rules", f"List the rules themselves, or put the groups into a file of {RULE_FILES}"
        return
    if bool(rule.get("alert")) == bool(rule.get("record")):
        yield "must have either `alert` or `record`", "Set one of them to its name"
    if rule.get("expr") in (None, ""):
        yield "has no `expr`", "Set it to a PromQL expression"
    if unknown := [str(key) for key in rule if key not in RULE_KEYS]:
        yield f"has unknown keys: {', '.join(unknown)}", f"Valid keys are {', '.join(RULE_KEYS)}"
    for key in ("for", "keep_firing_for"):
        if rule.get(key) not in (None, 0, "0") and not rule_text.DURATION.fullmatch(str(rule[key])):
            yield f"has `{key}: {rule[key]}`, which is not a duration", "Use a duration such as 5m or 1h30m"
    for key in ("labels", "annotations"):
        texts = rule.get(key) or {}
        if not isinstance(texts, dict) or any(isinstance(text, (dict, list)) for text in texts.values()):
            yield f"has `{key}` that are not a mapping of strings", "Quote each value that begins with a brace"


def _check_files(added: Additions, taken: Taken) -> Iterator[Fault]:
    for pattern in (pattern for pattern, files in added.matches.items() if not files):
        yield Fault(RULE_FILES, None, f"{pattern} matches no file on the control node", "Correct it, or remove it")
    names = dict.fromkeys(taken.files, "a file of prometheus_content_dir")
    groups = dict.fromkeys(taken.groups, "one of the collection's groups")
    groups.update({INLINE_GROUP: f"the group of {RULES}"} if added.rules else {})
    for file in added.files:
        if file.name in names:
            why = f"{file.path} and {names[file.name]} would both become {file.name} on the host"
            yield Fault(RULE_FILES, None, why, "Rename one of them")
        names.setdefault(file.name, file.path)
        if fault := _find_wrong_form(file):
            yield Fault(RULE_FILES, None, f"{file.path} is not a rule file: {fault}", RULE_FILE)
            continue
        for group in file.document["groups"]:
            name = str(group["name"])
            if name in groups:
                why = f"{file.path}: the group {name} has the same name as {groups[name]}"
                yield Fault(RULE_FILES, None, why, "Rename it")
            groups.setdefault(name, f"a group in {file.path}")
            for why, fix in _check_rules(group.get("rules") or []):
                yield Fault(RULE_FILES, None, f"{file.path}: group {name}: {why}", fix)


def _find_wrong_form(file: RuleFile) -> str:
    if file.fault:
        return file.fault
    if not isinstance(file.document, dict) or not isinstance(file.document.get("groups"), list):
        return "it has no list `groups`"
    if len(file.document) > 1:
        return "it has keys other than `groups`"
    for number, group in enumerate(file.document["groups"], 1):
        if not isinstance(group, dict) or not group.get("name") or not isinstance(group.get("rules") or [], list):
            return f"group {number} has no `name`, or its `rules` are not a list"
    return ""


def _check_jobs(jobs: Entries, taken: Taken) -> Iterator[Fault]:
    names = [job.get("job_name") for job in jobs]
    for index, (name, job) in enumerate(zip(names, jobs)):
        if not name or not isinstance(name, (str, int)):
            yield Fault(JOBS, None, f"job {index + 1} has no `job_name`", "Give it a name")
            continue
        if name in taken.jobs:
            fix = f"Rename it, or remove it if it has the same targets; the collection has {', '.join(sorted(taken.jobs))}"
            yield Fault(JOBS, str(name), "the name of one of the collection's jobs", fix)
        elif name in names[:index]:
            yield Fault(JOBS, str(name), "two jobs have this name", "Rename one of them")
        for keys, path in list_values(job) if taken.targets else ():
            is_target_file = keys == ("file_sd_configs", "files") and str(path).endswith(".json")
            if is_target_file and posixpath.dirname(posixpath.join(CONFIG_FOLDER, path)) == taken.targets:
                why = f"reads {path}, but each run removes other *.json files from prometheus_targets_dir"
                yield Fault(JOBS, str(name), why, "Use another folder, such as /etc/prometheus/file_sd")


def _check_remote_write(entries: Entries) -> Iterator[Fault]:
    """Yield the faults by position, because an address may be secret."""
    names = [entry.get("name") for entry in entries]
    for index, entry in enumerate(entries):
        if not str(entry.get("url")).startswith(("http://", "https://")):
            why = f"entry {index + 1} has no `url` that begins with http:// or https://"
            yield Fault(REMOTE_WRITE, None, why, "Set it to the address of the receiver")
        # promtool accepts this, but Prometheus does not start with it.
        elif entry in entries[:index]:
            why = f"entry {index + 1} is the same as entry {entries.index(entry) + 1}"
            yield Fault(REMOTE_WRITE, None, why, "Remove one of them")
        elif names[index] and names[index] in names[:index]:
            yield Fault(REMOTE_WRITE, str(names[index]), "two entries have this name", "Rename one of them")
