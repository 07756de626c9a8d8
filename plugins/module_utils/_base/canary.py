# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The canary's names in Kafka, and its files on the first monitoring host."""

from __future__ import annotations

# Its topic and its consumer group. Lists of topics leave out names with two underscores, like those of Kafka's own topics.
TOPIC = GROUP = "__kraftops_canary"
USER = "kraftops-canary"
# Each with the name of a cluster.
SETTINGS_FILE = "/etc/kafka_canary/{}.json"
PASSWORD_FILE = "/etc/kafka_canary/{}.env"  # noqa: S105 - its path
RUN_FOLDER = "/run/kafka_canary-{}"
PASSWORD_VARIABLE = "KAFKA_CANARY_PASSWORD"  # noqa: S105 - its name
