# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the inventory declares about consumer groups, for the alerts and for the doctor alike."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass

from .._model.model import Model

SEVERITIES = ("critical", "warning", "info")
# For how many seconds every group may leave messages waiting.
USUAL_PAUSE = 15 * 60


@dataclass(frozen=True)
class Policy:
    """One entry of kafka_consumer_policies. Its patterns match whole names."""

    group: str = ".*"
    topic: str = ".*"
    max_pause: int = 0
    """For how many seconds the group may leave messages waiting; 0 if it is expected to run all the time."""
    severity: str = ""
    """Warning or info: the highest severity of its alerts. Critical: it pages even if it looks abandoned."""
    ignore: bool = False


def list_policies(model: Model, cluster: str) -> list[Policy]:
    """Return the policies of a cluster, in the order in which they are tried."""
    return [Policy(**entry) for entry in model.consumer_policies.get(cluster, [])]


def find_policy(policies: Iterable[Policy], group: str, topic: str = "") -> Policy:
    """Return the first policy for a group in a topic. Without a topic, only policies for all topics count."""
    matching = (policy for policy in policies if _matches(policy.group, group) and _matches(policy.topic, topic))
    return next(matching, Policy())


def _matches(pattern: str, name: str) -> bool:
    # As in Prometheus, a dot matches a line break too, and classes such as \w hold only ASCII.
    return re.fullmatch(pattern, name, re.DOTALL | re.ASCII) is not None
