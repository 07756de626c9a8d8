# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about declarations that would break the topics in which other programs keep their state."""

from __future__ import annotations

import re
from collections.abc import Iterator

from .._base.internal_topics import SCHEMAS
from .._base.problems import Findings
from .._base.text import shorten_names
from .._connect.mirror_config import map_copies
from .._model.model import Model
from .._topics.declared import ABSENT, POLICY, Declared
from .cluster_topics import VARIABLE, Topics, count_default_partitions, read_default
from .connect_mirrors import list_links
from .connect_variables import MIRRORS

# The names of topics, their program, the cleanup policies that it works with, and whether it needs a single partition.
NEEDS = (
    (re.compile(SCHEMAS), "a schema registry", ["compact"], True),
    (re.compile("(__connect_|connect-)configs"), "Kafka Connect", ["compact"], True),
    (re.compile("(__connect_|connect-)(offsets|status)"), "Kafka Connect", ["compact"], False),
    (re.compile("[^-]+-.+-changelog"), "Kafka Streams", ["compact", "compact,delete", "delete,compact"], False),
    (re.compile("[^-]+-.+-repartition"), "Kafka Streams", ["delete"], False),
)


def check_neighbors(model: Model, declared: Topics, findings: Findings) -> None:
    """Check the declared topics, and the mirrors that would write into a registry's topic."""
    for cluster, topics in declared.items():
        defaults = read_default(model, cluster, "log.cleanup.policy"), count_default_partitions(model, cluster)
        names: dict[tuple[str, str], list[str]] = {}
        for topic in topics.values():
            for finding in _find_harm(topic, *defaults):
                names.setdefault(finding, []).append(topic.name)
        for (why, fix), named in names.items():
            findings.warning(
                "topic_of_another_program", (cluster, VARIABLE), None, f"{shorten_names(named)}: {why}", fix
            )
    for cluster, mirror in list_links(model.connect.values()):
        is_unasked = SCHEMAS not in mirror.topics and SCHEMAS in map_copies(cluster, mirror, [SCHEMAS]).values()
        if is_unasked and SCHEMAS in declared[cluster]:
            why = f"also matches {SCHEMAS}, so the source's schemas would replace those with the same ids in the registry of {cluster}"
            fix = f"Set a prefix, or narrow the topics. If that registry is only a standby, add {SCHEMAS} to the topics"
            findings.warning("topic_of_another_program", (cluster, f"{MIRRORS}[{mirror.name}][topics]"), None, why, fix)


def _find_harm(topic: Declared, default_policy: str, default_partitions: int) -> Iterator[tuple[str, str]]:
    if topic.state == ABSENT:
        if topic.name == SCHEMAS:
            why = "state: absent deletes all schemas of a schema registry, and its clients need them to read their messages"
            yield why, f"Remove the entry from {VARIABLE}, unless no message needs those schemas any more"
        return
    policy, partitions = topic.configs.get(POLICY), int(topic.partitions or default_partitions)
    policy = default_policy if policy is None else policy
    for name, program, policies, is_single in NEEDS:
        if name.fullmatch(topic.name):
            why = f"has the name of a topic of {program}, which"
            if policy not in policies:
                yield (
                    f"{why} can fail or lose data with {POLICY} '{policy}'",
                    f"Set {POLICY}: {policies[0]} in its config",
                )
            if is_single and partitions != 1:
                yield (
                    f"{why} does not start with {partitions} partitions",
                    "Set partitions: 1; Kafka cannot remove partitions later",
                )
