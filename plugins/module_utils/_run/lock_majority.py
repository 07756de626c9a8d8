# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether a run holds the lock of a cluster, which takes a majority of its declared controllers.

Two majorities of one set overlap, so two runs that see different parts of a cluster cannot both proceed.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from .._base.majority import count_majority
from .._base.next_step import AGAIN, NextStep
from .._results.lock import LockResult


@dataclass(frozen=True)
class Verdict:
    """The reasons to stop a run, one line per cluster, and notes."""

    refusals: list[str]
    notes: list[str]
    steps: tuple[NextStep, ...] = ()


def judge_answers(
    cluster: str, controllers: Sequence[str], results: Mapping[str, LockResult], majority: bool = True
) -> Verdict:
    """Judge the answers of a cluster's controllers.

    `results` is what kafka_cluster_lock returned on each. Without `majority`, controllers that do not answer do not block the run:
    the operator decided so, or the run changes no node.
    """
    held = [host for host in controllers if results.get(host, {}).get("held")]
    refused = [host for host in controllers if results.get(host, {}).get("refused")]
    silent = [host for host in controllers if host not in held and host not in refused]
    needed = count_majority(len(controllers))
    others = [f"{text} ({', '.join(hosts)})" for text, hosts in _by_text(refused, results).items()]
    mute = [f"{host} ({_why(results.get(host, {}))})" for host in silent]
    if len(held) >= needed or (not majority and not refused):
        notes = [
            f"{cluster}: locked on {len(held)} of {len(controllers)} controllers, not on {', '.join(others + mute)}."
        ]
        return Verdict([], notes if others or mute else [])
    force = NextStep("Only if you are sure that no one is changing the cluster", AGAIN, {"kafka_break_lock": cluster})
    if others:
        wait = NextStep("When the other run has ended, or its lock has expired", AGAIN)
        mute_too = f" No lock on {', '.join(mute)}." if mute else ""
        return Verdict([f"Cluster {cluster} is being changed by {'; '.join(others)}.{mute_too}"], [], (wait, force))
    return Verdict(
        [
            f"Cluster {cluster} could be locked on only {len(held)} of {len(controllers)} controllers ({needed} required). "
            f"Without a lock on {', '.join(mute)}, another run could be changing the cluster."
        ],
        [],
        (NextStep(f"When the lock can be written on {', '.join(silent)}", AGAIN), force),
    )


def replaced_locks(results: Mapping[str, LockResult]) -> list[str]:
    """Return the owners of the locks that were replaced."""
    return sorted({str(result["text"]) for result in results.values() if result.get("replaced")})


def _by_text(hosts: Iterable[str], results: Mapping[str, LockResult]) -> dict[str, list[str]]:
    """Group controllers by run, so that a run with locks on several controllers, whose clocks differ, is named once."""
    by_run: dict[str, tuple[str, list[str]]] = {}
    for host in hosts:
        run = str((results[host]["refused"] or {}).get("run", host))
        by_run.setdefault(run, (str(results[host].get("text", "another run")), []))[1].append(host)
    return dict(by_run.values())


def _why(result: LockResult) -> str:
    if result.get("unreachable") or not result:
        return "does not answer"
    return str(result.get("msg") or "did not grant its lock").strip().splitlines()[0]
