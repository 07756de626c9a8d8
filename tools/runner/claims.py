"""The claims of molecule/claims.yml: read them, choose those of a run, and write the table of molecule/README.md."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[2]
FILE = ROOT / "molecule/claims.yml"
README = ROOT / "molecule/README.md"
TURNS = 9
HEADINGS = "| cluster | claim | shows | minutes |\n| --- | --- | --- | --- |\n"
TABLE = re.compile(re.escape(HEADINGS) + r"(?:\|.*\n)*")


@dataclass(frozen=True)
class Cluster:
    """The containers that claims run on."""

    name: str
    hosts: str
    shared: bool = False
    minutes: float = 0  # to set it up, where several claims share it


@dataclass(frozen=True)
class Claim:
    """One Molecule scenario. Times are minutes; molecule/claims.yml explains the fields."""

    name: str
    cluster: Cluster
    shows: str
    limit: int
    minutes: float = 0
    long_minutes: float = 0
    turn: int = 0
    converge: bool = False
    fresh: bool = False
    core: str = ""

    @property
    def molecule(self) -> list[str]:
        """The command that runs Molecule with the claim's ansible-core."""
        return [*(["env", f"KRAFTOPS_CORE={self.core}"] if self.core else []), "tools/molecule"]

    @property
    def containers(self) -> str:
        """Name of the containers of a claim that has its own."""
        return self.name.replace("_", "-")


@dataclass(frozen=True)
class Part:
    """The tests of a claim that one step runs: those marked `long`, or the others. A claim without `minutes` is long as a whole."""

    claim: Claim
    long: bool

    @property
    def name(self) -> str:
        """The name of the step. A claim with both parts has two steps."""
        return f"{self.claim.name} long" if self.long and self.claim.minutes else self.claim.name

    @property
    def minutes(self) -> float:
        """How long it should take."""
        return self.claim.long_minutes if self.long else self.claim.minutes


@dataclass(frozen=True)
class Plan:
    """The content of molecule/claims.yml."""

    budget: int
    clusters: tuple[Cluster, ...]
    claims: tuple[Claim, ...]

    @property
    def shared(self) -> Cluster:
        """The cluster that several claims use."""
        return next(cluster for cluster in self.clusters if cluster.shared)


def read_plan(path: Path = FILE) -> Plan:
    """Read the file. A field that does not exist raises TypeError, a missing one KeyError."""
    data: dict[str, Any] = yaml.safe_load(path.read_text(encoding="utf-8"))
    clusters = {name: Cluster(name, **fields) for name, fields in data["clusters"].items()}
    claims = []
    for name, fields in data["claims"].items():
        long = fields.pop("long", {"minutes": 0, "turn": 0})
        cluster = clusters[fields.pop("cluster")]
        claims.append(Claim(name, cluster, long_minutes=long["minutes"], turn=long["turn"], **fields))
    return Plan(data["budget"], tuple(clusters.values()), tuple(claims))


def choose_parts(claims: Sequence[Claim], *, always: bool, long: bool, turn: int) -> list[Part]:
    """Choose the parts of a run: what every run shows (`always`) with the long tests of one turn, or all that is long.

    Long tests come last: on a busy machine they are what has no time.
    """
    every_run = [Part(claim, long=False) for claim in claims if always and claim.minutes]
    at_turn = [claim for claim in claims if claim.turn and (long or (always and claim.turn == turn))]
    return [*every_run, *(Part(claim, long=True) for claim in at_turn)]


def find_forgotten(plan: Plan, folder: Path = ROOT / "molecule") -> list[str]:
    """Return the scenarios that are not in the plan, which never run. `default` only creates containers."""
    scenarios = {path.parent.name for path in folder.glob("*/molecule.yml")}
    return sorted(scenarios - {"default"} - {claim.name for claim in plan.claims})


def render_table(plan: Plan) -> str:
    """Return the table of the claims in Markdown."""
    rows, known = [], ""
    for claim in plan.claims:
        cluster = claim.cluster.name
        place = cluster if cluster == known else f"{cluster}: {claim.cluster.hosts}"
        known = cluster
        rows.append(f"| {place} | `{claim.name}` | {claim.shows} | {_describe_minutes(claim)} |\n")
    return HEADINGS + "".join(rows)


def _describe_minutes(claim: Claim) -> str:
    parts = [f"{claim.minutes:g}"] if claim.minutes else []
    parts += [f"*long:* {claim.long_minutes:g}"] if claim.long_minutes else []
    return ", ".join(parts)


def replace_table(text: str, table: str) -> str:
    """Return a page with its table of claims replaced."""
    return TABLE.sub(lambda _match: table, text)
