# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a role's steps.yml, the one description of what it sets up, and fill in the variables of a host.

The run, the comparison and the uninstall all get their steps here. The format is described in docs/architecture.md.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import lookup_loader
from ansible.release import __version__ as ansible_core

from ..module_utils._results.components import StepAnswers
from ._role_specs import ROLES
from ._step_format import KEYWORDS, LABELS, find_mistakes

# From 2.19 on, only a string that is marked as trusted is a template. In older versions, every string is one unless it is marked as unsafe.
HAS_TRUST = tuple(map(int, ansible_core.split(".")[:2])) >= (2, 19)
# Options that are the same in all steps of a kind, with their variables.
SHARED = {
    "artifact_install": {"source": "kafka_artifacts", "catalogue": "kafka_artifacts_catalogue"},
    "packages": {"like": "host_system_like", "names": "host_package_names"},
}

Variables = Mapping[str, Any]


@dataclass(frozen=True)
class RoleStep:
    """One step for one host, as plain data."""

    name: str
    kind: str
    arguments: dict[str, Any]
    register: str = ""

    def as_question(self) -> dict[str, Any]:
        """Return the step as component_info takes it."""
        return {self.kind: self.arguments, **({"register": self.register} if self.register else {})}


@cache
def load_file(role: str, path: str) -> Any:
    """Return the content of a role's YAML file, empty if there is none. Callers share it, and must not change it."""
    file = ROLES / role / path
    trust = {"trusted_as_template": True} if HAS_TRUST else {}
    return DataLoader().load_from_file(str(file), unsafe=True, **trust) if file.is_file() else {}


@cache
def load_steps(role: str) -> list[Any]:
    """Return the steps of a role; raise AnsibleError if they have mistakes."""
    folder = ROLES / role
    steps: list[Any] = load_file(role, "steps.yml")
    registers = "register" in (folder / "steps.yml").read_text(encoding="utf-8")
    files = [folder / "steps.yml", *folder.glob("vars/*.yml"), *folder.glob("templates/*.j2")] if registers else []
    sources = {str(file.relative_to(folder)): file.read_text(encoding="utf-8") for file in files}
    if mistakes := find_mistakes(steps, sources):
        raise AnsibleError("\n".join([f"roles/{role}/steps.yml is not valid (docs/architecture.md):", *mistakes]))
    return steps


def load_variables(role: str) -> dict[str, Any]:
    """Return the defaults and variables of a role and of its dependencies."""
    roles = [*(name.rpartition(".")[2] for name in load_file(role, "meta/main.yml")["dependencies"]), role]
    variables: dict[str, Any] = {}
    for folder in ("defaults", "vars"):
        for other in roles:
            variables.update(load_file(other, f"{folder}/main.yml"))
    return variables


def keep_files(steps: list[Any], paths: Collection[str]) -> list[Any]:
    """Return the steps that write any of some files, each with only those files. The others are not rendered."""
    pruned = []
    for step in (step for step in steps if "config_files" in step):
        given = step["config_files"]
        if files := [file for file in given.get("files", []) if isinstance(file, dict) and file.get("path") in paths]:
            pruned.append({**step, "cache": [], "config_files": {"files": files}})
    return pruned


def keep_kind(entries: list[Any], kind: str) -> list[Any]:
    """Return the steps of one kind, in their blocks. Other steps are not evaluated, because they may need facts that are not known yet."""
    pruned = ({**entry, "block": keep_kind(entry["block"], kind)} if "block" in entry else entry for entry in entries)
    return [entry for entry in pruned if kind in entry or entry.get("block")]


def list_packages(roles: Sequence[str], loader: Any, templar: Any, variables: Variables) -> list[str]:
    """Return the packages that the steps of some roles install on a host."""
    # Searching the text is much faster than loading a role.
    having = [role for role in roles if "packages:" in (ROLES / role / "steps.yml").read_text(encoding="utf-8")]
    names: list[str] = []
    for role in having:
        for step in RoleSteps(role, loader, templar, variables).read(only="packages"):
            names.extend(step.arguments["name"])
    return list(dict.fromkeys(names))


class RoleSteps:
    """The steps of a role for one host. Each is filled in only at its turn, so it can use what earlier ones have registered."""

    def __init__(self, role: str, loader: Any, templar: Any, variables: Variables) -> None:
        """Load the role, which need not be a part of the play."""
        if not (ROLES / role / "steps.yml").is_file():
            known = ", ".join(sorted(path.parent.name for path in ROLES.glob("*/steps.yml")))
            raise AnsibleError(f"{role} is not a component. The components are {known}.")
        self._role, self._loader, self._templar = role, loader, templar
        self.registered: dict[str, StepAnswers] = {}
        folder = str(ROLES / role)
        self._variables = {**load_variables(role), **variables, "role_path": folder, "ansible_search_path": [folder]}

    def read(self, stages: Sequence[str] = (), only: str = "", files: Collection[str] = ()) -> Iterator[RoleStep]:
        """Yield the steps that apply to the host: all, those of some stages, `only` those of one kind, or those of some `files`."""
        listed = [step for step in load_steps(self._role) if not stages or step.get("stage") in stages]
        if unknown := set(stages) - {step.get("stage") for step in listed}:
            raise AnsibleError(f"The role {self._role} has no stage {', '.join(sorted(unknown))}.")
        listed = keep_files(listed, files) if files else listed
        for step, names in self._select(keep_kind(listed, only) if only else listed, {}):
            [kind] = [key for key in step if key not in LABELS]
            shared = {option: self._variables.get(name) for option, name in SHARED.get(kind, {}).items()}
            given = {option: self._evaluate(value, names) for option, value in shared.items() if value is not None}
            filled = [self._evaluate(step["name"], names), {**given, **self._fill(step[kind], names)}]
            name, arguments = json.loads(json.dumps(filled, default=str))
            yield RoleStep(name, str(kind), arguments, str(step.get("register", "")))

    def register(self, step: RoleStep, result: StepAnswers) -> None:
        """Let the following steps see the result of this one, if it asks for that."""
        if step.register:
            self.registered[step.register] = result

    def _select(self, entries: list[Any], names: Variables) -> Iterator[tuple[Any, Variables]]:
        """Yield the entries of a list that apply, without their keywords, each with the names that it and its blocks define."""
        for entry in entries:
            if not isinstance(entry, dict):
                yield entry, names
                continue
            rest = {key: value for key, value in entry.items() if key not in KEYWORDS}
            # As in a task, `loop` and `when` see the entry's variables, and these see each other.
            variables = entry.get("vars", {})
            conditions = entry.get("when", [])
            for item in self._list_items(entry, {**names, **variables}):
                own = {**names, **variables, **item}
                if not all(
                    self._holds(test, own) for test in (conditions if isinstance(conditions, list) else [conditions])
                ):
                    continue
                # Evaluated once here, whereas Ansible would evaluate a variable again at every use.
                for name in (*entry.get("cache", []), *variables):
                    own[name] = self._evaluate(self._look_up(name, own), own)
                yield from self._select(rest["block"], own) if "block" in rest else [(rest, own)]

    def _list_items(self, entry: Variables, names: Variables) -> list[dict[str, Any]]:
        if "loop" not in entry:
            return [{}]
        items = self._evaluate(entry["loop"], names)
        if isinstance(items, (str, Mapping)) or not isinstance(items, Iterable):
            raise AnsibleError(f"roles/{self._role}/steps.yml: `loop: {entry['loop']}` must evaluate to a list.")
        return [{"item": item} for item in items]

    def _look_up(self, name: str, names: Variables) -> Any:
        scope = self._scope(names)
        if name not in scope:
            raise AnsibleError(f"roles/{self._role}/steps.yml: `cache` lists {name}, which is undefined.")
        return scope[name]

    def _fill(self, value: Any, names: Variables) -> Any:
        """Return a value with its templates evaluated."""
        if isinstance(value, list):
            items = []
            for entry, own in self._select(value, names):
                filled = self._fill(entry, own)
                items.extend(filled if isinstance(filled, list) else [filled])
            return items
        if not isinstance(value, dict):
            return self._evaluate(value, names)
        found = {key: self._fill(item, names) for key, item in value.items()}
        if "path" in found and "template" in found:
            found["content"] = self._render(found.pop("template"), names)
        return found

    def _scope(self, names: Variables) -> dict[str, Any]:
        return {**self._variables, **self.registered, **names}

    @contextmanager
    def _enter(self, names: Variables) -> Iterator[None]:
        """Swap the variables of the templar. Before ansible-core 2.19, the lookups of a copy would see the variables of the original."""
        outer, self._templar.available_variables = self._templar.available_variables, self._scope(names)
        try:
            yield
        finally:
            self._templar.available_variables = outer

    def _evaluate(self, value: Any, names: Variables) -> Any:
        if isinstance(value, str) and "{" not in value:
            return value
        with self._enter(names):
            found = self._templar.template(value)
        if HAS_TRUST:
            return found
        from ansible.utils.unsafe_proxy import wrap_var  # later versions drop it

        return wrap_var(found)

    def _holds(self, condition: str | bool, names: Variables) -> bool:
        with self._enter(names):
            if HAS_TRUST:
                return bool(self._templar.evaluate_conditional(condition))
            return bool(self._templar.template(f"{{% if {condition} %}}yes{{% endif %}}"))

    def _render(self, template: str, names: Variables) -> str:
        lookup = lookup_loader.get("kraftops.kafka.template_text", loader=self._loader, templar=self._templar)
        return str(lookup.run([template], self._scope(names))[0])
