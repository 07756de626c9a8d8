# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the components of a host with their desired state, step by step, with the code that would change them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Generic, Literal, TypeVar

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._artifact.install import InstallError
from .._base.errors import InputError
from .._base.text import shorten_names
from .._results.components import ComparedComponent, StepAnswers, StepDetails, StepResult
from .._results.config_files import ConfigFilesResult
from .._results.task import TaskResult
from . import (
    artifact_install,
    certificates,
    config_files,
    disk_reserve,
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
from .step import ActionsResult, ComparedStep, StepError, describe_error

CHANGED_LINE = re.compile("; (?=[-+])")

Options = TypeVar("Options")
Result = TypeVar("Result")


@dataclass(frozen=True)
class Kind(Generic[Options, Result]):
    """A kind of step: the options that are compared, which are those of its module, and how."""

    options: Mapping[str, Any]
    compare: Callable[[AnsibleModule], Result]
    describe: Callable[[Options, Result], list[str]]
    has_module: bool = True
    """Whether the collection has a module of this name. Otherwise Ansible's own modules make what is `missing`."""
    answers: tuple[Literal["missing", "manager", "mask", "exists", "available"], ...] = ()
    """What `register` keeps of its result: only what is the same before and after the step."""
    halts: Callable[[Result], bool] = lambda _result: False
    """Whether the following steps must wait for a later run."""

    def pick_answers(self, result: StepAnswers) -> StepAnswers:
        """Return what `register` keeps of a result."""
        answers: StepAnswers = {}
        for key in self.answers:
            if key in result:
                answers[key] = result[key]
        return answers


class ComparedFiles(ConfigFilesResult, total=False):
    """The result of config_files, and whether --diff asks for the changed lines."""

    contents: bool


def describe_files(arguments: config_files.FilesOptions, result: ComparedFiles) -> list[str]:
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


def describe_artifact(arguments: artifact_install.InstallOptions, result: artifact_install.InstallResult) -> list[str]:
    """Return what would be installed, and why if it is there already."""
    label = f"install {arguments['component']} {arguments['version']}"
    return [label if result["reason"] == "absent" else f"{label}: {result['reason']}"]


def describe_storage(arguments: kafka_storage.StorageOptions, result: kafka_storage.StorageResult) -> list[str]:
    """Return the directories that would be formatted, or the stage that the manifest would get."""
    formatted = result["formatted"]
    return [f"format {', '.join(formatted)}"] if formatted else [f"update the manifest (stage {arguments['stage']})"]


def describe_account(_arguments: object, result: system.SystemResult) -> list[str]:
    """Return the user and group that would be created."""
    return [f"create {', '.join(result['missing'])}"]


def compare_data_source(step: AnsibleModule) -> grafana_data_source.DataSourceResult:
    """Return a data source that does not work as a difference, so that its role runs and reports it."""
    result = grafana_data_source.check_data_source(step)
    return {**result, "changed": not result["healthy"]}


def refuse_step(step: AnsibleModule) -> TaskResult:
    """Fail with the message of the step."""
    raise StepError(step.params["msg"])


# The types in brackets let mypy check each row. The options are `object` where the description does not read them.
KINDS: dict[str, Kind[Any, Any]] = {
    "account": Kind[object, system.SystemResult](
        system.ACCOUNT, system.compare_account, describe_account, has_module=False, answers=("missing",)
    ),
    "artifact_install": Kind[artifact_install.InstallOptions, artifact_install.InstallResult](
        artifact_install.ARGUMENTS,
        lambda step: artifact_install.install_component(step.params, check_mode=True),
        describe_artifact,
        answers=("available",),
    ),
    "config_files": Kind[config_files.FilesOptions, ComparedFiles](
        config_files.ARGUMENTS,
        lambda step: {**config_files.write_files(step, step.params), "contents": step._diff},
        describe_files,
    ),
    "disk_reserve": Kind[object, ActionsResult](
        disk_reserve.ARGUMENTS, disk_reserve.keep_reserves, lambda _arguments, result: result["actions"]
    ),
    "fail": Kind[object, TaskResult](
        {"msg": {"type": "str", "required": True}}, refuse_step, lambda _arguments, _result: []
    ),
    "file_contexts": Kind[object, ActionsResult](
        file_contexts.ARGUMENTS, file_contexts.set_contexts, lambda _arguments, result: result["actions"]
    ),
    "firewall_rules": Kind[object, ActionsResult](
        firewall_rules.ARGUMENTS, firewall_rules.settle_rules, lambda _arguments, result: result["actions"]
    ),
    "grafana_data_source_info": Kind[object, grafana_data_source.DataSourceResult](
        grafana_data_source.ARGUMENTS, compare_data_source, lambda _arguments, result: [result["msg"]]
    ),
    # Grafana blocks a user after a few refused logins, so nothing else tries one.
    "grafana_password": Kind[grafana_password.PasswordOptions, grafana_password.PasswordResult](
        grafana_password.ARGUMENTS,
        grafana_password.set_password,
        lambda arguments, result: [f"set the password of {arguments['user']}: {result['login']}"],
        halts=lambda result: result["login"] not in ("accepted", "refused, then set", grafana_password.NOT_TRIED),
    ),
    "grafana_secret_key": Kind[grafana_secret_key.KeyOptions, grafana_secret_key.KeyResult](
        grafana_secret_key.ARGUMENTS,
        grafana_secret_key.keep_key,
        lambda arguments, _result: [f"write {arguments['path']}"],
        answers=("available",),
    ),
    "group": Kind[object, system.SystemResult](
        system.GROUP, system.compare_group, describe_account, has_module=False, answers=("missing",)
    ),
    "group_info": Kind[object, system.SystemResult](
        system.GROUP,
        lambda step: {"changed": False, "exists": not system.compare_group(step)["missing"]},
        lambda _arguments, _result: [],
        has_module=False,
        answers=("exists",),
    ),
    "host_metrics": Kind[host_metrics.MetricsOptions, host_metrics.MetricsResult](
        host_metrics.ARGUMENTS, host_metrics.write_metrics, lambda arguments, _result: [f"write {arguments['path']}"]
    ),
    "jmx_rules": Kind[jmx_rules.RulesOptions, jmx_rules.RulesResult](
        jmx_rules.ARGUMENTS, jmx_rules.write_rules, lambda arguments, _result: [f"write {arguments['path']}"]
    ),
    "kafka_certificates": Kind[certificates.CertificatesOptions, certificates.CertificatesResult](
        certificates.ARGUMENTS,
        certificates.keep_certificates,
        lambda arguments, result: (
            [f"write {arguments['trust']}"] * result["trusted"]
            + [f"issue {path}: {reason}" for path, reason in result["reasons"].items()]
            or ["correct the access to certificates"]
        ),
    ),
    "kafka_found_secrets": Kind[object, kafka_found_secrets.SecretsResult](
        kafka_found_secrets.ARGUMENTS,
        kafka_found_secrets.keep_secrets,
        lambda _arguments, result: [f"write {path}" for path in result["changed_files"]],
    ),
    "kafka_storage": Kind[kafka_storage.StorageOptions, kafka_storage.StorageResult](
        kafka_storage.ARGUMENTS, kafka_storage.reach_stage, describe_storage
    ),
    "leftovers": Kind[object, TaskResult](
        leftovers.ARGUMENTS, leftovers.warn_leftovers, lambda _arguments, _result: [], has_module=False
    ),
    "packages": Kind[object, system.SystemResult](
        system.PACKAGES,
        system.compare_packages,
        lambda _arguments, result: [f"install {shorten_names(result['missing'])}"],
        has_module=False,
        answers=("missing", "manager", "mask"),
    ),
    "prometheus_reload": Kind[prometheus_reload.ReloadOptions, prometheus_reload.ReloadResult](
        prometheus_reload.ARGUMENTS,
        prometheus_reload.reload_files,
        lambda arguments, _result: [f"reload the program at {arguments['url']}"],
    ),
    "prometheus_usage": Kind[object, TaskResult](
        prometheus_usage.ARGUMENTS, prometheus_usage.read_usage, lambda _arguments, _result: [], has_module=False
    ),
    "search_index_template": Kind[search_index_template.TemplateOptions, search_index_template.TemplateResult](
        search_index_template.ARGUMENTS,
        search_index_template.put_template,
        lambda arguments, result: [f"update the index template {arguments['name']} at {result['url']}"],
        halts=lambda result: not result["reachable"],
    ),
    "sysctl": Kind[object, system.SystemResult](
        system.SETTINGS,
        system.compare_settings,
        lambda _arguments, result: result["missing"],
        has_module=False,
        answers=("missing",),
    ),
    "systemd_units": Kind[object, ActionsResult](
        systemd_units.ARGUMENTS, systemd_units.settle_units, lambda _arguments, result: result["actions"]
    ),
}
KINDS["apt"] = KINDS["packages"]


def _pair_with_kinds(steps: Iterable[Mapping[str, Any]]) -> Iterator[tuple[Mapping[str, Any], str]]:
    """Yield each step with its kind, which is the key beside `register`."""
    for step in steps:
        yield from ((step, key) for key in step if key != "register")


def compare_component(module: AnsibleModule, steps: Iterable[Mapping[str, Any]]) -> ComparedComponent:
    """Return how a component differs: `changed`, `lines` for people, and by kind the `steps` that differ or hold files back."""
    compared: ComparedComponent = {"changed": False, "lines": [], "steps": {}}
    for step, name in _pair_with_kinds(steps):
        try:
            arguments = complete_arguments(name, step[name])
            result = compare_step(module, name, arguments)
        except StepError as problem:
            # The role meets the same problem, and reports it where it can say what it means for the run.
            compared["changed"] = True
            add_details(compared["steps"].setdefault(name, {}), {"changed": True})
            compared["lines"].append(str(problem))
            continue
        if result["changed"]:
            compared["changed"] = True
            compared["lines"] += KINDS[name].describe(arguments, result)
        if result["changed"] or result.get("held"):
            add_details(compared["steps"].setdefault(name, {}), result)
        if result.get("acknowledged"):
            compared["acknowledged"] = compared.get("acknowledged", 0) + result["acknowledged"]
        if "usage" in result:
            compared["usage"] = result["usage"]
        if "register" in step:
            compared["registered"] = KINDS[name].pick_answers(result)
        if KINDS[name].halts(result):
            break
    return compared


def add_details(known: StepDetails, result: StepDetails) -> None:
    """Add what the planner needs of a step's result to that of the earlier steps of its kind."""
    if "changed" in result:
        known["changed"] = known.get("changed") or result["changed"]
    if "changed_files" in result:
        known["changed_files"] = [*known.get("changed_files", []), *result["changed_files"]]
    if "held" in result:
        known["held"] = [*known.get("held", []), *result["held"]]
    if "reasons" in result:
        known["reasons"] = known.get("reasons") or result["reasons"]
    if "trusted" in result:
        known["trusted"] = known.get("trusted") or result["trusted"]


def complete_arguments(name: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments of a step with the defaults of its module; raise StepError if they are not valid."""
    if name not in KINDS:
        raise StepError(f"unknown step {name}; the steps are {', '.join(KINDS)}")
    checked = ArgumentSpecValidator(KINDS[name].options).validate(dict(arguments))
    if checked.error_messages:
        raise StepError(f"{name}: {'; '.join(checked.error_messages)}")
    return dict(checked.validated_parameters)


def compare_step(module: AnsibleModule, name: str, arguments: dict[str, Any]) -> StepResult:
    """Return the result of a step in check mode; raise StepError if it would fail."""
    try:
        result: StepResult = KINDS[name].compare(ComparedStep(module, arguments))
    except (InputError, InstallError) as problem:
        raise StepError(str(problem)) from problem
    except OSError as problem:
        raise StepError(describe_error(problem)) from problem
    return result
