# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognise names that are not broker or controller properties: other spellings, environment variables, client properties."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Optional

# Environment variables that Kafka's scripts read (bin/kafka-run-class.sh).
ENVIRONMENT: Mapping[str, str] = {
    "KAFKA_GC_LOG_OPTS": "kafka_gc_options",
    "KAFKA_HEAP_OPTS": "kafka_heap",
    "KAFKA_JMX_OPTS": "jmx_exporter_port",
    "KAFKA_JVM_PERFORMANCE_OPTS": "kafka_gc_options",
    "KAFKA_LOG4J_OPTS": "kafka_log_levels",
    "KAFKA_OPTS": "kafka_java_options",
}
# How container images turn a property into an environment variable: KAFKA_NUM_PARTITIONS, KAFKA_CFG_NUM_PARTITIONS.
_OF_IMAGES = ("kafka.cfg.", "kafka.")
# Removed before the first version that this collection supports (Kafka's upgrade notes).
_ADDRESS = "Set kafka_address and kafka_port instead"
GONE: Mapping[str, str] = {
    "advertised.host.name": _ADDRESS,
    "advertised.port": _ADDRESS,
    "host.name": _ADDRESS,
    "port": "Set kafka_port instead",
    "quota.consumer.default": "Remove it: quotas are set with kafka-configs.sh",
    "quota.producer.default": "Remove it: quotas are set with kafka-configs.sh",
    "replica.lag.max.messages": "Use replica.lag.time.max.ms",
}
# Properties of producers, consumers and admin clients (ProducerConfig, ConsumerConfig, AdminClientConfig).
CLIENTS = (
    "acks auto.commit.interval.ms auto.offset.reset batch.size bootstrap.servers buffer.memory check.crcs "
    "client.dns.lookup client.id client.rack default.api.timeout.ms delivery.timeout.ms enable.auto.commit "
    "enable.idempotence fetch.max.wait.ms fetch.min.bytes group.id group.instance.id group.protocol "
    "heartbeat.interval.ms interceptor.classes isolation.level key.deserializer key.serializer linger.ms "
    "max.block.ms max.in.flight.requests.per.connection max.partition.fetch.bytes max.poll.interval.ms "
    "max.poll.records max.request.size metadata.max.age.ms partition.assignment.strategy partitioner.class "
    "receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms request.timeout.ms retries retry.backoff.ms "
    "send.buffer.bytes session.timeout.ms transaction.timeout.ms transactional.id value.deserializer "
    "value.serializer "
)
OF_METADATA_MANAGER = tuple(
    f"remote.log.metadata.{part}."
    for part in ("common.client", "producer", "consumer", "admin", "topic", "initialization")
)


def other_owner(name: str) -> Optional[tuple[str, str]]:
    """Return why a name is not a node property and what to do instead, if it is known from elsewhere."""
    if name in ENVIRONMENT:
        return "an environment variable, not a property", f"Set {ENVIRONMENT[name]} instead"
    if name in GONE:
        return "removed from Kafka long ago", GONE[name]
    if name.startswith(OF_METADATA_MANAGER):
        return "Kafka passes it to the remote metadata manager only with a prefix", f"Use rlmm.config.{name}"
    if name in CLIENTS.split():
        return "a client property, which brokers and controllers ignore", "Remove it"
    return None


def other_spelling(name: str, known: Container[str]) -> list[str]:
    """Return the property that a name spells in another case or with underscores, as images and other tools do."""
    plain = name.lower().replace("_", ".")
    candidates = [plain, *(plain[len(prefix) :] for prefix in _OF_IMAGES if plain.startswith(prefix))]
    return next(([candidate] for candidate in candidates if candidate in known and candidate != name), [])
