# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A mirror as two connectors of MirrorMaker 2, and the way back from their config."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Optional

from .._model.connect import ABSENT, ConnectGroup, Mirror
from .._results.connect import DeclaredConnector
from . import layout
from .logins import SecretFiles, Secrets

# An entry of kafka_acls.
AclEntry = dict[str, Any]

PACKAGE = "org.apache.kafka.connect.mirror"
SOURCE_CLASS, CHECKPOINT_CLASS = f"{PACKAGE}.MirrorSourceConnector", f"{PACKAGE}.MirrorCheckpointConnector"
SAME_NAMES, PREFIXED_NAMES = f"{PACKAGE}.IdentityReplicationPolicy", f"{PACKAGE}.DefaultReplicationPolicy"
BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter"
SOURCE, TARGET = "source.cluster.", "target.cluster."
NOTHING = "(?!)"
# The patterns of the groups that work on the target, which are excluded.
MOVED = f"{layout.MARK}moved.groups"
# Kafka 3.9 always skips the last kind. Skipping it everywhere keeps an upgrade from changing what is mirrored.
INTERNAL_TOPICS = r"__.*,\..*,.*[-.]internal"
INTERNAL_GROUPS = f"__.*,{layout.GROUP},connect-.*,console-consumer-.*"
# A new topic gets only these from the source. Others suit only the source's brokers, or are unknown to a newer target.
COPIED_CONFIGS = (
    *("cleanup.policy", "retention.ms", "retention.bytes", "max.message.bytes", "compression.type", "segment.ms"),
    *("delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms"),
)
DEFAULTS = {
    "tasks.max": "4",
    "refresh.topics.interval.seconds": "60",
    "refresh.groups.interval.seconds": "60",
    "emit.checkpoints.interval.seconds": "10",
    "sync.group.offsets.interval.seconds": "10",
    # The size of the producer's buffer, so that the topic's own limit decides.
    "producer.override.max.request.size": "33554432",
}
# A message may fit the target only while it is compressed, and every client can read gzip.
COMPRESSION = {"producer.override.compression.type": "gzip"}
FIXED = {
    **dict.fromkeys(("key.converter", "value.converter", "header.converter"), BYTES),
    "groups.exclude": INTERNAL_GROUPS,
    "offset-syncs.topic.location": "target",
    "sync.group.offsets.enabled": "true",
    "sync.topic.acls.enabled": "false",
    "sync.topic.configs.enabled": "false",
    "heartbeats.replication.enabled": "false",
    "use.defaults.from": "source",
    "config.properties.exclude": f"(?!({'|'.join(COPIED_CONFIGS)})$).*",
    "source.consumer.isolation.level": "read_committed",
    "source.consumer.allow.auto.create.topics": "false",
}
FACTORS = ("replication.factor", "offset-syncs.topic.replication.factor", "checkpoints.topic.replication.factor")
# The checks, the lag and the switch-over count on an exact copy, so `config` takes only keys that cannot drop or move a message.
TUNING = re.compile(
    r"offset\.lag\.max|(admin|consumer\.poll)\.timeout\.ms|(producer\.override|(source\.)?consumer)\."
    r"(compression\..+|batch\.size|linger\.ms|buffer\.memory|.+\.bytes|max\.poll\.records|fetch\.max\.wait\.ms|request\.timeout\.ms|client\.rack)"
)


@dataclass(frozen=True)
class RunningMirror:
    """A mirror as the config of its source connector describes it."""

    name: str
    config: Mapping[str, str]

    @classmethod
    def from_config(cls, config: Mapping[str, str]) -> Optional[RunningMirror]:
        """Return None for any other connector, including a MirrorSourceConnector that is not from kafka_mirrors."""
        name = config.get("kraftops.mirror")
        return cls(name, config) if name and config.get("connector.class") == SOURCE_CLASS else None

    @property
    def alias(self) -> str:
        """The source's name in stored offsets."""
        return self.config[f"{SOURCE}alias"]

    @property
    def target(self) -> str:
        """The name of the workers' cluster."""
        return self.config[f"{TARGET}alias"]

    @property
    def topics(self) -> list[str]:
        """The declared names and prefixes."""
        return _read_patterns(self.config["topics"])

    @property
    def groups(self) -> list[str]:
        """The declared names and prefixes."""
        return _read_patterns(self.config["groups"])

    def matches_topic(self, topic: str) -> bool:
        """Return whether a topic of the source is copied."""
        return self._matches("topics", topic) and not self._matches("topics.exclude", topic)

    def skips_topic(self, topic: str) -> bool:
        """Return whether a topic is declared, but counts as internal."""
        return self._matches("topics", topic) and self._matches("topics.exclude", topic)

    def matches_group(self, group: str) -> bool:
        """Return whether the offsets of a group are translated."""
        return self._matches("groups", group) and not self._matches("groups.exclude", group)

    def omits_group(self, group: str) -> bool:
        """Return whether a group could be declared, but is not."""
        return not self._matches("groups", group) and not self._matches("groups.exclude", group)

    def find_original(self, copy: str) -> Optional[str]:
        """Return the topic of the source that has a copy of this name."""
        topics = filter(self.matches_topic, (copy, copy.removeprefix(f"{self.alias}.")))
        return next((topic for topic in topics if self.name_target(topic) == copy), None)

    def name_target(self, topic: str) -> str:
        """Return the name of a topic's copy. MirrorMaker always renames what looks like its own heartbeats."""
        keeps_name = self.config["replication.policy.class"] == SAME_NAMES and not topic.endswith("heartbeats")
        return topic if keeps_name else f"{self.alias}.{topic}"

    def _matches(self, key: str, name: str) -> bool:
        return bool(re.fullmatch(self.config[key].replace(",", "|"), name))


def describe_mirror(
    connect: ConnectGroup, mirror: Mirror, secrets: Secrets, files: SecretFiles
) -> list[DeclaredConnector]:
    """Return the source connector and the checkpoint connector."""
    names = layout.name_mirror_connectors(mirror.name)
    if mirror.state == ABSENT:
        return [{"name": name, "state": ABSENT, "config": {}} for name in names]
    config = {
        **DEFAULTS,
        **COMPRESSION,
        **dict.fromkeys(FACTORS, str(connect.replication_factor)),
        **mirror.config,
        **FIXED,
        "kraftops.mirror": mirror.name,
        f"{SOURCE}alias": _name_alias(mirror),
        f"{TARGET}alias": connect.cluster,
        "replication.policy.class": PREFIXED_NAMES if mirror.prefix else SAME_NAMES,
        "topics": write_patterns(mirror.topics),
        "topics.exclude": _write_excluded(connect.cluster, mirror),
        "groups": write_patterns(mirror.groups),
    }
    for prefix, connection, password in (
        (SOURCE, mirror.source, secrets.sources.get(mirror.name, "")),
        (TARGET, mirror.target, secrets.users.get(mirror.target.user, "")),
        ("producer.override.", mirror.target, secrets.users.get(mirror.target.user, "")),
    ):
        config[f"{prefix}bootstrap.servers"] = ",".join(connection.servers)
        config |= {prefix + key: value for key, value in files.describe_login(connection, password).items()}
    return [
        {"name": name, "state": mirror.state, "config": {**config, "name": name, "connector.class": kind}}
        for name, kind in zip(names, (SOURCE_CLASS, CHECKPOINT_CLASS))
    ]


def add_marks(config: Mapping[str, str], marks: Mapping[str, str]) -> dict[str, str]:
    """Return a connector's config with those of some marks that are not empty."""
    marked = {**config, **{key: value for key, value in marks.items() if key.startswith(layout.MARK) and value}}
    if MOVED in marked and "groups.exclude" in marked:
        marked["groups.exclude"] += f",{marked[MOVED]}"
    return marked


def matches_pattern(pattern: str, name: str) -> bool:
    """Return whether a declared name or prefix covers a topic or a group."""
    return name.startswith(pattern[:-1]) if pattern.endswith("*") else name == pattern


def intersect_patterns(patterns: Collection[str], others: Collection[str]) -> list[str]:
    """Return patterns for the names that both lists match."""
    shared = set(patterns) & set(others)
    for wide, narrow in ((patterns, others), (others, patterns)):
        prefixes = tuple(pattern[:-1] for pattern in wide if pattern.endswith("*"))
        shared.update(pattern for pattern in narrow if pattern.startswith(prefixes))
    return sorted(shared)


def map_copies(target: str, mirror: Mirror, topics: Collection[str]) -> dict[str, str]:
    """Return the names and prefixes that a mirror copies of these, each with what it becomes on the target."""
    excluded = re.compile(_write_excluded(target, mirror).replace(",", "|"))
    return {
        topic: f"{_name_alias(mirror)}.{topic}" if mirror.prefix or topic.endswith("heartbeats") else topic
        for topic in intersect_patterns(mirror.topics, topics)
        if not excluded.fullmatch(topic)
    }


def _write_excluded(target: str, mirror: Mirror) -> str:
    """With a prefix, MirrorMaker also skips the topics whose names say that they came from the target."""
    return INTERNAL_TOPICS + (rf",(.*\.)?{write_patterns([f'{target}.*'])}" if mirror.prefix else "")


def find_config_problems(config: Mapping[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield the key, the reason and the remedy for each entry that a mirror's `config` must not have."""
    for key, value in config.items():
        if key in DEFAULTS or key in FACTORS:
            if not re.fullmatch("[1-9][0-9]*", str(value)):
                yield key, "must be a whole number above 0", "Correct or remove it"
        elif not TUNING.fullmatch(key):
            fix = "Remove it; docs/mirrors.md lists the intervals and sizes that you can set"
            yield key, "is not a setting that a mirror can override", fix


def list_source_acls(user: str, topics: Iterable[str], groups: Iterable[str]) -> list[AclEntry]:
    """Return what a mirror needs on its source."""
    return _grant(user, topics, ("read", "describe_configs"), groups, "describe")


def list_mirror_acls(mirror: Mirror) -> tuple[list[AclEntry], list[AclEntry]]:
    """Return the ACLs on the source and on the target; none for a side without a user."""
    alias = _name_alias(mirror)
    # The first pattern covers the checkpoints and all renamed topics.
    copies = [f"{alias}.*", f"mm2-offset-syncs.{alias}.internal", *([] if mirror.prefix else mirror.topics)]
    operations = ("create", "alter", "write", "read", "describe_configs")
    return (
        list_source_acls(mirror.source.user, mirror.topics, mirror.groups) if mirror.source.user else [],
        _grant(mirror.target.user, copies, operations, mirror.groups, "read") if mirror.target.user else [],
    )


def _grant(
    user: str, topics: Iterable[str], on_topics: tuple[str, ...], groups: Iterable[str], on_groups: str
) -> list[AclEntry]:
    # The checks read the brokers' default retention.
    acls: list[AclEntry] = [{"principal": user, "operation": "describe_configs", "cluster": True}]
    for topic in topics:
        acls += [{"principal": user, "operation": operation, "topic": topic} for operation in on_topics]
    acls += [{"principal": user, "operation": on_groups, "group": group} for group in groups]
    return acls


def _name_alias(mirror: Mirror) -> str:
    """Differ from the mirror's name, which is a likely prefix: with the same alias, renamed copies would begin at the old offsets."""
    return mirror.prefix or f"mirror-{mirror.name}"


def write_patterns(patterns: Iterable[str], as_text: bool = False) -> str:
    """Return a list of regular expressions that Java and Python read alike. Kafka splits it at commas, and strips spaces."""
    expressions = []
    for pattern in dict.fromkeys(patterns):
        text = pattern if as_text else pattern.removesuffix("*")
        name = re.sub(r"[ -,/:-@\[-^{-~]", lambda found: f"\\x{ord(found[0]):02x}", text)
        expressions.append(name.replace(".", r"\.") + ("" if text == pattern else ".*"))
    return ",".join(expressions) or NOTHING


def _read_patterns(text: str) -> list[str]:
    patterns = [] if text == NOTHING else text.replace(".*", "*").replace(r"\.", ".").split(",")
    return [re.sub(r"\\x(..)", lambda found: chr(int(found[1], 16)), pattern) for pattern in patterns]
