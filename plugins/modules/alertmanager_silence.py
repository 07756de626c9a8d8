#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Silence selected alerts of one node for a limited time."""

from __future__ import annotations

DOCUMENTATION = r"""
module: alertmanager_silence
short_description: Silence selected alerts of one node for a limited time
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
description:
  - Creates a silence for planned work, which expires automatically, or ends it early.
  - Silences only the listed alerts, and only those of one node. Alerts that planned work does not explain are refused, such as
    KafkaOfflinePartitions or KafkaUnderMinIsrPartitions.
  - Only manages silences that this module created; their author is O(author).
  - Connects to those with TLS with the certificate of this host that C(monitoring_tls) creates, if there is one.
  - If no Alertmanager answers, the module returns a note and does not fail. Without any Alertmanager it does nothing.
attributes:
  check_mode:
    description: Can run in check mode and return changed status prediction without modifying the target.
    support: full
  diff_mode:
    description: There is no diff.
    support: none
options:
  urls:
    description: Addresses of Alertmanagers that share their silences; the first that answers is asked.
    type: list
    elements: str
    required: true
  state:
    description: Whether the silence should exist.
    type: str
    choices: [present, absent]
    default: present
  alerts: {description: Names of the alerts., type: list, elements: str, required: true}
  matchers:
    description: Labels that an alert must have; C(instance) is required.
    type: dict
    required: true
  seconds:
    description: Duration from now on. An existing silence with at least half of it left is not changed.
    type: int
    default: 300
  grace:
    description:
      - With O(state=absent), how many seconds the silence continues, so that alerts have time to resolve.
      - V(0) ends it at once.
    type: int
    default: 0
  comment: {description: The reason for the silence., type: str, default: Planned work}
  author:
    description: Who creates the silence. Only a silence of this author is found again.
    type: str
    default: kraftops.kafka
    version_added: 0.2.0
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Silence one alert of broker-1 for five minutes
  kraftops.kafka.alertmanager_silence:
    urls: [http://monitor-1:9093]
    alerts: [KafkaNodeDown]
    matchers: {cluster: orders, instance: broker-1}
    seconds: 300
"""

RETURN = r"""
silence:
  description: The id of the silence; empty if there is none.
  returned: always
  type: str
note:
  description: Why nothing was changed, if no Alertmanager answered; else empty.
  returned: always
  type: str
"""

from datetime import datetime, timezone
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._monitoring.silences import Alertmanager, AlertmanagerError, Wanted, find_refusal, seconds_left


class SilenceOptions(TypedDict):
    """The module's options."""

    urls: list[str]
    state: str
    alerts: list[str]
    matchers: dict[str, str]
    seconds: int
    grace: int
    comment: str
    author: str


class SilenceResult(TypedDict):
    """The module's result; `silence` is the id, or empty if there is no silence."""

    changed: bool
    silence: str


def present(manager: Alertmanager, wanted: Wanted, params: SilenceOptions, check: bool) -> SilenceResult:
    """Create a silence, or extend one that ends too soon."""
    known = manager.active(wanted)
    if known and seconds_left(known, datetime.now(timezone.utc)) >= params["seconds"] / 2:
        return {"changed": False, "silence": known["id"]}
    if check:
        return {"changed": True, "silence": known["id"] if known else ""}
    return {"changed": True, "silence": manager.put(wanted, params["comment"], params["seconds"], known)}


def absent(manager: Alertmanager, wanted: Wanted, params: SilenceOptions, check: bool) -> SilenceResult:
    """End a silence now or after the grace period; one that expires by then is not changed."""
    known = manager.active(wanted)
    if not known or (params["grace"] and seconds_left(known, datetime.now(timezone.utc)) <= params["grace"]):
        return {"changed": False, "silence": known["id"] if known else ""}
    if check:
        return {"changed": True, "silence": known["id"]}
    if params["grace"]:
        return {"changed": True, "silence": manager.put(wanted, known["comment"], params["grace"], known)}
    manager.remove(known["id"])
    return {"changed": True, "silence": ""}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "urls": {"type": "list", "elements": "str", "required": True},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "alerts": {"type": "list", "elements": "str", "required": True},
            "matchers": {"type": "dict", "required": True},
            "seconds": {"type": "int", "default": 300},
            "grace": {"type": "int", "default": 0},
            "comment": {"type": "str", "default": "Planned work"},
            "author": {"type": "str", "default": "kraftops.kafka"},
        },
        supports_check_mode=True,
    )
    params: SilenceOptions = module.params
    labels = {str(name): str(value) for name, value in params["matchers"].items()}
    why = find_refusal(params["alerts"], labels)
    if why:
        module.fail_json(msg=why)
    if not params["urls"]:
        module.exit_json(changed=False, silence="", note="")
    wanted = Wanted(tuple(params["alerts"]), labels, params["author"])
    act = present if params["state"] == "present" else absent
    try:
        module.exit_json(note="", **act(Alertmanager(params["urls"]), wanted, params, module.check_mode))
    except AlertmanagerError as failure:
        outcome = "no alert is silenced" if params["state"] == "present" else "the silence expires on its own"
        module.exit_json(changed=False, silence="", note=f"{failure}: {outcome}.")


if __name__ == "__main__":
    main()
