# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide where a broker's replicas go when data directories are removed from kafka_log_dirs, and what remains of its cordon (KIP-1066)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from posixpath import normpath
from typing import NamedTuple, Optional

from .._admin.configs import Configs
from .._admin.moves import ON_BROKER, Name, Stored
from .._balance.cluster import FREE_SHARE, MIB, Disk
from .._base.next_step import AGAIN, NextStep, Refusal
from .._base.text import count_things
from .._base.units import format_size
from .._config.property_types import split_list

CORDON, EVERY_DIRECTORY = "cordoned.log.dirs", "*"
# Kafka uses the second only if the first is not set.
LOG_DIRS = ("log.dirs", "log.dir")
# Kafka does not compact a partition while it moves, and a killed run leaves only these moves running.
AT_ONCE = 20


class Shift(NamedTuple):
    """A replica that must get out of, or stay out of, the directories that leave."""

    name: Name
    source: str
    bytes: int
    target: str = ""
    copied: int = 0
    running: bool = False
    """Whether Kafka already copies it to the target."""
    urgent: bool = False
    """Whether Kafka copies it into a directory that leaves."""

    @property
    def label(self) -> str:
        """The name that Kafka gives its directory."""
        return f"{self.name[0]}-{self.name[1]}"

    @property
    def remaining(self) -> int:
        """The bytes that the target has yet to receive."""
        return 0 if self.target == self.source else max(self.bytes - self.copied, 0)


class Drain(NamedTuple):
    """The remaining moves of one broker."""

    healthy: list[str]
    """The directories that leave and that the broker can read."""
    shifts: list[Shift]
    refusal: Optional[Refusal] = None

    def choose_next(self) -> dict[str, list[Name]]:
        """Return the replicas to start now, by target."""
        waiting = [shift for shift in self.shifts if not shift.running and not shift.urgent]
        free = max(AT_ONCE - (len(self.shifts) - len(waiting)), 0)
        chosen: dict[str, list[Name]] = {}
        for shift in [*(shift for shift in self.shifts if shift.urgent), *waiting[:free]]:
            chosen.setdefault(shift.target, []).append(shift.name)
        return chosen


def read_own(configs: Configs, key: str) -> Optional[str]:
    """Return the dynamic value that is stored for this broker. Only the synonyms show one that Kafka could not apply."""
    synonyms = configs[key]["synonyms"] if key in configs else []
    return next((synonym["value"] for synonym in synonyms if synonym["source"] == ON_BROKER), None)


def trim_cordon(configs: Configs, leaving: Collection[str] = ()) -> Optional[str]:
    """Return the broker's dynamic cordon without these directories and those that it does not have; None if nothing is left."""
    own = read_own(configs, CORDON)
    if not own:
        return own
    listed = next(filter(None, (configs[key]["value"] for key in LOG_DIRS if key in configs)), "")
    # Kafka compares the texts, so that /d2/ is not /d2.
    valid = {EVERY_DIRECTORY, *split_list(listed)}
    kept = [path for path in split_list(own) if path in valid and normpath(path) not in leaving]
    return own if kept == split_list(own) else ",".join(kept) or None


def list_cordoned(configs: Configs) -> list[str]:
    """Return the cordon that is in force once it names no unknown directory. Without a dynamic cordon, the file's value applies."""
    synonyms = configs[CORDON]["synonyms"] if CORDON in configs else []
    others = (synonym["value"] for synonym in synonyms if synonym["source"] != ON_BROKER)
    own = trim_cordon(configs)
    return [normpath(path) for path in split_list((next(others, "") if own is None else own) or "")]


def find_shifts(stored: Sequence[Stored], leaving: Collection[str]) -> list[Shift]:
    """Return the replicas in those directories or on their way into them, largest first; only running moves have a target.

    An unfinished copy whose original is on a failed disk is not a replica: Kafka can neither serve nor move it.
    """
    coming = {}
    for directory in stored:
        for name, size in directory.coming.items():
            coming[name] = (directory.path, size)
    shifts = []
    for directory in stored:
        for name, size in directory.replicas.items():
            target, copied = coming.get(name, ("", 0))
            if target in leaving:
                shifts.append(Shift(name, directory.path, size, urgent=True))
            elif directory.path in leaving:
                shifts.append(Shift(name, directory.path, size, target, copied, running=bool(target)))
    return sorted(shifts, key=lambda shift: (-shift.bytes, shift.name))


def plan_drain(
    stored: Sequence[Stored], leaving: Collection[str], cordoned: Collection[str], devices: Mapping[str, str]
) -> Drain:
    """Give each replica the directory with the most room, or refuse. Directories on the same device share its free space."""
    healthy = sorted(directory.path for directory in stored if directory.path in leaving)
    staying = [directory for directory in stored if directory.path not in leaving]
    closed = [directory.path for directory in staying if EVERY_DIRECTORY in cordoned or directory.path in cordoned]
    targets = [directory for directory in staying if directory.path not in closed]
    device = {directory.path: devices.get(directory.path, directory.path) for directory in targets}
    room = {device[directory.path]: Disk(directory.total, directory.usable).room for directory in targets}
    sizes: dict[Name, int] = {}
    for directory in stored:
        sizes.update(directory.replicas)
    counts = Counter({directory.path: len(directory.replicas) + len(directory.coming) for directory in targets})
    for directory in targets:
        promised = sum(max(sizes.get(name, 0) - copied, 0) for name, copied in directory.coming.items())
        room[device[directory.path]] = max(room[device[directory.path]] - promised, 0)

    shifts = find_shifts(stored, leaving)
    # Moving a replica to the directory that already holds it keeps it there.
    shifts = [shift._replace(target=shift.source) if shift.source in device else shift for shift in shifts]
    unplaced = [shift for shift in shifts if not shift.target]
    total_room = sum(room.values())
    for index, shift in enumerate(shifts):
        if shift.target:
            continue
        roomy = [path for path in sorted(device) if room[device[path]] >= shift.bytes]
        if not roomy:
            return Drain(healthy, shifts, _refuse(unplaced, shift, sorted(device), total_room, closed))
        # Replicas without data would all go to one directory, and grow there.
        small = shift.bytes < MIB
        ranks = [(0 if small else -room[device[path]], counts[path], path) for path in roomy]
        target = min(ranks)[-1]
        room[device[target]] -= shift.bytes
        counts[target] += 1
        shifts[index] = shift._replace(target=target)
    return Drain(healthy, shifts)


def _refuse(unplaced: list[Shift], first: Shift, targets: list[str], room: float, closed: list[str]) -> Refusal:
    needed = sum(shift.bytes for shift in unplaced)
    sources = ", ".join(sorted({shift.source for shift in unplaced}))
    reason = f"{count_things(len(unplaced), 'replica')} with {format_size(needed)} must leave {sources}, but "
    if not targets:
        reason += "the broker has no other healthy data directory that accepts replicas"
    else:
        reason += f"there is room for {format_size(room)} in {', '.join(targets)}, because {FREE_SHARE:.0%} of a disk must stay free"
        if needed <= room:
            reason += f", and no single directory has enough room for {first.label} with {format_size(first.bytes)}"
    ways = [f"take {', '.join(closed)} out of {CORDON}"] if closed else []
    ways += ["free some space"] if targets else []
    ways += ["add a directory to kafka_log_dirs and keep the old ones listed for one run"]
    text = f"{', or '.join(ways)}, or move the replicas to other brokers with kraftops.kafka.balance and kafka_balance_drain"
    return Refusal(reason, NextStep(text[0].upper() + text[1:], AGAIN))
