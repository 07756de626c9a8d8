# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names that Connect has in Kafka, and its places on a worker's host."""

from __future__ import annotations

from typing import TypedDict

from .._base.internal_topics import CONNECT_TOPICS

UNIT = "kafka_connect.service"
FOLDER, HOME, STATE, LOGS = (
    "/etc/kafka_connect",
    "/opt/kafka_connect",
    "/var/lib/kafka_connect",
    "/var/log/kafka_connect",
)
PLUGINS, SECRETS, WORKER_FILE = f"{HOME}/plugins", f"{FOLDER}/secrets", f"{FOLDER}/worker.json"
SAVED_OFFSETS = "/var/backups/kafka_connect"
# Of the REST API. The first has the private key too.
CERTIFICATE_FILE, TRUST_FILE = f"{FOLDER}/tls/worker.pem", f"{FOLDER}/tls/trust.pem"
# The name of DirectoryConfigProvider in config.providers.
PROVIDER = "kraftops"

USER = GROUP = "kraftops-connect"
TOPICS = CONFIGS, OFFSETS, STATUS = CONNECT_TOPICS

# Keys of a connector's config that record what has happened to it. The inventory neither sets nor removes them.
MARK = "kraftops.mark."
SWITCHED_OVER, COMMITTED = f"{MARK}switched.over", f"{MARK}offsets.committed"


class WorkerFile(TypedDict):
    """The content of WORKER_FILE. `workers` has the URL of each worker of the group by its host, including this one."""

    name: str
    cluster: str
    workers: dict[str, str]
    jmx_port: int


def name_mirror_user(target: str, mirror: str) -> str:
    """Return the user of a mirror on clusters of the inventory."""
    return f"kraftops-mirror-{target}-{mirror}"


def name_mirror_connectors(mirror: str) -> tuple[str, str]:
    """Return the connector that copies a mirror's messages, and the one that translates the offsets of its groups."""
    return f"mirror-{mirror}-source", f"mirror-{mirror}-checkpoint"
