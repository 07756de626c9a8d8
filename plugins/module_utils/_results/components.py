# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the actions component and component_info return."""

from __future__ import annotations

from typing import TypedDict, Union

from .config_files import HeldFile, WrittenFile
from .task import TaskResult


class StepAnswers(TypedDict, total=False):
    """What `register` keeps of a step's result. Each kind of step has only some of these keys."""

    missing: list[str]
    manager: str
    mask: list[str]
    exists: bool
    available: bool


class FileDetails(TaskResult, total=False):
    """How the steps that write files differ."""

    changed_files: list[str]
    held: list[HeldFile]


class CertificateDetails(TaskResult, total=False):
    """Why each certificate has to be issued, by path, and whether the trusted authorities would change."""

    reasons: dict[str, str]
    trusted: bool


class CountedWarnings(TaskResult, total=False):
    """How many warnings were not shown, because the inventory acknowledges them."""

    acknowledged: int


class StepDetails(FileDetails, CertificateDetails):
    """How all steps of one kind differ. For firewall_rules, `held` has lines of text, and readers only test whether it is empty."""


class ComparedComponent(TypedDict, total=False):
    """How a component differs from its steps. It always has `changed`, `lines` and `steps`."""

    changed: bool
    lines: list[str]
    steps: dict[str, StepDetails]
    """By kind, the steps that differ or hold something back."""
    usage: dict[str, int]
    """For Prometheus, the fields of `Usage` in _steps/prometheus_usage.py."""
    registered: StepAnswers
    acknowledged: int


class ComponentInfoResult(TaskResult, total=False):
    """The result of component_info."""

    components: dict[str, ComparedComponent]


class StepResult(StepDetails, StepAnswers, CountedWarnings, ComponentInfoResult, total=False):
    """What the run and the comparison read of the result of any step. For a kind without a module, it comes from component_info."""

    usage: dict[str, int]
    invocation: object
    diff: Union[dict[str, str], list[dict[str, str]]]
    written: list[WrittenFile]
    warnings: list[str]
    deprecations: list[dict[str, str]]
    ansible_facts: dict[str, str]


class ComponentResult(TaskResult, total=False):
    """The result of component. After a failure, it has the keys of the failed step instead of `written` and `registered`."""

    changed_steps: list[str]
    written: list[WrittenFile]
    registered: dict[str, StepAnswers]
    diff: list[dict[str, str]]
    warnings: list[str]
    deprecations: list[dict[str, str]]
    ansible_facts: dict[str, str]
