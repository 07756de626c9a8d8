# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the components of a host with their desired state, step by step, with the code that would change them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._artifact.install import InstallError
from .._base.errors import InputError
from .._base.text import shorten_names
from . import (
    artifact_install,
    certificates,
    config_files,
    file_contexts,
    firewall_rules,
    grafana_data_source,
    grafana_password,
    grafana_secret_key,
    host_metrics,
    jmx_rules,
    kafka_found_secrets,
    kafka_storage,
    leftovers,
    prometheus_reload,
    prometheus_usage,
    search_index_template,
    system,
    systemd_units,
)
from .step import ComparedStep, Result, StepError, describe_error

CHANGED_LINE = re.compile("; (?=[-+])")
# What the planner needs to know about a step that differs.
DETAILS = ("changed_files", "held", "reasons", "trusted")


@dataclass(frozen=True)
class Kind:
    """A kind of step: the options that are compared, which are those of its module, and how."""

    options: Mapping[str, Any]
    compare: Callable[[AnsibleModule], Result]
    describe: Callable[[Mapping[str, Any], Result], list[str]]
    has_module: bool = True
    """Whether the collection has a module of this name. Otherwise Ansible's own modules make what is `missing`."""
    answers: tuple[str, ...] = ()
    """What `register` keeps of its result: only what is the same before and after the step."""
    halts: Callable[[Result], bool] = lambda _result: False
    """Whether the following steps must wait for a later run."""


def describe_files(arguments: Mapping[str, Any], result: Result) -> list[str]:
    """Return a line for each file that would be written, changed or removed; only their number if all are new.

    With --diff, every file is named, and its changed lines follow it.
    """
    texts = {item["path"]: item["text"] for item in result["written"]}
    new = {item["after_header"] for item in result["diff"] if item["before_header"] != item["after_header"]}
    removed = [f"remove {path}" for path in result["removed_files"]]
    if len(new.intersection(result["changed_files"])) == len(arguments["files"]) > 1 and not result["contents"]:
        return [f"write {len(arguments['files'])} new files", *removed]
    lines = []
    for path in result["changed_files"]:
        if path in new or path not in texts:
            lines.append(f"write {path}" if path in new else f"change {path}: owner or mode")
        else:
            changes = texts[path].removeprefix(f"{path}: ") if result["contents"] else ""
            lines.append("\n  ".join([f"change {path}", *filter(None, CHANGED_LINE.split(changes))]))
    return lines + [f"set up the directory {path}" for path in result["created"]] + removed


def describe_artifact(arguments: Mapping[str, Any], result: Result) -> list[str]:
    """Return what would be installed, and why if it is there already."""
    label = f"install {arguments['component']} {arguments['version']}"
    return [label if result["reason"] == "absent" else f"{label}: {result['reason']}"]


def describe_storage(arguments: Mapping[str, Any], result: Result) -> list[str]:
    """Return the directories that would be formatted, or the stage that the manifest would get."""
    formatted = result["formatted"]
    return [f"format {', '.join(formatted)}"] if formatted else [f"update the manifest (stage {arguments['stage']})"]


def describe_account(_arguments: Mapping[str, Any], result: Result) -> list[str]:
    """Return the user and group that would be created."""
    return [f"create {', '.join(result['missing'])}"]


def compare_data_source(step: AnsibleModule) -> Result:
    """Return a data source that does not work as a difference, so that its role runs and reports it."""
    result = grafana_data_source.check_data_source(step)
    return {**result, "changed": not result["healthy"]}


def refuse_step(step: AnsibleModule) -> Result:
    """Fail with the message of the step."""
    raise StepError(step.params["msg"])


SYSTEM: dict[str, Any] = {"has_module": False, "answers": ("missing",)}
KINDS = {
    "account": Kind(system.ACCOUNT, system.compare_account, describe_account, **SYSTEM),
    "artifact_install": Kind(
        artifact_install.ARGUMENTS,
        lambda step: artifact_install.install_component(step.params, check_mode=True),
        describe_artifact,
        answers=("available",),
    ),
    "config_files": Kind(
        config_files.ARGUMENTS,
        lambda step: {**config_files.write_files(step, step.params), "contents": step._diff},
        describe_files,
    ),
    "fail": Kind({"msg": {"type": "str", "required": True}}, refuse_step, lambda _arguments, _result: []),
    "file_contexts": Kind(
        file_contexts.ARGUMENTS, file_contexts.set_contexts, lambda _arguments, result: result["actions"]
    ),
    "firewall_rules": Kind(
        firewall_rules.ARGUMENTS, firewall_rules.settle_rules, lambda _arguments, result: result["actions"]
    ),
    "grafana_data_source_info": Kind(
        grafana_data_source.ARGUMENTS, compare_data_source, lambda _arguments, result: [result["msg"]]
    ),
    # Grafana blocks a user after a few refused logins, so nothing else tries one.
    "grafana_password": Kind(
        grafana_password.ARGUMENTS,
        grafana_password.set_password,
        lambda arguments, result: [f"set the password of {arguments['user']}: {result['login']}"],
        halts=lambda result: result["login"] not in ("accepted", "refused, then set", grafana_password.NOT_TRIED),
    ),
    "grafana_secret_key": Kind(
        grafana_secret_key.ARGUMENTS,
        grafana_secret_key.keep_key,
        lambda arguments, _result: [f"write {arguments['path']}"],
        answers=("available",),
    ),
    "group": Kind(system.GROUP, system.compare_group, describe_account, **SYSTEM),
    "group_info": Kind(
        system.GROUP,
        lambda step: {"changed": False, "exists": not system.compare_group(step)["missing"]},
        lambda _arguments, _result: [],
        has_module=False,
        answers=("exists",),
    ),
    "host_metrics": Kind(
        host_metrics.ARGUMENTS, host_metrics.write_metrics, lambda arguments, _result: [f"write {arguments['path']}"]
    ),
    "jmx_rules": Kind(
        jmx_rules.ARGUMENTS, jmx_rules.write_rules, lambda arguments, _result: [f"write {arguments['path']}"]
    ),
    "kafka_certificates": Kind(
        certificates.ARGUMENTS,
        certificates.keep_certificates,
        lambda arguments, result: (
            [f"write {arguments['trust']}"] * result["trusted"]
            + [f"issue {path}: {reason}" for path, reason in result["reasons"].items()]
            or ["correct the access to certificates"]
        ),
    ),
    "kafka_found_secrets": Kind(
        kafka_found_secrets.ARGUMENTS,
        kafka_found_secrets.keep_secrets,
        lambda _arguments, result: [f"write {path}" for path in result["changed_files"]],
    ),
    "kafka_storage": Kind(kafka_storage.ARGUMENTS, kafka_storage.reach_stage, describe_storage),
    "leftovers": Kind(leftovers.ARGUMENTS, leftovers.warn_leftovers, lambda _arguments, _result: [], has_module=False),
    "packages": Kind(
        system.PACKAGES,
        system.compare_packages,
        lambda _arguments, result: [f"install {shorten_names(result['missing'])}"],
        has_module=False,
        answers=("missing", "manager", "mask"),
    ),
    "prometheus_reload": Kind(
        prometheus_reload.ARGUMENTS,
        prometheus_reload.reload_files,
        lambda arguments, _result: [f"reload the program at {arguments['url']}"],
    ),
    "prometheus_usage": Kind(
        prometheus_usage.ARGUMENTS, prometheus_usage.read_usage, lambda _arguments, _result: [], has_module=False
    ),
    "search_index_template": Kind(
        search_index_template.ARGUMENTS,
        search_index_template.put_template,
        lambda arguments, result: [f"update the index template {arguments['name']} at {result['url']}"],
        halts=lambda result: not result["reachable"],
    ),
    "sysctl": Kind(system.SETTINGS, system.compare_settings, lambda _arguments, result: result["missing"], **SYSTEM),
    "systemd_units": Kind(
        systemd_units.ARGUMENTS, systemd_units.settle_units, lambda _arguments, result: result["actions"]
    ),
}
KINDS["apt"] = KINDS["packages"]


def compare_component(module: AnsibleModule, steps: Iterable[Mapping[str, Any]]) -> Result:
    """Return how a component differs: `changed`, `lines` for people, and by kind the `steps` that differ or hold files back."""
    found: Result = {"changed": False, "lines": [], "steps": {}}
    for step, name in ((entry, key) for entry in steps for key in entry if key != "register"):
        try:
            arguments = complete_arguments(name, step[name])
            result = compare_step(module, name, arguments)
        except StepError as problem:
            # The role meets the same problem, and reports it where it can say what it means for the run.
            found["changed"] = True
            add_details(found["steps"].setdefault(name, {}), {"changed": True})
            found["lines"].append(str(problem))
            continue
        if result["changed"]:
            found["changed"] = True
            found["lines"] += KINDS[name].describe(arguments, result)
        if result["changed"] or result.get("held"):
            add_details(found["steps"].setdefault(name, {}), result)
        if "usage" in result:
            found["usage"] = result["usage"]
        if "register" in step:
            found["registered"] = {key: result[key] for key in KINDS[name].answers}
        if KINDS[name].halts(result):
            break
    return found


def add_details(known: Result, result: Result) -> None:
    """Add the result of a step to that of the earlier steps of its kind."""
    for key in (key for key in ("changed", *DETAILS) if key in result):
        value = result[key]
        known[key] = [*known.get(key, []), *value] if isinstance(value, list) else known.get(key) or value


def complete_arguments(name: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments of a step with the defaults of its module; raise StepError if they are not valid."""
    if name not in KINDS:
        raise StepError(f"unknown step {name}; the steps are {', '.join(KINDS)}")
    checked = ArgumentSpecValidator(KINDS[name].options).validate(dict(arguments))
    if checked.error_messages:
        raise StepError(f"{name}: {'; '.join(checked.error_messages)}")
    return dict(checked.validated_parameters)


def compare_step(module: AnsibleModule, name: str, arguments: dict[str, Any]) -> Result:
    """Return the result of a step in check mode; raise StepError if it would fail."""
    try:
        return KINDS[name].compare(ComparedStep(module, arguments))
    except (InputError, InstallError) as problem:
        raise StepError(str(problem)) from problem
    except OSError as problem:
        raise StepError(describe_error(problem)) from problem
