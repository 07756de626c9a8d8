# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create and delete the test's topics. A topic is the test's only if this host has recorded it, whatever its name looks like."""

from __future__ import annotations

import json
import os
from pathlib import Path

from .._admin.node import AdminError
from .._admin.resources import NewTopic
from .._admin.topic_ids import TopicIdsNode
from .._files.atomic import replace_file
from .._files.directories import make_directory

# The id of each topic, by its name. The file must outlast a reboot, as the topics do.
RECORD = Path("/var/lib/kraftops/load_test.json")
PARTITIONS = 6
# The cluster's defaults might reject messages without a key, compress them again, or reject whole batches.
CONFIGS = {
    "cleanup.policy": "delete",
    "compression.type": "producer",
    "max.message.bytes": "1048588",
    "retention.ms": "3600000",
}


def read_record() -> dict[str, str]:
    """Return the topics that this host has created and not yet deleted."""
    recorded: dict[str, str] = json.loads(RECORD.read_bytes()) if RECORD.exists() else {}
    return recorded


def _record_topic(name: str, topic_id: str) -> None:
    make_directory(os.path.dirname(RECORD))
    replace_file(str(RECORD), json.dumps({**read_record(), name: topic_id}))


def create_topic(node: TopicIdsNode, name: str, replicas: list[int], min_isr: int) -> None:
    """Record the random name before the topic exists, so that a kill at any moment leaves no topic without a record."""
    if node.find_topic_id(name):
        raise AdminError(f"topic {name} exists already")
    _record_topic(name, "")
    configs = {**CONFIGS, "min.insync.replicas": str(min(min_isr, len(replicas)))}
    if refused := node.create([NewTopic(name, configs=configs, replicas=[replicas] * PARTITIONS)]):
        raise AdminError(f"Kafka refused to create topic {name}: {refused[name]}")
    _record_topic(name, node.find_topic_id(name))


def delete_topics(node: TopicIdsNode, check_mode: bool = False) -> list[str]:
    """Delete the recorded topics, and return their names. A topic that was created again under such a name is left unchanged."""
    owned = {}
    for name, recorded_id in read_record().items():
        topic_id = node.find_topic_id(name)
        if topic_id and recorded_id in ("", topic_id):
            owned[name] = topic_id
    if not check_mode:
        for topic_id in owned.values():
            node.delete_by_id(topic_id)
        RECORD.unlink(missing_ok=True)
    return list(owned)
