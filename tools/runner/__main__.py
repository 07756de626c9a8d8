"""Run the checks of the project and end with the time of each step and the line `N passed, N failed`.

`make test` runs the main job; `more` adds as many other scenarios as fit into the time; `long` adds all of them, and skips what has
passed on the same code. A failed step does not hide the others, but no cluster is set up once one of the checks has failed. What a
step prints is kept in a file; of a failed one all is shown, of the others what they measured (lines `figure: …`).
"""

from __future__ import annotations

import argparse
import math
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from tools.checks.newer_core import compare_with_index
from tools.runner import claims, repeat
from tools.runner.claims import README, ROOT, Part, Plan, read_plan, render_list, replace_list
from tools.runner.execute import OUTPUT, execute, say, stop_on_signals
from tools.runner.record import Record
from tools.runner.schedule import PASSED, POSTPONED, Execute, Result, Step, measure_slowness, run_all
from tools.runner.steps import (
    CHECKS,
    DELAYS,
    GROUPS,
    LONG,
    MORE,
    PACKAGE,
    PLAYBOOKS,
    SANITY,
    find_main_parts,
    plan_steps,
)
from tools.runner.summary import summarize
from tools.runner.turns import Turn, choose_turn, find_changed

AT_ONCE = 2
ALL_GROUPS = (*GROUPS, CHECKS, PACKAGE, claims.MAIN, PLAYBOOKS, SANITY, MORE, LONG)
# How slow this machine was in the last run of the main job.
SLOWNESS = OUTPUT / "slowness"
RECORD = OUTPUT / "long.json"


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(
        prog="tools/test",
        description=(__doc__ or "").splitlines()[0],
        epilog="Two more commands: `tools/test repeat SCENARIO N` runs one N times on a kept cluster; `tools/test table` writes the "
        "list in molecule/README.md from molecule/claims.yml.",
    )
    parser.add_argument(
        "groups",
        nargs="*",
        metavar="GROUP",
        help=f"default: {', '.join(GROUPS)}. {CHECKS}: ansible-lint, promtool and Grafana; {PACKAGE}: the tarball and the manual; "
        f"{claims.MAIN}: the main tests on seven hosts; {PLAYBOOKS}: tests of whole playbooks; {SANITY}: ansible-test; "
        f"{MORE}: the other scenarios that fit into the time; {LONG}: all that have not passed on this code",
    )
    parser.add_argument("--only", nargs="+", default=[], metavar="SCENARIO", help=f"limit {LONG} to these scenarios")
    parser.add_argument("--turn", type=int, help=f"where the rotation of {MORE} begins; default: the number of commits")
    parser.add_argument("--base", default="", help=f"{MORE} begins with what has changed since; default: origin/main")
    parser.add_argument("--minutes", type=float, help="the time for the run; default: as molecule/claims.yml says")
    parser.add_argument("--spent", type=float, default=0, metavar="SECONDS", help="how much of the time is gone")
    options = parser.parse_args(arguments)
    if unknown := set(options.groups) - set(ALL_GROUPS):
        parser.error(f"unknown: {', '.join(sorted(unknown))}; the groups are {', '.join(ALL_GROUPS)}")
    if options.only and LONG not in options.groups:
        parser.error(f"--only needs the group {LONG}")
    if unknown := set(options.only) - {part.claim.name for part in find_long_parts(read_plan(), [])}:
        parser.error(f"{LONG} has no scenario {', '.join(sorted(unknown))}; molecule/claims.yml lists them")
    return options


def find_long_parts(plan: Plan, only: Sequence[str]) -> list[Part]:
    """Return what the main job leaves out of the named scenarios, or of all."""
    parts = []
    for claim in plan.claims:
        if only and claim.name not in only:
            continue
        if claim.long_minutes and not claim.cluster.shared:
            parts.append(Part(claim, claims.WHOLE))
        else:
            parts += [Part(claim, claims.REST), Part(claim, claims.LONG)]
    return [part for part in parts if part.minutes]


def choose_more(plan: Plan, base: str, turn: Turn, minutes: float, slowness: float) -> tuple[list[Part], list[Part]]:
    """Return the other scenarios that fit into the time, and those that do not; say why."""
    changed, since = find_changed(ROOT, base)
    ranked = claims.rank_parts(plan, changed, turn.number)
    chosen = claims.choose_parts(plan, ranked, minutes / slowness)
    affected = [claim.name for claim in plan.claims if claim.is_affected(changed)]
    say(
        f"=== {len(changed)} files have changed {since}; they affect: {', '.join(affected) or 'no scenario'}",
        f"=== turn {turn.number} ({turn.reason}); {minutes:.0f} minutes are left, and steps take {slowness:.1f} times as long as planned",
        f"=== chosen: {', '.join(part.name for part in chosen) or 'no scenario'}",
    )
    return chosen, [part for part in ranked if part not in chosen]


def run_groups(options: argparse.Namespace) -> int:
    """Run the wanted groups; return the exit code."""
    started, plan = time.monotonic(), read_plan()
    groups = options.groups or GROUPS
    budget = (options.minutes or (math.inf if LONG in groups else plan.budget)) - options.spent / 60
    turn = choose_turn(ROOT) if options.turn is None else Turn(options.turn, "as asked for")
    parts, slowness = find_main_parts(plan, groups), 1.0
    not_run: list[Result] = []
    if MORE in groups and LONG not in groups:
        slowness = float(SLOWNESS.read_text(encoding="utf-8")) if SLOWNESS.exists() else 1.0
        delay = sum(DELAYS.get(step.name, 0) for step in plan_steps(plan, groups, [], turn.number))
        chosen, left_out = choose_more(plan, options.base, turn, budget - delay * slowness, slowness)
        parts += chosen
        not_run = [Result(Step(part.name, "molecule", (), expected=part.minutes), POSTPONED) for part in left_out]
    steps = plan_steps(plan, groups, parts, turn.number)
    run: Execute = execute
    if LONG in groups:
        steps, run, not_run = continue_long(plan, groups, [*parts, *find_long_parts(plan, options.only)], RECORD)
    results = run_all(steps, AT_ONCE, run, lambda: budget - (time.monotonic() - started) / 60, plan.grace, slowness)
    if find_main_parts(plan, groups):
        SLOWNESS.write_text(f"{measure_slowness(results):.2f}\n", encoding="utf-8")
    results += not_run
    *details, total = summarize(results, time.monotonic() - started)
    if LONG in groups:  # not a step, which would be skipped once it has passed
        details.append(compare_with_index())
    print(*details, total, sep="\n", flush=True)
    return 0 if all(result.word in (PASSED, POSTPONED) for result in results) else 1


def continue_long(
    plan: Plan, groups: Sequence[str], parts: Sequence[Part], path: Path
) -> tuple[list[Step], Execute, list[Result]]:
    """Return the steps that have not passed on this code, what runs and records them, and the earlier results of the others."""
    record = Record(path, ROOT, parts)
    # Steps that only prepare or clean up run whenever another one needs them.
    checks = [
        step
        for step in plan_steps(plan, groups, parts, 0)
        if step.name in record.claims or step.group in set(groups) - {"molecule"}
    ]
    passed = record.find_passed(checks)
    say(
        f"=== {len(passed)} of {len(checks)} steps have passed on this code, and are skipped. To run all again, delete {path}."
    )
    left = record.order_parts([part for part in parts if part.name not in passed])
    steps = [step for step in plan_steps(plan, groups, left, 0) if step.name not in passed]
    return steps, record.watch(execute, {step.name for step in checks}), list(passed.values())


def write_list() -> int:
    """Write the list of the scenarios into molecule/README.md."""
    page = README.read_text(encoding="utf-8")
    README.write_text(replace_list(page, render_list(read_plan())), encoding="utf-8")
    return 0


def main(arguments: Sequence[str]) -> int:
    """Run one command."""
    stop_on_signals()
    if arguments[:1] == ["table"]:
        return write_list()
    if arguments[:1] == ["repeat"]:
        return repeat.main(arguments[1:])
    return run_groups(parse(arguments))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
