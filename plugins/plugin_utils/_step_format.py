# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the mistakes in a role's steps.yml. Steps resemble Ansible's tasks, so anything that would not work as in a task is refused."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ..module_utils._steps.compare import KINDS

# Allowed for an entry of any list: a step, a block, a file, a unit.
KEYWORDS = ("when", "loop", "vars", "cache")
# `apt` is only the former name of `packages` in calls of component_info; a step of that name would install nothing.
STEP_KINDS = [kind for kind in KINDS if kind != "apt"]
LABELS = ("name", "stage", "register")
OMIT = re.compile(r"\{\{.*\bomit\b", re.DOTALL)


def find_mistakes(entries: Any, sources: Mapping[str, str]) -> list[str]:
    """Return all mistakes, each with its step. `sources` has the text of each file of the role that may use a registered result."""
    if not isinstance(entries, list):
        return ["The file must contain a list of steps."]
    return list(_check_steps(entries, "", sources))


def _check_steps(entries: list[Any], outer: str, sources: Mapping[str, str]) -> Iterator[str]:
    for number, entry in enumerate(entries, 1):
        position = f"{outer}{number}"
        if not isinstance(entry, dict):
            yield f"Step {position}: must be a mapping with a name and one kind of step."
            continue
        is_block = "block" in entry
        found = [*(_check_block(entry, ("name", "stage")) if is_block else _check_step(entry, sources))]
        if outer and "stage" in entry:
            found.append("stage has no effect inside a block. Set it on the outermost block.")
        label = f"{'Block' if is_block else 'Step'} {position}" + (f" ({entry['name']})" if "name" in entry else "")
        yield from (f"{label}: {mistake}" for mistake in (*found, *_check_keywords(entry)))
        if isinstance(entry.get("block"), list):
            yield from _check_steps(entry["block"], f"{position}.", sources)


def _check_block(entry: Mapping[str, Any], labels: Collection[str]) -> Iterator[str]:
    yield from _check_keys(entry, ("block", *labels, *KEYWORDS), "a block")
    if not isinstance(entry["block"], list):
        yield "block must be a list."


def _check_step(step: Mapping[str, Any], sources: Mapping[str, str]) -> Iterator[str]:
    kinds = [key for key in step if key in STEP_KINDS]
    yield from _check_keys([key for key in step if key not in kinds], (*LABELS, *KEYWORDS), "a step")
    if "name" not in step:
        yield "has no name."
    if len(kinds) != 1:
        yield f"has {' and '.join(kinds) or 'no kind'}, but needs exactly one of these kinds: {', '.join(STEP_KINDS)}."
        return
    [kind] = kinds
    if not isinstance(step[kind], dict):
        yield f"{kind} must be a mapping of options."
        return
    yield from _check_options(step[kind], KINDS[kind].options, kind)
    if "register" in step:
        yield from _check_register(step, kind, sources)


def _check_keys(keys: Collection[str], allowed: Collection[str], what: str) -> Iterator[str]:
    if unknown := [str(key) for key in keys if key not in allowed]:
        yield f"{what} does not support {', '.join(unknown)}. It supports {', '.join(allowed)}."


def _check_keywords(entry: Mapping[str, Any]) -> Iterator[str]:
    conditions = entry.get("when", [])
    if not all(
        isinstance(item, (str, bool)) for item in (conditions if isinstance(conditions, list) else [conditions])
    ):
        yield "when must be a condition or a list of conditions."
    if not isinstance(entry.get("cache", []), list):
        yield "cache must be a list of variable names."
    if not isinstance(entry.get("vars", {}), dict):
        yield "vars must be a mapping."


def _check_options(given: Mapping[str, Any], options: Mapping[str, Any], what: str) -> Iterator[str]:
    rendered = ["template"] if "path" in given and "content" in options else []
    yield from _check_keys(given, [*options, *rendered], what)
    for name, value in given.items():
        yield from _check_value(value, options.get(name, {}).get("options"), f"{what}.{name}")


def _check_value(value: Any, options: Mapping[str, Any] | None, what: str) -> Iterator[str]:
    """Check the value of an option. `options` are its suboptions, if its module declares any."""
    if isinstance(value, str) and OMIT.search(value):
        yield f"{what} uses omit, which steps do not support. Give the option's default instead."
    elif isinstance(value, dict) and options:
        yield from _check_options(value, options, what)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield from _check_value(item, None, f"{what}.{key}")
    for entry in value if isinstance(value, list) else []:
        rest = entry
        if isinstance(entry, dict):
            is_block = "block" in entry
            found = (*_check_keywords(entry), *(_check_block(entry, ()) if is_block else ()))
            yield from (f"in {what}, {mistake}" for mistake in found)
            rest = entry["block"] if is_block else {key: item for key, item in entry.items() if key not in KEYWORDS}
        yield from _check_value(rest, options, what)


def _check_register(step: Mapping[str, Any], kind: str, sources: Mapping[str, str]) -> Iterator[str]:
    """The comparison must take the same path as the run, so a result only has what is the same before and after its step."""
    name, answers = str(step["register"]), KINDS[kind].answers
    if not answers:
        yield f"{kind} has no result to register. The kinds systemd_units and prometheus_reload notice changed files themselves."
        return
    if "loop" in step:
        yield "register cannot be combined with loop."
    # A test such as `is changed` or `is defined`, or a key of the result.
    use = re.compile(rf"""\b{re.escape(name)}(?:\s+is\s+(?:not\s+)?[\w.]+|\.(\w+)|\[['"](\w+)['"]\])""")
    for file, text in sources.items():
        for found in (found for found in use.finditer(text) if (found[1] or found[2]) not in answers):
            keys = ", ".join(f"{name}.{answer}" for answer in answers)
            yield f"{file} uses `{found[0]}`, but this result only has {keys}, and is undefined if the step is skipped."
