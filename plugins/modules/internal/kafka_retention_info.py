#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the data that a shorter retention would delete, and the replicas in directories to remove."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_retention_info
short_description: Report the data of a broker that a change would delete
version_added: 0.1.0
description:
  - Counts the replicas in directories, as reported by the broker (DescribeLogDirs).
  - Adds up the log segments beyond new limits, by the sizes and times of their files. Kafka uses the newest message timestamp in a
    segment, which is usually close to the file's last modification, but not always.
  - Excludes topics with their own limit, and topics that are only compacted, because the broker's limit does not apply to them.
  - Runs on the broker's host, and changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.address]
options:
  directories: {description: The broker's data directories., type: list, elements: path, required: true}
  removed: {description: The directories whose replicas to count., type: list, elements: path, default: []}
  limits:
    description: New limits by property, C(log.retention.ms) or C(log.retention.bytes).
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Plan | Find out what a retention of one day would delete
  kraftops.kafka.kafka_retention_info:
    address: broker-1:9092
    directories: [/var/lib/kafka/data]
    limits: {log.retention.ms: 86400000}
"""

RETURN = r"""
replicas:
  description: The number of replicas by directory, without directories that the broker does not report.
  returned: always
  type: dict
beyond:
  description: By property, the C(bytes) beyond the limit, the total C(of) all affected segments, and C(own), topics with their own limit.
  returned: always
  type: dict
reason: {description: Why the broker did not answer; empty if it did., returned: always, type: str}
why: {description: Deprecated name of RV(reason)., returned: with RV(reason), type: str}
"""

import time

from ...module_utils._admin.module import ADDRESS, KafkaModule
from ...module_utils._admin.node import AdminError
from ...module_utils._admin.topics import BrokerNode, TopicSettings
from ...module_utils._base.errors import InputError
from ...module_utils._deprecated.results import with_old_names
from ...module_utils._host import segments as _segments
from ...module_utils._results.health import BytesBeyond, RetentionInfoResult

POLICY = "cleanup.policy"
# The topic configs for these limits.
OF_TOPIC = {_segments.TIME: "retention.ms", _segments.SIZE: "retention.bytes"}


def deletes(settings: TopicSettings, topic: str) -> bool:
    """Return whether old segments of a topic are deleted at all; a topic that was just deleted has no settings."""
    return "delete" in settings.get(topic, {}).get(POLICY, ("", False))[0].split(",")


def beyond(directories: list[str], limits: dict[str, int], settings: TopicSettings) -> dict[str, BytesBeyond]:
    """Add up the segments beyond each limit."""
    now = time.time()
    sizes: dict[str, BytesBeyond] = {key: {"bytes": 0, "of": 0, "own": []} for key in limits}
    for topic, segments in _segments.find_replicas(directories):
        for key, size in sizes.items():
            _limit, is_own = settings.get(topic, {}).get(OF_TOPIC[key], ("", False))
            if not deletes(settings, topic):
                continue
            if is_own:
                size["own"].append(topic)
                continue
            size["bytes"] += _segments.count_deleted(key, limits[key], segments, now)
            size["of"] += sum(segment.size for segment in segments)
    return {key: {**size, "own": sorted(set(size["own"]))} for key, size in sizes.items()}


def ask_broker(module: KafkaModule, limits: dict[str, int]) -> RetentionInfoResult:
    """Ask the broker for its replicas and the topics' own limits, and read its disks."""
    directories, removed = module.params["directories"], module.params["removed"]
    with BrokerNode(module.read_address()) as broker:
        # A broker that is behind may not know a topic's own limits, or a replica that it is about to get.
        broker.wait_current()
        counted = broker.replicas() if removed else {}
        topics = {topic for topic, _segments_of in _segments.find_replicas(directories)} if limits else set()
        settings = broker.topic_settings(topics, [POLICY, *OF_TOPIC.values()])
    return {
        "replicas": {path: counted[path] for path in removed if path in counted},
        "beyond": beyond(directories, limits, settings),
    }


def read_retention(module: KafkaModule) -> RetentionInfoResult:
    """Return the data that the changes would delete."""
    limits = module.params["limits"]
    unknown = sorted(set(limits) - set(OF_TOPIC))
    if unknown:
        raise InputError(f"limits: {', '.join(unknown)} must be one of {', '.join(OF_TOPIC)}")
    try:
        answer = ask_broker(module, {key: int(value) for key, value in limits.items()})
    except AdminError as problem:
        return {"changed": False, "replicas": {}, "beyond": {}, "reason": str(problem)}
    return {"changed": False, **answer, "reason": ""}


def main() -> None:
    """Run the module."""
    options = {
        **ADDRESS,
        "directories": {"type": "list", "elements": "path", "required": True},
        "removed": {"type": "list", "elements": "path", "default": []},
        "limits": {"type": "dict", "default": {}},
    }
    KafkaModule(options).run_action(lambda module: with_old_names(read_retention(module)))


if __name__ == "__main__":
    main()
