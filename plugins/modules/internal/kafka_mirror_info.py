#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the declared mirrors before they are applied."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_mirror_info
short_description: Check the declared mirrors before they are applied
version_added: 0.3.0
description:
  - Runs on a worker, and reads the source and the target of each mirror with the mirror's own logins.
  - Does not fail if a mirror is refused or its source is down, so that the other connectors can still be applied.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  connectors: {description: "The declared connectors, with C(name), C(state) and C(config).", type: list, elements: dict, required: true}
  login: {description: "The client properties of the workers, with references in place of secrets.", type: dict, required: true}
  confirmed: {description: The mirrors whose risks are accepted., type: list, elements: str, default: []}
  restarted: {description: The mirrors that may start again after a switch-over., type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Mirrors | Compare the sources with the target
  kraftops.kafka.kafka_mirror_info:
    connectors: "{{ __kafka_connect_declared.connectors }}"
    login: "{{ __kafka_connect_declared.login }}"
"""

RETURN = r"""
marks: {description: "The keys to add to the configs, by connector.", returned: success, type: dict}
held: {description: The connectors that must be left unchanged., returned: success, type: list, elements: str}
incomplete: {description: The source connectors whose target lacks topics., returned: success, type: list, elements: str}
notes: {description: Findings that refuse nothing., returned: success, type: list, elements: str}
problems: {description: Why mirrors are refused., returned: success, type: list, elements: str}
next_steps: {description: The ways out of the refusals., returned: success, type: list, elements: dict}
"""

from collections.abc import Mapping

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.node import AdminError
from ...module_utils._base.next_step import CORRECT, NextStep, list_steps
from ...module_utils._base.text import shorten_names
from ...module_utils._connect import layout
from ...module_utils._connect.ledger import load_ledger
from ...module_utils._connect.logins import hide_secrets
from ...module_utils._connect.mirror_checks import BROKER_KEYS, Side, Survey, Verdict, judge_mirror, judge_unread
from ...module_utils._connect.mirror_client import ClusterClient
from ...module_utils._connect.mirror_config import RunningMirror, add_marks
from ...module_utils._connect.rest import LiveConnector, Rest, RestError
from ...module_utils._connect.storage import open_storage, recall_config, recall_positions
from ...module_utils._model.connect import RUNNING
from ...module_utils._results.connect import DeclaredConnector
from ...module_utils._results.mirror import MirrorsChecked


def read_source(mirror: RunningMirror) -> tuple[Side, list[str]]:
    """Return the source, and the declared topics that the mirror skips unexpectedly."""
    with ClusterClient.open_source(mirror) as source:
        if hidden := source.find_hidden(mirror.topics):
            raise AdminError(f"the source does not show {shorten_names(hidden)} to the mirror's user")
        configs = source.read_configs(filter(mirror.matches_topic, source.topics))
        try:
            broker = source.read_broker_configs(BROKER_KEYS)
        except AdminError:
            # Hosted services may not grant this, so it can be confirmed.
            broker = {}
        skipped = [topic for topic in source.topics if mirror.skips_topic(topic) and not topic.startswith("__")]
        return Side(source.cluster_id, configs, broker), skipped


def survey_mirror(mirror: RunningMirror, live: LiveConnector | None, login: Mapping[str, str]) -> Survey:
    """Read both clusters, and what Connect has stored about the mirror."""
    source, skipped = read_source(mirror)
    current = RunningMirror.from_config(live.config) if live and live.is_started else None
    with ClusterClient.open_target(mirror) as client:
        origins = {mirror.name_target(topic): topic for topic in source.topics}
        copies = origins.keys() & client.topics.keys()
        target = Side(client.cluster_id, client.read_configs(copies), client.read_broker_configs(BROKER_KEYS))
        # A running mirror writes to a topic some seconds before it stores the first offset.
        if current and current.alias == mirror.alias:
            copies = {copy for copy in copies if not current.matches_topic(origins[copy])}
        # The ledger tells the mirror's own messages from others, even while it copies a topic again.
        copies -= {mirror.name_target(topic) for topic, _number in load_ledger(client, mirror).partitions}
        starts = client.read_earliest(client.list_partitions(copies))
        filled = {origins[name[0]] for name, end in client.read_latest(starts).items() if end > starts[name]}
    with open_storage(mirror, login) as storage:
        previous = live.config if live else recall_config(storage, mirror)
        copied = {topic for topic, _number in recall_positions(storage, mirror)} if filled else set()
    foreign = sorted(map(mirror.name_target, filled - copied))
    return Survey(source, target, previous, foreign, skipped)


def check_mirror(module: KafkaModule, mirror: RunningMirror, state: str) -> Verdict:
    """Return the verdict on one mirror."""
    is_unchanged = False
    try:
        connectors = Rest.local().read_connectors()
        live, checkpoint = map(connectors.get, layout.name_mirror_connectors(mirror.name))
        if live:
            is_same = add_marks(mirror.config, live.config) == live.config
            is_over = layout.SWITCHED_OVER in live.config and mirror.name not in module.params["restarted"]
            # A mirror can always be paused or stopped, even without its source.
            if is_over or (is_same and state != RUNNING):
                return Verdict()
            is_unchanged = is_same and checkpoint is not None and live.is_started
        survey = survey_mirror(mirror, live, module.params["login"])
    except (AdminError, RestError) as error:
        return judge_unread(mirror, hide_secrets(str(error)), is_unchanged, module.check_mode)
    return judge_mirror(mirror, survey, mirror.name in module.params["confirmed"])


def check_mirrors(module: KafkaModule) -> MirrorsChecked:
    """Return the verdicts on all mirrors."""
    declared: list[DeclaredConnector] = module.params["connectors"]
    result: MirrorsChecked = {
        "changed": False,
        "marks": {},
        "held": [],
        "incomplete": [],
        "notes": [],
        "problems": [],
        "next_steps": [],
    }
    steps: list[NextStep] = []
    for connector in declared:
        if mirror := RunningMirror.from_config(connector["config"]):
            verdict = check_mirror(module, mirror, connector["state"])
            subject = f"Mirror {mirror.name} into {mirror.target}"
            result["marks"][connector["name"]] = verdict.marks
            result["held"] += layout.name_mirror_connectors(mirror.name) if verdict.is_held else ()
            if verdict.lacks_topics and connector["state"] == RUNNING:
                result["incomplete"].append(connector["name"])
            result["notes"] += [f"{subject}: {note}." for note in verdict.notes]
            result["problems"] += [f"{subject}: {problem}." for problem in verdict.problems]
            steps += verdict.steps
    result["next_steps"] = list_steps([*steps, CORRECT] if steps else [])
    return result


def main() -> None:
    """Run the module."""
    KafkaModule(
        {
            "connectors": {"type": "list", "elements": "dict", "required": True},
            "login": {"type": "dict", "required": True},
            "confirmed": {"type": "list", "elements": "str", "default": []},
            "restarted": {"type": "list", "elements": "str", "default": []},
        }
    ).run_action(check_mirrors)


if __name__ == "__main__":
    main()
