"""The scenarios of molecule/claims.yml: read them, choose those of a run, and list them in molecule/README.md."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[2]
FILE = ROOT / "molecule/claims.yml"
README = ROOT / "molecule/README.md"
HEADING = "## The scenarios\n"
LIST = re.compile(re.escape(HEADING) + r"(?:\n### .*\n\n.*\n\n(?:- .*\n)+)*")
# The parts of a scenario: the tests of every CI run, those marked `long`, and all others.
KINDS = MAIN, REST, LONG = "main", "rest", "long"
# The last two in one step, which sets their cluster up only once.
WHOLE = "whole"


@dataclass(frozen=True)
class Cluster:
    """The containers that scenarios run on."""

    name: str
    hosts: str
    shared: bool = False
    minutes: float = 0  # to set it up, where several scenarios or parts can share it


@dataclass(frozen=True)
class Claim:
    """One Molecule scenario. Times are minutes; molecule/claims.yml explains the fields."""

    name: str
    cluster: Cluster
    shows: str
    minutes: float
    affected_by: Sequence[str]
    main: Sequence[str] = ()
    main_minutes: float = 0
    long_minutes: float = 0
    converge: bool = False
    fresh: bool = False
    only_long: bool = False
    core: str = ""

    @property
    def limit(self) -> float:
        """When the scenario counts as hanging. A slow machine takes up to three times as long as planned."""
        return 20 + 3 * (self.main_minutes + self.minutes + self.long_minutes)

    @property
    def molecule(self) -> list[str]:
        """The command that runs Molecule with the scenario's ansible-core."""
        return [*(["env", f"KRAFTOPS_CORE={self.core}"] if self.core else []), "tools/molecule"]

    def is_affected(self, files: Collection[str]) -> bool:
        """Return whether one of the files is the scenario's own, or one that it tests."""
        patterns = [f"molecule/{self.name}/*", *self.affected_by]
        return any(fnmatch(file, pattern) for file in files for pattern in patterns)


@dataclass(frozen=True)
class Part:
    """The tests of a scenario that one step runs. Each test is in exactly one part of the KINDS."""

    claim: Claim
    kind: str

    @property
    def name(self) -> str:
        """The name of the step."""
        return self.claim.name if self.kind == REST else f"{self.claim.name} {self.kind}"

    @property
    def minutes(self) -> float:
        """How long it should take; 0 if the scenario has no such part."""
        claim = self.claim
        if self.kind == WHOLE:
            return claim.minutes + claim.long_minutes - claim.cluster.minutes
        return {MAIN: claim.main_minutes, REST: claim.minutes, LONG: claim.long_minutes}[self.kind]

    @property
    def selection(self) -> str:
        """The options with which pytest runs these tests."""
        main = " or ".join(self.claim.main)
        if self.kind in (MAIN, LONG):
            return "-m long" if self.kind == LONG else f"-m 'not long' -k '{main}'"
        options = ["-m 'not long'"] if self.claim.long_minutes and self.kind == REST else []
        return " ".join([*options, *([f"-k 'not ({main})'"] if main else [])])


@dataclass(frozen=True)
class Plan:
    """The content of molecule/claims.yml."""

    budget: int
    grace: int
    clusters: tuple[Cluster, ...]
    claims: tuple[Claim, ...]

    @property
    def shared(self) -> Cluster:
        """The cluster that several scenarios use."""
        return next(cluster for cluster in self.clusters if cluster.shared)

    def find_parts(self, *kinds: str) -> list[Part]:
        """Return the parts of some kinds, in the order of the file."""
        return [part for claim in self.claims for kind in kinds if (part := Part(claim, kind)).minutes]


def read_plan(path: Path = FILE) -> Plan:
    """Read the file. A field that does not exist, or a missing one, raises TypeError."""
    data: dict[str, Any] = yaml.safe_load(path.read_text(encoding="utf-8"))
    clusters = {name: Cluster(name, **fields) for name, fields in data["clusters"].items()}
    claims = [
        Claim(name, **{**fields, "cluster": clusters[fields["cluster"]]}) for name, fields in data["claims"].items()
    ]
    return Plan(data["budget"], data["grace"], tuple(clusters.values()), tuple(claims))


def rank_parts(plan: Plan, changed: Collection[str], turn: int) -> list[Part]:
    """Return the parts that run in rotation: first what the changed files affect. Each turn begins at another part."""
    parts = [part for part in plan.find_parts(REST, LONG) if not part.claim.only_long]
    first = turn % len(parts)
    return sorted([*parts[first:], *parts[:first]], key=lambda part: not part.claim.is_affected(changed))


def choose_parts(plan: Plan, ranked: Sequence[Part], minutes: float) -> list[Part]:
    """Return the parts that fit into so many minutes of a quiet machine; one that is too long makes room for the next."""
    chosen: list[Part] = []
    for part in ranked:
        wanted = [*chosen, part]
        set_up = plan.shared.minutes if any(other.claim.cluster.shared for other in wanted) else 0
        if set_up + sum(other.minutes for other in wanted) < minutes:
            chosen = wanted
    return chosen


def find_forgotten(plan: Plan, folder: Path = ROOT / "molecule") -> list[str]:
    """Return the scenarios that are not in the plan, which never run."""
    scenarios = {path.parent.name for path in folder.glob("*/molecule.yml")}
    return sorted(scenarios - {claim.name for claim in plan.claims})


def render_list(plan: Plan) -> str:
    """Return a section in Markdown for each scenario, with one item for each thing that it shows."""
    lines = []
    for claim in plan.claims:
        shared = " (shared)" if claim.cluster.shared else ""
        facts = f"Hosts{shared}: {claim.cluster.hosts}. Minutes: {_describe_minutes(claim)}."
        lines += ["", f"### `{claim.name}`", "", facts, ""]
        usual, _label, long = claim.shows.partition("; *long:* ")
        lines += [f"- {statement}" for statement in usual.split("; ")]
        lines += [f"- *long:* {statement}" for statement in long.split("; ") if statement]
    return HEADING + "\n".join(lines) + "\n"


def _describe_minutes(claim: Claim) -> str:
    parts = [f"*main:* {claim.main_minutes:g}"] if claim.main_minutes else []
    label = "*others:* " if parts else ""
    parts += [f"{label}{claim.minutes:g}"] if claim.minutes else []
    parts += [f"*long:* {claim.long_minutes:g}"] if claim.long_minutes else []
    parts += ["only in `make long`"] if claim.only_long else []
    return ", ".join(parts)


def replace_list(text: str, scenarios: str) -> str:
    """Return a page with its list of scenarios replaced."""
    return LIST.sub(lambda _match: scenarios, text)
