# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read consumer groups from their coordinator, and offsets from the leaders of partitions."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .messages import message_classes
from .moves import MovesNode, Name
from .resources import split_batches
from .topics import LATEST, group_by_topic, walk_partitions

# Times of ListOffsets, beside LATEST; and the replica id of a client.
EARLIEST, CLIENT = -2, -1
GROUPS_AT_ONCE = 200
CLASSIC, CONSUMER, SHARE = "classic", "consumer", "share"


class Listed(NamedTuple):
    """A group's state, such as Stable or Empty, and its protocol: classic, consumer, share or streams."""

    state: str
    protocol: str


class Member(NamedTuple):
    """One consumer of a group."""

    address: str
    client_id: str


class Share(NamedTuple):
    """A share group in one partition: everything before `start` is done. Kafka reports the lag from 4.2 on."""

    start: int
    lag: Optional[int]


class GroupsNode(MovesNode):
    """A connection to one broker, which answers for the groups that it coordinates and the partitions that it leads."""

    def list_groups(self) -> dict[str, Listed]:
        """Return the groups by name."""
        from kafka.protocol.admin import ListGroupsRequest

        answer = self._ask(ListGroupsRequest(min_version=4))
        self._check(answer.error_code, None)
        return {
            group.group_id: Listed(group.group_state, (group.group_type or CLASSIC).lower()) for group in answer.groups
        }

    def read_commits(self, groups: Iterable[str]) -> dict[str, dict[Name, int]]:
        """Return the committed offsets of groups; skip those that have just moved to another coordinator."""
        from kafka.protocol.consumer import OffsetFetchRequest as Request

        found = {}
        for batch in split_batches(sorted(groups), GROUPS_AT_ONCE):
            wanted = [Request.OffsetFetchRequestGroup(group_id=group, topics=None) for group in batch]
            for group in self._ask(Request(groups=wanted, min_version=8, max_version=8)).groups:
                if not group.error_code:
                    found[group.group_id] = {
                        (topic.name, item.partition_index): item.committed_offset
                        for topic, item in walk_partitions(group.topics)
                        if item.committed_offset >= 0
                    }
        return found

    def read_shares(self, groups: Iterable[str]) -> dict[str, dict[Name, Share]]:
        """Return the positions of share groups, which commit no offsets; skip groups that Kafka answers with an error."""
        request, groups = message_classes("DescribeShareGroupOffsets")[0], sorted(groups)
        # Kafka 4.0 has share groups as an experiment, but not this request.
        if groups and request.API_KEY not in {item.api_key for item in self._versions(3).api_keys}:
            return {}
        found = {}
        for batch in split_batches(groups, GROUPS_AT_ONCE):
            for group in self._ask(request(groups=[(name, None) for name in batch])).groups:
                if not group.error_code:
                    found[group.group_id] = _read_positions(group)
        return found

    def find_members(self, groups: Mapping[str, Listed]) -> dict[str, list[Member]]:
        """Return the members of those groups that use the classic or the consumer protocol."""
        from kafka.protocol.admin import DescribeGroupsRequest

        requests: dict[str, Callable[[Sequence[str]], Any]] = {
            CLASSIC: lambda names: DescribeGroupsRequest(groups=names),
            CONSUMER: lambda names: message_classes("ConsumerGroupDescribe")[0](group_ids=names),
        }
        found = {}
        for protocol, request in requests.items():
            names = sorted(name for name, group in groups.items() if group.protocol == protocol)
            for batch in split_batches(names, GROUPS_AT_ONCE):
                for group in (group for group in self._ask(request(batch)).groups if not group.error_code):
                    found[group.group_id] = [_read_member(member) for member in group.members]
        return found

    def find_offsets(self, times: Mapping[Name, int], committed: bool = False) -> dict[Name, int]:
        """Return the first offset of each partition at or after a time (ms); -1 if all its messages are older.

        With `committed`, the latest offset is the last stable one: that of the oldest open transaction.
        """
        from kafka.protocol.consumer import ListOffsetsRequest

        topics = group_by_topic((topic, (number, -1, moment)) for (topic, number), moment in times.items())
        if not topics:
            return {}
        # Later versions have a time limit for tiered storage, without a default.
        request = ListOffsetsRequest(replica_id=CLIENT, isolation_level=int(committed), topics=topics, max_version=7)
        return {
            (topic.name, item.partition_index): item.offset
            for topic, item in walk_partitions(self._ask(request).topics)
            if not item.error_code
        }

    def find_held(self, ends: Mapping[Name, int]) -> dict[Name, int]:
        """Return the last stable offset of the partitions in which an open transaction began before the given end."""
        stable = self.find_offsets(dict.fromkeys(ends, LATEST), committed=True)
        return {name: offset for name, offset in stable.items() if 0 <= offset < ends[name]}


def _read_positions(share_group: Any) -> dict[Name, Share]:
    return {
        (topic.topic_name, item.partition_index): Share(item.start_offset, item.lag if item.lag >= 0 else None)
        for topic, item in walk_partitions(share_group.topics)
        if not item.error_code and item.start_offset >= 0
    }


def _read_member(member: Any) -> Member:
    return Member(member.client_host.lstrip("/"), member.client_id)
