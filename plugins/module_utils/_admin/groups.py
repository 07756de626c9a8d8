# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read consumer groups from their coordinator, and offsets from the leaders of partitions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .moves import MovesNode, Name
from .resources import split_batches

# Times of ListOffsets, beside LATEST; and the replica id of a client.
EARLIEST, CLIENT = -2, -1
GROUPS_AT_ONCE = 200


class GroupsNode(MovesNode):
    """A connection to one broker, which answers for the groups that it coordinates and the partitions that it leads."""

    def list_groups(self) -> dict[str, str]:
        """Return the state of each group, such as Stable or Empty."""
        from kafka.protocol.admin import ListGroupsRequest

        answer = self._ask(ListGroupsRequest(min_version=4))
        self._check(answer.error_code, None)
        return {group.group_id: group.group_state for group in answer.groups}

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
                        for topic in group.topics
                        for item in topic.partitions
                        if item.committed_offset >= 0
                    }
        return found

    def find_members(self, groups: Iterable[str]) -> dict[str, list[str]]:
        """Return the addresses of the members of groups. Kafka answers this request only for the classic protocol."""
        from kafka.protocol.admin import DescribeGroupsRequest

        return {
            group.group_id: sorted({member.client_host.lstrip("/") for member in group.members})
            for batch in split_batches(sorted(groups), GROUPS_AT_ONCE)
            for group in self._ask(DescribeGroupsRequest(groups=batch)).groups
            if not group.error_code
        }

    def find_offsets(self, times: Mapping[Name, int]) -> dict[Name, int]:
        """Return the first offset of each partition at or after a time (ms); -1 if all its messages are older."""
        from kafka.protocol.consumer import ListOffsetsRequest

        topics: dict[str, list[tuple[int, int, int]]] = {}
        for (topic, number), moment in times.items():
            topics.setdefault(topic, []).append((number, -1, moment))
        if not topics:
            return {}
        # Later versions have a time limit for tiered storage, without a default.
        request = ListOffsetsRequest(replica_id=CLIENT, isolation_level=0, topics=list(topics.items()), max_version=7)
        return {
            (topic.name, item.partition_index): item.offset
            for topic in self._ask(request).topics
            for item in topic.partitions
            if not item.error_code
        }
