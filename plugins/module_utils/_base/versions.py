# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs between the Kafka versions that the collection knows."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

METADATA = "metadata.version"
# The oldest metadata.version that Kafka 4 reads: 3.3-IV3.
OLDEST_FOR_4 = 7


@dataclass(frozen=True)
class Line:
    """A minor version: the initial metadata version of a new cluster, its Java versions, and the available patch versions.

    `metadata` and `metadata_level`: `MetadataVersion.latestProduction()` in the line's own jars.
    `java`: the oldest and the newest feature version that it runs on (its docs/operations/java-version.md); 17 is the
    floor for all of them.
    `features`: the levels of a new cluster besides the metadata version, as `kafka-storage version-mapping` shows them. kraft.version is
    not among them: raising it would change the kind of quorum.
    """

    metadata: str
    metadata_level: int
    java: tuple[int, int]
    patches: tuple[int, ...]
    features: Mapping[str, int] = field(default_factory=dict)


_OF_4_0 = {"transaction.version": 2, "group.version": 1}
_OF_4_1 = {**_OF_4_0, "eligible.leader.replicas.version": 1}
_OF_4_2 = {**_OF_4_1, "share.version": 1, "streams.version": 1}
# The patch versions are those in packaging/catalogue.yml, including the newest of each line; a test checks this.
LINES = {
    (3, 9): Line("3.9-IV0", 21, (17, 23), (2,)),
    (4, 0): Line("4.0-IV3", 25, (17, 23), (1, 2), _OF_4_0),
    (4, 1): Line("4.1-IV1", 27, (17, 23), (2,), _OF_4_1),
    (4, 2): Line("4.2-IV1", 29, (17, 25), (1, 2), _OF_4_2),
    (4, 3): Line("4.3-IV0", 30, (17, 25), (1, 2), _OF_4_2),
    (4, 4): Line("4.4-IV2", 33, (17, 25), (0,), {**_OF_4_2, "share.version": 2}),
}


def _list_supported() -> Iterator[str]:
    for (major, minor), line in LINES.items():
        for patch in line.patches:
            yield f"{major}.{minor}.{patch}"


SUPPORTED = tuple(_list_supported())
_VERSION = re.compile(r"(\d+)\.(\d+)\.\d+")

# Versions that work but should be avoided: why, and what to use instead. Only a user's own catalogue can offer them.
AVOID = {
    "4.0.0": ("the state change log is never removed after it rotates (KAFKA-19576)", "Use 4.0.2 or a later version"),
    "4.2.0": ("rolling upgrades with transactional producers can fail (KAFKA-20322)", "Use 4.2.2 or a later version"),
}


def is_known(version: str) -> bool:
    """Return whether a version belongs to a supported minor version, even if the catalogue does not list it."""
    found = _VERSION.fullmatch(version)
    return found is not None and (int(found[1]), int(found[2])) in LINES


def minor_of(version: str) -> tuple[int, int]:
    """Return (4, 3) for 4.3.1; an unknown version is treated as the newest, which has the strictest rules."""
    parts = version.split(".")
    if len(parts) > 1 and parts[0].isdecimal() and parts[1].isdecimal():
        return int(parts[0]), int(parts[1])
    return max(LINES)


def to_stay_on(found: str) -> str:
    """Return the version to declare for nodes on `found`: `found` if supported, else the newest of its line; empty for an unknown line."""
    offered = [version for version in SUPPORTED if minor_of(version) == minor_of(found)]
    return found if found in offered else max(offered, key=_numbers) if is_known(found) else ""


def find_barrier(running: str, wanted: str, level: int) -> str:
    """Return why nodes that run one version can never be started with another; empty if they can.

    `level` is the finalized metadata.version of their cluster, 0 if unknown.
    """
    if not is_known(running):
        return f"upgrades from the running version are not supported. Upgrade manually to one of {', '.join(SUPPORTED)} first"
    if wanted in AVOID:
        why, fix = AVOID[wanted]
        return f"{why}. {fix}"
    line = LINES[minor_of(wanted)]
    if level > line.metadata_level:
        return f"{METADATA} {level} is finalized, and this version reads at most {line.metadata_level}: a rollback is not possible"
    if 0 < level < OLDEST_FOR_4 and minor_of(wanted) >= (4, 0):
        return f"{METADATA} {level} is too old: this version needs {OLDEST_FOR_4} or later. Upgrade to 3.9.2 and finalize it first"
    return ""


def is_newer_patch(running: str, wanted: str) -> bool:
    """Return whether a version is a later patch of the same release line, which needs no more care than any restart."""
    return minor_of(running) == minor_of(wanted) and _numbers(wanted) > _numbers(running)


def describe_hop(running: str, wanted: str) -> str:
    """Describe a change from one version to another, such as `newer patch release`."""
    age = "newer" if _numbers(wanted) > _numbers(running) else "older"
    return f"{age} {'patch release' if minor_of(running) == minor_of(wanted) else 'release line'}"


def release_features(version: str) -> dict[str, int]:
    """Return the level of each feature in a new cluster of a version, the metadata version first; nothing for an unknown version."""
    line = LINES.get(minor_of(version))
    return {} if line is None else {METADATA: line.metadata_level, **line.features}


def find_unfinalized(version: str, finalized: Mapping[str, int]) -> dict[str, int]:
    """Return the features that a new cluster of this version would have at a higher level, the metadata version first."""
    return select_higher(release_features(version), finalized)


def select_higher(levels: Mapping[str, int], finalized: Mapping[str, int]) -> dict[str, int]:
    """Return the features whose level is higher than the finalized one."""
    return {name: level for name, level in levels.items() if level > finalized.get(name, 0)}


def resumes_cleaning(supported: Mapping[str, int]) -> bool:
    """Return whether a broker with these features resumes retention and compaction after a cancelled move between its disks.

    That is the fix of KAFKA-19458. ReplicaManager has it in the jars of 4.2.1 and 4.3.2, and not in those of 3.9.2, 4.0.2 and 4.1.2.
    """
    return supported.get(METADATA, 0) >= LINES[4, 2].metadata_level


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(int(part) for part in version.split(".") if part.isdecimal())
