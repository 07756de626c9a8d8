"""The steps of a run: which there are, what each needs, and which may run side by side."""

from __future__ import annotations

import os
import sys
from collections.abc import Collection, Sequence
from dataclasses import replace

from tools.runner.claims import KINDS, MAIN, Part, Plan
from tools.runner.schedule import Step

GROUPS = ("lint", "unit", "molecule")  # those of `make test`
CHECKS, PACKAGE = "checks", "package"
PLAYBOOKS, SANITY, MORE, LONG = "playbooks", "sanity", "more", "long"
SHARED = os.environ.get("KRAFTOPS_CLUSTER", "molecule")  # the name of the shared cluster's containers
# The turns at which the unit tests also run on an older ansible-core. Every run has them on the newest one.
CORE_TURNS, CORES = 9, {2: "middle", 5: "oldest"}
# Steps of one lane never run at the same time. On two cores, two busy scenarios each take nearly three times as long.
CLAIMS, DOCKER, PYTEST = "claims", "docker", "pytest"
PLAYBOOK_TESTS = "tests/unit/playbooks"
# By how many minutes the checks delay the scenarios that follow them. They run side by side, so their own times are longer.
DELAYS = {"playbook tests": 16, "ansible-test sanity": 6, "oldest core": 15, "middle core": 15}
# antsibull-docs looks for Ansible's commands in PATH.
LINT_DOCS = (
    'PATH="$(tools/venv)/bin:$PATH" exec antsibull-docs lint-collection-docs'
    " --plugin-docs --skip-rstcheck --validate-collection-refs=self ."
)
SHELLCHECK = 'folder=$("$(tools/venv)/bin/python" -m tools.install.programs shellcheck); exec "$folder/shellcheck" "$@"'

PYTHON_SCRIPTS = ("tools/containers", "tools/demo", "tools/promtool-check")
BASH_SCRIPTS = (
    "tools/engine",
    "tools/hosts/hardened_host.sh",
    "tools/hosts/dnf.sh",
    "tools/hosts/firewalls.sh",
    "tools/hosts/machine.sh",
    "tools/hosts/plain.sh",
    "tools/image",
    "tools/molecule",
    "tools/needs",
    "tools/node",
    "tools/prepare",
    "tools/test",
    "tools/venv",
    ".ci/run",
)


def find_main_parts(plan: Plan, groups: Collection[str]) -> list[Part]:
    """Return the main tests that the groups ask for. The shared cluster takes too long for `make test`, so it has its own group."""
    return [part for part in plan.find_parts(MAIN) if (MAIN if part.claim.cluster.shared else "molecule") in groups]


def plan_steps(plan: Plan, groups: Collection[str], parts: Sequence[Part], turn: int) -> list[Step]:
    """Return the steps of the groups and the parts, in the order in which they begin when nothing holds them."""
    checks = [*_check_steps(), *_sanity_steps(turn, every_version=LONG in groups)]
    if LONG in groups:  # the full matrix adds hundreds of playbook runs
        checks = [replace(step, limit=2 * step.limit) if step.lane == PYTEST else step for step in checks]
    first = [*_set_up(groups, parts), *(step for step in checks if step.group in groups)]
    claims = _claim_steps(plan, parts, needs=tuple(step.name for step in first))
    waiting = (PLAYBOOKS, SANITY, "molecule") if MORE in groups and not find_main_parts(plan, groups) else ()
    return [replace(step, can_wait=step.group in waiting) for step in (*first, *claims)]


def venv_command(tool: str, *arguments: str) -> list[str]:
    """Return the call of a tool of the Python environment, in which this program runs too."""
    return [os.path.join(sys.prefix, "bin", tool), *arguments]


def mypy_command(cache: str, *arguments: str) -> list[str]:
    """Return a call of mypy with a cache of its own, because several run at once."""
    return venv_command("mypy", f"--cache-dir=.mypy_cache/{cache}", *arguments)


def _set_up(groups: Collection[str], parts: Sequence[Part]) -> list[Step]:
    """Return what the others need. Containers start while lint and unit tests run."""
    steps = []
    if set(groups) - {"lint"}:
        steps.append(Step("artifacts", "set-up", venv_command("python", "packaging/stage.py"), limit=40))
    if not parts:
        return steps
    # An interrupted run may have left containers, in which a scenario about a first start would find a cluster.
    names = [SHARED, *(part.claim.name for part in parts if not part.claim.cluster.shared)]
    remove = ["bash", "-ec", 'for name; do tools/containers down --name "$name"; done', "bash", *names]
    steps += [
        Step("engine", "set-up", ["tools/engine"], lane=DOCKER),
        Step("old containers", "set-up", remove, needs=("engine",), lane=DOCKER),
        Step("Debian 13", "set-up", ["tools/image", "debian13"], needs=("engine",), lane=DOCKER),
    ]
    if any(part.claim.cluster.shared for part in parts):
        start = ["tools/containers", "up", "--inventory=inventories/example", f"--name={SHARED}", "--hardened"]
        steps.append(Step("containers", "set-up", start, needs=("old containers", "Debian 13"), lane=DOCKER))
    if any(part.kind != MAIN for part in parts):
        steps.append(Step("Debian 12", "set-up", ["tools/image", "debian12"], needs=("engine",), lane=DOCKER))
    return steps


def _check_steps() -> list[Step]:
    """Return the checks that must pass before a cluster is set up. Beside a cluster, they would hardly get a processor."""
    return [
        Step("ruff", "lint", venv_command("ruff", "check", ".", *PYTHON_SCRIPTS)),
        Step("ruff format", "lint", venv_command("ruff", "format", "--check", ".", *PYTHON_SCRIPTS)),
        Step("mypy plugins", "lint", mypy_command("plugins", "-p", "ansible_collections.kraftops.kafka.plugins")),
        Step("mypy", "lint", mypy_command("tools", "packaging", "tools")),
        *(Step(f"mypy {script}", "lint", mypy_command(script, script)) for script in PYTHON_SCRIPTS),
        Step("shellcheck", "lint", ["bash", "-ec", SHELLCHECK, "bash", *BASH_SCRIPTS]),
        Step("yamllint", "lint", venv_command("yamllint", "--strict", ".")),
        _pytest_step("unit tests", "unit", "tests/unit", f"--ignore={PLAYBOOK_TESTS}"),
        _pytest_step("playbook tests", PLAYBOOKS, PLAYBOOK_TESTS),
        Step("ansible-lint", CHECKS, venv_command("ansible-lint", "--profile", "production", "--strict"), limit=45),
        Step("promtool", CHECKS, venv_command("python", "tools/promtool-check"), 30, ("artifacts",)),
        Step("dashboards in Grafana", CHECKS, venv_command("pytest", "tests/grafana")),
        Step("antsibull-docs", PACKAGE, ["bash", "-c", LINT_DOCS]),
        Step("manual", PACKAGE, venv_command("python", "-m", "tools.generate.site")),
        Step("changelog", PACKAGE, venv_command("antsibull-changelog", "lint")),
        Step("tarball", PACKAGE, venv_command("python", "tools/checks/tarball.py")),
    ]


def _pytest_step(name: str, group: str, *arguments: str) -> Step:
    """Return a step that runs tests on both cores."""
    return Step(name, group, venv_command("pytest", "-n", "2", *arguments), 75, ("artifacts",), PYTEST)


def _sanity_steps(turn: int, every_version: bool) -> list[Step]:
    """Return ansible-test sanity, and the unit tests on an older ansible-core when it is its turn."""
    cores = [core for at, core in CORES.items() if every_version or at == turn % CORE_TURNS]
    check = venv_command("python", "tools/checks/core_versions.py")
    sanity = venv_command("python", "tools/checks/sanity.py", *(["--every-python"] if every_version else []))
    return [
        Step("ansible-test sanity", SANITY, sanity, limit=90),
        *(Step(f"{core} core", SANITY, [*check, core], 90, ("artifacts",), PYTEST) for core in cores),
    ]


def _claim_steps(plan: Plan, parts: Sequence[Part], needs: tuple[str, ...]) -> list[Step]:
    """Return the scenarios in the given order. Those of the shared cluster run together, in the order of the file."""
    shared = [part for part in parts if part.claim.cluster.shared]
    steps = []
    for part in parts:
        if not part.claim.cluster.shared:
            steps += [_claim_step(part, needs), _remove_step(part.claim.name, part.kind == LONG)]
        elif part == shared[0]:
            set_up, command = f"set up {plan.shared.name}", ["tools/molecule", "converge", "-s", "cluster"]
            steps.append(Step(set_up, "molecule", command, 30, needs, CLAIMS, expected=plan.shared.minutes))
            ordered = sorted(shared, key=lambda other: (plan.claims.index(other.claim), KINDS.index(other.kind)))
            steps += [*(_claim_step(other, (set_up,)) for other in ordered), _remove_step(SHARED)]
    return steps


def _remove_step(containers: str, after_long: bool = False) -> Step:
    """Return the step that removes containers; Molecule cannot remove them if it is stopped at its limit."""
    command = ["tools/containers", "down", "--name", containers]
    name = f"remove {containers} {LONG}" if after_long else f"remove {containers}"
    return Step(name, "clean-up", command, lane=CLAIMS, always=True)


def _claim_step(part: Part, needs: tuple[str, ...]) -> Step:
    """Return the step of a part of a scenario."""
    claim = part.claim
    action = ["verify"] if claim.cluster.shared and not claim.converge else ["test"]
    keep = ["--destroy=never"] if claim.cluster.shared and claim.converge else []
    # Scenarios that run at the same time each have a folder of Molecule's own, which goes by the name of the containers.
    variables = [f"KRAFTOPS_CLUSTER={SHARED if claim.cluster.shared else claim.name}"]
    variables += [f"PYTEST_ADDOPTS={part.selection}"] if part.selection else []
    command = ["env", *variables, *claim.molecule, *action, "-s", claim.name, *keep]
    again = ["env", *variables, *claim.molecule, "test", "-s", claim.name, "--destroy=never"]
    return Step(part.name, "molecule", command, claim.limit, needs, CLAIMS, expected=part.minutes, again=again)
