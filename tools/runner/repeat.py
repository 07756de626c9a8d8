"""Run one claim again and again on a kept cluster, to see whether it is flaky."""

from __future__ import annotations

import argparse
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from tools.runner.claims import Claim, read_plan
from tools.runner.execute import execute, say
from tools.runner.schedule import FAILED, Result, Step
from tools.runner.summary import find_reasons


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    """Read the command line."""
    parser = argparse.ArgumentParser(prog="tools/test repeat", description=(__doc__ or "").splitlines()[0])
    claims = {claim.name: claim for claim in read_plan().claims}
    parser.add_argument("claim", choices=claims, metavar="CLAIM", help=", ".join(claims))
    parser.add_argument("times", type=int, metavar="N")
    parser.add_argument(
        "--load", type=int, default=0, metavar="WORKERS", help="keep so many processors busy meanwhile (stress-ng)"
    )
    options = parser.parse_args(arguments)
    if options.load and not shutil.which("stress-ng"):
        parser.error("--load needs stress-ng: install Debian's package")
    options.claim = claims[options.claim]
    return options


def plan_repetitions(claim: Claim, times: int) -> list[Step]:
    """Return one step for each time. A claim that is marked `fresh` gets new containers each time."""
    keep = [] if claim.fresh else ["--destroy=never"]
    command = [*claim.molecule, "test", "-s", claim.name, *keep]
    return [Step(f"{claim.name} {number} of {times}", "repeat", command, claim.limit) for number in range(1, times + 1)]


@contextmanager
def busy(workers: int) -> Iterator[None]:
    """Keep processors busy while the context lasts."""
    if not workers:
        yield
        return
    with subprocess.Popen(["stress-ng", "--quiet", "--cpu", str(workers)]) as load:
        try:
            yield
        finally:
            load.terminate()


def tell(results: Sequence[Result]) -> list[str]:
    """Return a line for each time, the reasons of those that failed, and the sum."""
    lines = ["", *(f"{result.step.name}: {result.word} after {result.seconds / 60:.1f} min" for result in results)]
    failed = [result for result in results if result.word == FAILED]
    lines += [f"{result.step.name}: {reason}" for result in failed for reason in find_reasons(result.lines)]
    return [*lines, f"{len(results) - len(failed)} passed, {len(failed)} failed"]


def main(arguments: Sequence[str]) -> int:
    """Run the claim as often as asked for, also after a failure."""
    options = parse(arguments)
    with busy(options.load):
        results = [execute(step, step.limit) for step in plan_repetitions(options.claim, options.times)]
    say(*tell(results))
    return 1 if any(result.word == FAILED for result in results) else 0
