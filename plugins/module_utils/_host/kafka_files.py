# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which entries of a data directory Kafka has created, the same from 3.9 to 4.4."""

from __future__ import annotations

import os
import re

from .metadata_log import FOLDER
from .partition_names import LOST_FOUND, PASSED_OVER, SUFFIXES, is_partition

META = "meta.properties"
# If every directory of a broker has it, the controller believes that the broker has kept all its data (KIP-966).
CLEAN_SHUTDOWN = ".kafka_cleanshutdown"
CHECKPOINTS = ("cleaner-offset", "log-start-offset", "recovery-point-offset", "replication-offset")
# The collection's own file, which Kafka ignores. It is inside a directory, because nothing else on that disk need be ours.
RESERVE = "kraftops-reserve"
OWN_FILES = frozenset(
    (META, RESERVE, CLEAN_SHUTDOWN, ".lock", "bootstrap.checkpoint", *(f"{name}-checkpoint" for name in CHECKPOINTS))
)
# Segments, their indexes and snapshots are named after an offset; the cache of tiered storage adds the id of a segment.
OF_PARTITION = re.compile(
    r"\d{20}[.-].*|\d+_[\w-]{22}\.\w*index.*|(leader-epoch-checkpoint|partition\.metadata|quorum-state)(\.tmp)?"
)


def is_own_file(name: str) -> bool:
    """Return whether Kafka keeps a file of this name in the top of a directory, or writes one to rename it."""
    return name.removesuffix(".tmp") in OWN_FILES


def list_names(path: str) -> list[str]:
    """Return the entries of a directory; none if there is no such directory."""
    try:
        return sorted(os.listdir(path))
    except (FileNotFoundError, NotADirectoryError):
        return []


def find_own(path: str) -> list[str]:
    """Return the paths of what Kafka has created in a directory, each directory after its content. Follows no link."""
    found = []
    for name in list_names(path):
        entry = os.path.join(path, name)
        if is_partition(name) and os.path.isdir(entry) and not os.path.islink(entry):
            inside = list_names(entry)
            own = [os.path.join(entry, file) for file in inside if OF_PARTITION.fullmatch(file)]
            found += [*own, entry] if len(own) == len(inside) else own
        elif is_own_file(name):
            found.append(entry)
    return found


def find_foreign(path: str) -> list[str]:
    """Return the names of the entries that are neither Kafka's own files nor the file system's."""
    return [name for name in list_names(path) if name != LOST_FOUND and not is_own_file(name)]


def list_partitions(path: str) -> list[str]:
    """Return the partitions that have their log in a directory."""
    return [
        name for name in list_names(path) if is_partition(name) and name != PASSED_OVER and not name.endswith(SUFFIXES)
    ]


def list_replicas(path: str) -> list[str]:
    """Return the same without the metadata log."""
    return [name for name in list_partitions(path) if name != FOLDER]
