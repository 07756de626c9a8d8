# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read both sides of a mirror for a switch-over. Runs on a worker's host; the functions raise AdminError."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.text import shorten_names
from .._connect.mirror_checks import SOURCE_ID
from .._connect.mirror_client import ClusterClient, name_partitions
from .._connect.mirror_config import RunningMirror
from .offsets import Survey


class Backlog(NamedTuple):
    """The source's ends, and by partition the first offset of an open transaction, and of a message that is not copied."""

    ends: dict[Name, int]
    open: dict[Name, int]
    uncopied: dict[Name, int]


def read_backlog(running: RunningMirror, positions: Mapping[Name, int]) -> Backlog:
    """Compare the source with the mirror's positions. A new connection sees new topics and partitions too."""
    with ClusterClient.open_source(running) as source:
        if running.config.get(SOURCE_ID, source.cluster_id) != source.cluster_id:
            raise AdminError(f"another cluster, with the id {source.cluster_id}, answers at its address")
        if hidden := source.find_hidden([*running.topics, *(topic for topic, _number in positions)]):
            raise AdminError(f"it does not show {shorten_names(hidden)} to the mirror's user")
        partitions = source.list_partitions(filter(running.matches_topic, source.topics))
        if not partitions:
            raise AdminError("it shows none of the mirror's topics")
        starts, ends = source.read_earliest(partitions), source.read_latest(partitions)
        if ahead := [name for name in partitions if positions.get(name, 0) > ends[name]]:
            raise AdminError(
                f"the mirror is past the end of {name_partitions(ahead)}, which was truncated or created anew"
            )
        unstable = {name: offset for name, offset in source.read_stable(partitions).items() if offset < ends[name]}
        batches = source.find_data({name: max(starts[name], positions.get(name, 0)) for name in partitions})
        return Backlog(ends, unstable, {name: batch.offset for name, batch in batches.items()})


def read_survey(
    running: RunningMirror, topics: Iterable[str], source: Optional[ClusterClient], target: ClusterClient
) -> Survey:
    """Return what decides the offsets for some topics of the source."""
    originals = {running.name_target(topic): topic for topic in topics}
    partitions, groups = target.list_partitions(originals), target.read_groups(running.matches_group)
    survey = Survey(target.read_earliest(partitions), target.read_latest(partitions), groups)
    if source is None:
        return survey
    copies = {(originals[topic], number): (topic, number) for topic, number in partitions}
    copies = {name: copies[name] for name in source.list_partitions(originals.values()) if name in copies}
    survey.source_groups = source.read_groups(running.matches_group)
    starts, ends = source.read_earliest(copies), source.read_latest(copies)
    for group, found in survey.source_groups.items():
        # An offset outside the log proves nothing about what was read.
        offsets = {
            name: offset
            for name, offset in found.offsets.items()
            if name in copies and starts[name] <= offset <= ends[name]
        }
        limits = survey.limits[group] = {
            copies[name]: None if name in offsets else 0 for name in found.offsets if name in copies
        }
        unread = source.find_data({name: offset for name, offset in offsets.items() if offset < ends[name]})
        by_time = target.find_by_time({copies[name]: max(batch.timestamp, 0) for name, batch in unread.items()})
        for name, batch in unread.items():
            # Copies keep their timestamps, and a batch has that of its newest message. Messages that were copied twice mislead the
            # count from the end, and compaction misleads the search by time, so the earlier of the two applies.
            counted = survey.ends[copies[name]] - (ends[name] - batch.offset)
            limits[copies[name]] = min(counted, by_time[copies[name]] - (batch.end - 1 - batch.offset))
    # Where retention has emptied the source, nothing is left to compare with.
    comparable = {name: copy for name, copy in copies.items() if not starts[name] == ends[name] > 0}
    survey.written = _find_written(source, target, comparable, survey)
    return survey


def _find_written(
    source: ClusterClient, target: ClusterClient, copies: Mapping[Name, Name], survey: Survey
) -> set[Name]:
    """Return the copies that end with a transaction marker, or with a message that is newer than all of the source."""
    filled = {name: copy for name, copy in copies.items() if survey.starts[copy] < survey.ends[copy]}
    last = target.find_data({copy: survey.ends[copy] - 1 for copy in filled.values()})
    as_new = source.find_by_time({name: max(last[copy].timestamp, 0) for name, copy in filled.items() if copy in last})
    return {copy for name, copy in filled.items() if as_new.get(name, -1) < 0}
