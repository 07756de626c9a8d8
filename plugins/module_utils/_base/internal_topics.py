# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The topics that Kafka and the collection create for themselves."""

from __future__ import annotations

from .canary import TOPIC as CANARY

# Kafka creates each when it first needs it, with the partitions and configs that its coordinators count on. Other programs use two
# underscores too, so the prefix does not tell.
KAFKA_TOPICS = frozenset(
    ("__cluster_metadata", "__consumer_offsets", "__remote_log_metadata", "__share_group_state", "__transaction_state")
)
CONNECT_TOPICS = ("__connect_configs", "__connect_offsets", "__connect_status")
# Where schema registries keep their schemas by default.
SCHEMAS = "_schemas"
# Without a declaration, balance.yml raises their replication factor to kafka_replication_factor.
INTERNAL_TOPICS = KAFKA_TOPICS | {CANARY, *CONNECT_TOPICS}
