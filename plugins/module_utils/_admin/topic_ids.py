# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find and delete a topic by its id, which a later topic of the same name does not share."""

from __future__ import annotations

import uuid

from .resources import ResourcesNode
from .topics import UNKNOWN_TOPIC

UNKNOWN_TOPIC_ID = 100


class TopicIdsNode(ResourcesNode):
    """A connection to one broker that tells topics apart by their ids."""

    def find_topic_id(self, name: str) -> str:
        """Return the current id of a topic, or an empty string if there is no such topic."""
        from kafka.protocol.metadata import MetadataRequest

        self.wait_current()
        wanted = [MetadataRequest.MetadataRequestTopic(name=name)]
        [topic] = self._ask(MetadataRequest(topics=wanted, allow_auto_topic_creation=False, min_version=10)).topics
        if topic.error_code == UNKNOWN_TOPIC:
            return ""
        self._check(topic.error_code, None)
        return str(topic.topic_id)

    def delete_by_id(self, topic_id: str) -> None:
        """Delete a topic with all its data, unless it is gone already."""
        from kafka.protocol.admin import DeleteTopicsRequest

        wanted = [DeleteTopicsRequest.DeleteTopicState(name=None, topic_id=uuid.UUID(topic_id))]
        [answer] = self._ask(DeleteTopicsRequest(topics=wanted, timeout_ms=self.timeout_ms, min_version=6)).responses
        if answer.error_code != UNKNOWN_TOPIC_ID:
            self._check(answer.error_code, answer.error_message)
