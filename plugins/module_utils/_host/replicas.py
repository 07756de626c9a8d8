# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a broker's directories have of some partitions, as plain data for the guard."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Collection

from .._guard.actions import Copy, Disks
from .._results.stored_logs import ReplicaInfoResult
from .kafka_files import CLEAN_SHUTDOWN
from .partition_log import read_copies
from .storage import has_tiered_storage, list_former, meta_properties, read_layout


def read_replicas(directories: list[str], names: Collection[str], cluster_id: str) -> ReplicaInfoResult:
    """Return what kafka_replica_info documents. A directory that has left the list counts only where its copy is longer."""
    copies: dict[str, Copy] = {}
    formatted = []
    paths = [*directories, *list_former(directories)]
    is_tiered = has_tiered_storage()
    for path in paths:
        with contextlib.suppress(OSError):  # a failed disk
            meta = meta_properties(path)
            if meta and meta["cluster_id"] == cluster_id:
                formatted.append(path)
                for name, copy in read_copies(path, names, is_tiered).items():
                    if name not in copies or copy[:2] > copies[name][:2]:
                        copies[name] = copy._replace(left_in="" if path in directories else path)
    return {
        "ends": {name: copy._asdict() for name, copy in copies.items()},
        "is_clean": all(os.path.exists(os.path.join(path, CLEAN_SHUTDOWN)) for path in directories),
        "is_blank": not set(directories) <= set(formatted),
        "is_ready": set(directories) <= set(formatted) and set(directories) == set(read_layout()[1]),
    }


def parse_disks(answer: ReplicaInfoResult) -> Disks:
    """Return that answer for the guard."""
    return Disks({name: Copy(**copy) for name, copy in answer["ends"].items()}, bool(answer.get("is_clean")))
