"""The steps of a run: which there are, what each needs, and which may run side by side."""

from __future__ import annotations

import os
from collections.abc import Collection, Sequence
from dataclasses import replace

from tools.runner.claims import Part, Plan, choose_parts
from tools.runner.schedule import Step

GROUPS = ("lint", "unit", "package", "molecule")
LONG = "long"
SHARED = os.environ.get("KRAFTOPS_CLUSTER", "molecule")  # the name of the shared cluster's containers
SHORT_ONLY, LONG_ONLY = "PYTEST_ADDOPTS=-m 'not long'", "PYTEST_ADDOPTS=-m long"
CORES = {3: "newest", 6: "oldest"}  # by turn; every run has the unit tests on the version in between
WAITING_CLAIM = "log_levels"  # the first claim that leaves a processor idle
NICE = ("nice", "-n", "10")
# Steps of a lane never run at the same time: of two claims that compute, each takes nearly three times as long on two cores.
CLAIMS, BESIDE, DOCKER = "claims", "beside", "docker"

PYTHON_SCRIPTS = ("tools/containers", "tools/demo", "tools/promtool-check")
BASH_SCRIPTS = ("tools/engine", "tools/image", "tools/molecule", "tools/node", "tools/test", "tools/venv", ".ci/run")


def plan_steps(plan: Plan, groups: Collection[str], turn: int) -> list[Step]:
    """Return all steps of the groups, in the order in which they begin when nothing holds them."""
    parts = choose_parts(plan.claims, always="molecule" in groups, long=LONG in groups, turn=turn)
    first = [*_set_up(groups, parts), *(step for step in _cheap_steps() if step.group in groups)]
    slow = [step for step in _slow_steps(turn, _name_set_up(plan), every_core=LONG in groups) if step.group in groups]
    claims = _claim_steps(plan, parts, needs=tuple(step.name for step in first)) if parts else []
    if LONG not in groups:
        claims = [replace(step, can_wait=step.group == LONG) for step in claims]
    return [*first, *slow, *claims]


def venv_command(tool: str, *arguments: str) -> list[str]:
    """Return the call of a tool of the Python environment; tools/venv prints where that is."""
    return ["bash", "-c", 'exec "$(tools/venv)/bin/$0" "$@"', tool, *arguments]


def _set_up(groups: Collection[str], parts: Sequence[Part]) -> list[Step]:
    """Return what the others need. Containers start while lint and unit tests run."""
    steps = []
    if set(groups) - {"lint"}:
        steps.append(Step("artifacts", "set-up", venv_command("python", "packaging/stage.py"), limit=40))
    if not parts:
        return steps
    # What a run left that was cut off: a claim about a first start would find a cluster there.
    names = [SHARED, *(part.claim.containers for part in parts if not part.claim.cluster.shared)]
    remove = ["bash", "-ec", 'for name; do tools/containers down --name "$name"; done', "bash", *names]
    steps += [
        Step("engine", "set-up", ["tools/engine"], lane=DOCKER),
        Step("old containers", "set-up", remove, needs=("engine",), lane=DOCKER),
        Step("Debian 13", "set-up", ["tools/image", "debian13"], needs=("engine",), lane=DOCKER),
    ]
    if any(part.claim.cluster.shared for part in parts):
        start = ["tools/containers", "up", "--inventory=inventories/example", f"--name={SHARED}"]
        steps.append(Step("containers", "set-up", start, needs=("old containers", "Debian 13"), lane=DOCKER))
    return [*steps, Step("Debian 12", "set-up", ["tools/image", "debian12"], needs=("engine",), lane=DOCKER)]


def _cheap_steps() -> list[Step]:
    """Return the checks of seconds. No cluster is set up when one of them fails."""
    return [
        Step("ruff", "lint", venv_command("ruff", "check", ".", *PYTHON_SCRIPTS)),
        Step("ruff format", "lint", venv_command("ruff", "format", "--check", ".", *PYTHON_SCRIPTS)),
        Step("mypy plugins", "lint", venv_command("mypy", "-p", "ansible_collections.kraftops.kafka.plugins")),
        Step("mypy", "lint", venv_command("mypy", "packaging", "tests/grafana", "tests/lab", "tests/unit", "tools")),
        *(Step(f"mypy {script}", "lint", venv_command("mypy", script)) for script in PYTHON_SCRIPTS),
        Step("shellcheck", "lint", venv_command("shellcheck", *BASH_SCRIPTS)),
        Step("yamllint", "lint", venv_command("yamllint", "--strict", ".")),
        Step("unit tests", "unit", venv_command("pytest", "-n", "2", "tests/unit"), limit=25, needs=("artifacts",)),
        Step("dashboards in Grafana", "unit", venv_command("pytest", "tests/grafana")),
        Step("ansible-doc", "package", venv_command("python", "tools/check_docs.py")),
        Step("changelog", "package", venv_command("antsibull-changelog", "lint")),
        Step("tarball", "package", venv_command("python", "tools/check_tarball.py")),
    ]


def _slow_steps(turn: int, set_up: str, every_core: bool) -> list[Step]:
    """Return the checks of minutes; the unit tests run on the ends of the supported ansible-core at their turn.

    They run while claims wait for Kafka, and are done before `monitoring`, which needs a steady pace. The ends of ansible-core
    would not be, so they begin with the set-up.
    """
    cores = [core for at, core in CORES.items() if every_core or at == turn]
    ends = Step(
        "core versions", "package", venv_command("python", "tools/check_core_versions.py", *cores), beside=set_up
    )
    steps = [
        *([ends] if cores else []),
        Step("ansible-lint", "lint", venv_command("ansible-lint", "--profile", "production", "--strict")),
        Step("ansible-test sanity", "package", venv_command("python", "tools/check_sanity.py")),
        Step("promtool", "unit", venv_command("python", "tools/promtool-check"), needs=("artifacts",)),
    ]
    return [
        replace(step, command=[*NICE, *step.command], limit=30, lane=BESIDE, beside=step.beside or WAITING_CLAIM)
        for step in steps
    ]


def _name_set_up(plan: Plan) -> str:
    return f"set up {plan.shared.name}"


def _claim_steps(plan: Plan, parts: Sequence[Part], needs: tuple[str, ...]) -> list[Step]:
    """Return the claims: those of the shared cluster first, then each on containers of its own."""
    shared = [part for part in parts if part.claim.cluster.shared]
    steps = []
    if shared:
        set_up = _name_set_up(plan)
        command = ["tools/molecule", "converge", "-s", "cluster"]
        steps.append(Step(set_up, "molecule", command, 20, needs, CLAIMS, expected=plan.shared.minutes))
        steps += [_claim_step(part, (set_up,)) for part in shared]
        down = ["tools/containers", "down", "--name", SHARED]
        steps.append(Step("remove the containers", "molecule", down, lane=CLAIMS, always=True))
    return [*steps, *(_claim_step(part, needs) for part in parts if not part.claim.cluster.shared)]


def _claim_step(part: Part, needs: tuple[str, ...]) -> Step:
    """Return the step of a part of a claim."""
    claim = part.claim
    action = ["verify"] if claim.cluster.shared and not claim.converge else ["test"]
    keep = ["--destroy=never"] if claim.cluster.shared and claim.converge else []
    # Claims that run at the same time each have a folder of Molecule's own, which goes by the name of the containers.
    variables = [f"KRAFTOPS_CLUSTER={SHARED if claim.cluster.shared else claim.containers}"]
    if claim.minutes:
        variables.append(LONG_ONLY if part.long else SHORT_ONLY)
    command = ["env", *variables, *claim.molecule, *action, "-s", claim.name, *keep]
    group = LONG if part.long else "molecule"
    return Step(part.name, group, command, claim.limit, needs, CLAIMS, expected=part.minutes)
