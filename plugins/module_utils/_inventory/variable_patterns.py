# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about regular expressions in the variables that take names and prefixes."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence

from .._base.confirmations import split_items
from .._base.problems import Findings
from .._connect.mirror_config import INTERNAL_GROUPS, intersect_patterns, map_copies
from .._model.model import Model
from .cluster_topics import Topics
from .connect_mirrors import list_links
from .connect_variables import MIRRORS
from .variable_reader import HostReader

EXCLUDED = "kafka_balance_exclude_topics"
# A group may have any character in its name, so a bracket or a dollar sign alone proves nothing.
_EXPRESSION = re.compile(r"^\^|^\.\*.|\$$|[|\\]|\.\+|\[\w-\w.*\]|[\])][*+?]")
_SAMPLE = 20
Names = Mapping[str, list[str]]


def list_known_topics(model: Model, declared: Topics) -> Names:
    """Return the sorted names of each cluster's declared topics, and the beginnings of those that Connect creates."""
    known = {cluster: list(topics) for cluster, topics in declared.items()}
    for cluster, group in model.connect.items():
        prefixes = [item.config.get("topic.prefix") for item in group.connectors.values()]
        prefixes += [mirror.prefix for mirror in group.mirrors.values()]
        known[cluster] += [f"{prefix}." for prefix in prefixes if prefix]
    return {cluster: sorted(names) for cluster, names in known.items()}


def find_expressions(patterns: Collection[str], topics: Sequence[str] = ()) -> Iterator[tuple[str, str]]:
    """Yield the reason and the remedy for each pattern that is probably a regular expression. `topics` is from list_known_topics."""
    for pattern in patterns:
        stem, why = pattern.removesuffix(".*"), f"{pattern} looks like a regular expression, but"
        if _EXPRESSION.search(pattern):
            yield f"{why} is not read as one", "List each name, or use a prefix such as orders-*"
        elif stem != pattern and not _find_some(topics, f"{stem}."):
            # shop.* is also the right way to write the prefix of shop.orders, so it takes a topic that the list misses.
            near = _find_some(topics, stem)
            if stem[-1:] in "-_." or set(near).difference(intersect_patterns(patterns, near)):
                yield f"{why} matches only names that begin with '{stem}.'", f"Write '{stem}*', without the dot"


def _find_some(topics: Sequence[str], prefix: str) -> list[str]:
    first = bisect_left(topics, prefix)
    return [topic for topic in topics[first : first + _SAMPLE] if topic.startswith(prefix)]


def check_patterns(model: Model, readers: Mapping[str, HostReader], names: Names, findings: Findings) -> None:
    """Check the patterns of mirrors, and of the topics that balance leaves unchanged."""
    for host, node in model.nodes.items():
        # This variable takes the shell's patterns, which have brackets too.
        patterns = [item for item in split_items(readers[host].given(EXCLUDED)) if "[" not in item]
        for why, fix in find_expressions(patterns, names.get(node.cluster, ())):
            findings.warning("pattern_like_expression", (host, EXCLUDED), None, why, fix)
    for cluster, mirror in list_links(model.connect.values()):
        skipped_topics = set(mirror.topics).difference(map_copies(cluster, mirror, ["*"]))
        skipped_groups = filter(re.compile(INTERNAL_GROUPS.replace(",", "|")).fullmatch, mirror.groups)
        for key, patterns, known, skipped in (
            ("topics", mirror.topics, names.get(mirror.source_cluster, []), sorted(skipped_topics)),
            ("groups", mirror.groups, [], list(skipped_groups)),
        ):
            where = (cluster, f"{MIRRORS}[{mirror.name}][{key}]")
            for why, fix in find_expressions(patterns, known):
                findings.warning("pattern_like_expression", where, None, why, fix)
            for pattern in skipped:
                why = "matches nothing, because the mirror skips such names as internal, or as copies from its target"
                findings.warning("no_effect", where, pattern, why, "Remove it; docs/mirrors.md lists what is skipped")
