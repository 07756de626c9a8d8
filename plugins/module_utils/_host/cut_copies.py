# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the copies on this host whose oldest segments someone has deleted, and set them aside."""

from __future__ import annotations

import contextlib
import os
import uuid
from collections.abc import Sequence
from typing import NamedTuple

from .._files.atomic import remove_durably, rename_durably
from .kafka_files import CLEAN_SHUTDOWN, list_replicas
from .partition_log import read_beginning

LONGEST_NAME = 255


class CutCopy(NamedTuple):
    """The folder of a copy, and the offset at which it now begins."""

    folder: str
    start: int


def find_cut_copies(directories: Sequence[str]) -> dict[str, CutCopy]:
    """Return them by partition. With tiered storage, healthy copies look the same."""
    found = {}
    for path in directories:
        with contextlib.suppress(OSError):  # a failed disk
            for name in list_replicas(path):
                first, declared = read_beginning(os.path.join(path, name))
                if declared < first:
                    found[name] = CutCopy(os.path.join(path, name), first)
    return found


def set_aside(folders: Sequence[str], directories: Sequence[str]) -> list[str]:
    """Give folders a name that Kafka neither uses nor deletes, and return their new paths.

    The mark of a clean shutdown goes first, because with it Kafka could elect the broker for a copy that it no longer has.
    """
    for path in directories if folders else ():
        with contextlib.suppress(OSError):  # there is none, or the disk has failed
            remove_durably(os.path.join(path, CLEAN_SHUTDOWN))
    paths = []
    for folder in folders:
        topic, _hyphen, number = os.path.basename(folder).rpartition("-")
        suffix = f"-{number}.{uuid.uuid4().hex}-stray"
        paths.append(os.path.join(os.path.dirname(folder), topic[: LONGEST_NAME - len(suffix)] + suffix))
        rename_durably(folder, paths[-1])
    return paths
