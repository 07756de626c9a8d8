"""Run the checks of the project and end with the time of each step and the line `N passed, N failed`.

`make test` runs all groups but `long`. With the claims that every run shows comes a ninth of the long tests, so that nine runs in a
row have them all. A failed step does not hide the others, but no cluster is set up once one of the cheap steps has failed. What a step
prints is kept in a file; of a failed one all is shown, of the others what they measured (lines `figure: …`).
"""

from __future__ import annotations

import argparse
import sys
import time
from collections.abc import Sequence

from tools.runner import repeat
from tools.runner.claims import README, ROOT, TURNS, Plan, choose_parts, read_plan, render_table, replace_table
from tools.runner.execute import execute, say, stop_on_signals
from tools.runner.schedule import PASSED, POSTPONED, run_all
from tools.runner.steps import GROUPS, LONG, plan_steps
from tools.runner.summary import summarize
from tools.runner.turns import Turn, choose_turn

AT_ONCE = 2


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(
        prog="tools/test",
        description=(__doc__ or "").splitlines()[0],
        epilog="Two more commands: `tools/test repeat CLAIM N` runs one claim N times on a kept cluster; `tools/test table` writes the "
        "table of molecule/README.md from molecule/claims.yml.",
    )
    parser.add_argument(
        "groups", nargs="*", metavar="GROUP", help=f"{', '.join((*GROUPS, LONG))}; default: all but {LONG}"
    )
    parser.add_argument("--turn", type=int, choices=range(1, TURNS + 1), help="which part of the long tests to run")
    parser.add_argument(
        "--minutes", type=float, help="end by itself after so many; default: as molecule/claims.yml says"
    )
    options = parser.parse_args(arguments)
    if unknown := set(options.groups) - {*GROUPS, LONG}:
        parser.error(f"unknown: {', '.join(sorted(unknown))}; the groups are {', '.join((*GROUPS, LONG))}")
    return options


def announce(plan: Plan, groups: Sequence[str], turn: Turn, budget: float) -> None:
    """Say which long tests this run has, and how much time."""
    if "molecule" not in groups:
        return
    parts = choose_parts(plan.claims, always=True, long=LONG in groups, turn=turn.number)
    names = ", ".join(part.claim.name for part in parts if part.long)
    say(f"=== long tests, turn {turn.number} of {TURNS} ({turn.reason}): {names}")
    say(f"=== this run ends by itself after {budget:g} minutes")


def run_groups(options: argparse.Namespace) -> int:
    """Run the wanted groups; return the exit code."""
    started, plan = time.monotonic(), read_plan()
    groups = options.groups or GROUPS
    budget = options.minutes or plan.budget
    turn = Turn(options.turn, "as asked for") if options.turn else choose_turn(ROOT)
    announce(plan, groups, turn, budget)
    steps = plan_steps(plan, groups, turn.number)
    results = run_all(steps, AT_ONCE, execute, lambda: budget - (time.monotonic() - started) / 60)
    print(*summarize(results, time.monotonic() - started), sep="\n", flush=True)
    return 0 if all(result.word in (PASSED, POSTPONED) for result in results) else 1


def write_table() -> int:
    """Write the table of the claims into molecule/README.md."""
    page = README.read_text(encoding="utf-8")
    README.write_text(replace_table(page, render_table(read_plan())), encoding="utf-8")
    return 0


def main(arguments: Sequence[str]) -> int:
    """Run one command."""
    stop_on_signals()
    if arguments[:1] == ["table"]:
        return write_table()
    if arguments[:1] == ["repeat"]:
        return repeat.main(arguments[1:])
    return run_groups(parse(arguments))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
