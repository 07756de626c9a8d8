# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure a mirror's lag at its source. Its own metrics cannot tell: a task that reads nothing still reports that it runs."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping

from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.text import shorten_names
from .._results.mirror import MirrorLag, TopicLag
from . import layout
from .logins import hide_secrets
from .mirror_client import ClusterClient, name_partitions
from .mirror_config import RunningMirror
from .rest import Rest, RestError, locate_connector

# Offsets on the target may trail by this much without being stale.
STALE_SECONDS = 600


def read_positions(rest: Rest, running: RunningMirror) -> dict[Name, int]:
    """Return the source's offset after the last copied message, for the partitions that have one; raise RestError."""
    connector, positions = layout.name_mirror_connectors(running.name)[0], {}
    for stored in rest.call("GET", f"{locate_connector(connector)}/offsets")["offsets"]:
        place = stored["partition"]
        if stored["offset"] and place.get("cluster") == running.alias and running.matches_topic(place["topic"]):
            positions[place["topic"], place["partition"]] = stored["offset"]["offset"] + 1
    return positions


def measure_lag(rest: Rest, running: RunningMirror, seconds: float) -> MirrorLag:
    """Return the lag within about `seconds`, if `rest` has a shorter timeout. Failures are in the result."""
    lag: MirrorLag = {"time": time.time(), "error": "", "topics": {}, "stale_groups": []}
    deadline, errors = time.monotonic() + seconds, list[str]()
    try:
        # First, so that no position is newer than the source's ends.
        positions = read_positions(rest, running)
        with ClusterClient.open_source(running, deadline - time.monotonic()) as source:
            lag["topics"], errors = _measure_topics(source, running, positions)
            errors += _find_unseen(source, running, {topic for topic, _number in positions})
            if running.groups:
                with ClusterClient.open_target(running, deadline - time.monotonic()) as target:
                    lag["stale_groups"] = sorted(set(_find_stale(source, target, running, positions)))
    except (AdminError, RestError) as error:
        errors.append(hide_secrets(str(error)))
    lag["error"] = shorten_names(errors, 3)
    return lag


def _find_unseen(source: ClusterClient, running: RunningMirror, copied: set[str]) -> Iterator[str]:
    """Yield why topics may be missing from the lag. A deleted topic counts only while the mirror names it."""
    deleted = copied.intersection(running.topics) - source.topics.keys()
    if unseen := sorted({*source.find_hidden([*copied, *running.topics]), *deleted}):
        yield f"the source does not show {shorten_names(unseen)} to the mirror's user"
    elif not any(map(running.matches_topic, source.topics)):
        yield "the source shows none of the mirror's topics"


def _measure_topics(
    source: ClusterClient, running: RunningMirror, positions: Mapping[Name, int]
) -> tuple[dict[str, TopicLag], list[str]]:
    """Return the lag of the topics, and the errors of those that are left out."""
    lags: dict[str, TopicLag] = {}
    pending, errors = [list(filter(running.matches_topic, source.topics))], []
    while pending:
        topics = pending.pop()
        try:
            lags |= _measure_together(source, topics, positions)
        except AdminError as error:
            # Halving finds a few bad topics among many with few requests.
            if len(topics) > 1:
                pending += [topics[::2], topics[1::2]]
            else:
                errors.append(str(error))
    return lags, list(dict.fromkeys(errors))


def _measure_together(source: ClusterClient, topics: list[str], positions: Mapping[Name, int]) -> dict[str, TopicLag]:
    partitions, lags = source.list_partitions(topics), dict[str, TopicLag]()
    for topic, config in source.read_configs(topics).items():
        # Compaction removes a tombstone after a while, and a copy that misses it keeps the key forever.
        retention = int(
            config["retention.ms" if "delete" in config["cleanup.policy"].value else "delete.retention.ms"].value
        )
        lags[topic] = {"messages": 0, "seconds": 0, "retention_seconds": retention / 1000 if retention >= 0 else None}
    starts, ends = source.read_earliest(partitions), source.read_stable(partitions)
    if ahead := [name for name in partitions if positions.get(name, 0) > ends[name]]:
        raise AdminError(f"the mirror is past the end of {name_partitions(ahead)}, which was truncated or created anew")
    # Partitions without a remainder are fetched too, which proves that the mirror may still read them.
    for name, batch in source.find_data({name: max(starts[name], positions.get(name, 0)) for name in starts}).items():
        if batch.timestamp < 0:
            raise AdminError(f"{name[0]} has uncopied messages without a timestamp")
        lag = lags[name[0]]
        lag["messages"] += max(ends[name], batch.end) - batch.offset
        lag["seconds"] = max(lag["seconds"], round(time.time() - batch.timestamp / 1000), 1)
    return lags


def _find_stale(
    source: ClusterClient, target: ClusterClient, running: RunningMirror, positions: Mapping[Name, int]
) -> Iterator[str]:
    """Yield the groups that lack an offset on the target, or would repeat more there than the translation explains."""
    partitions = positions.keys() & source.list_partitions(source.topics)
    copies = {(topic, number): (running.name_target(topic), number) for topic, number in partitions}
    starts, ends = source.read_earliest(copies), target.read_latest(copies.values())
    recent = target.read_offsets(copies.values(), int((time.time() - STALE_SECONDS) * 1000))
    translated = {name: group.offsets for name, group in target.read_groups(running.matches_group).items()}
    precision = int(running.config.get("offset.lag.max", 100))
    for name, group in source.read_groups(running.matches_group).items():
        for partition, offset in group.offsets.items():
            if partition not in copies or offset <= starts[partition]:
                continue
            copy = copies[partition]
            found = translated.get(name, {}).get(copy)
            # MirrorMaker thins out older offset syncs, so its error grows with the group's own lag.
            explained = 3 * max(positions[partition] - offset, 0) + precision
            if found is None or (ends[copy] - found > explained and not 0 <= recent[copy] <= found):
                yield name
