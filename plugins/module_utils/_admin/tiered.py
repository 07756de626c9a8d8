# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how a running cluster uses tiered storage."""

from __future__ import annotations

from collections.abc import Sequence

from .._results.health import TieredUse
from .topics import BrokerNode, Partition

REMOTE, METADATA_TOPIC = "remote.storage.enable", "__remote_log_metadata"


def read_tiered_use(broker: BrokerNode, partitions: Sequence[Partition]) -> TieredUse:
    """Ask a broker about the topics of these partitions. It knows their configs even if it has no tiered storage itself."""
    settings = broker.topic_settings({partition.topic for partition in partitions}, [REMOTE])
    return {
        "topics": sorted(topic for topic, found in settings.items() if found[REMOTE][0] == "true"),
        "metadata_partitions": sum(partition.topic == METADATA_TOPIC for partition in partitions),
    }
