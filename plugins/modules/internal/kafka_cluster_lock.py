#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take and release the lock of a cluster on one controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_cluster_lock
short_description: Let only one run at a time change a cluster
version_added: 0.1.0
description:
  - The lock is a file on the controllers of a cluster that records who runs what since when. A run may proceed if it holds the lock on
    a majority of them (P(kraftops.kafka.lock_verdict#filter)).
  - It is a lease of five minutes by the clock of its host. An action plugin of the same name fills in O(owner) and starts a process on
    the control node that renews the lock every minute, and releases it when the run ends, however it ends.
  - Replaces the lock of a run whose process on the same control node has ended at once, and any other lock after it has expired.
  - Taking a lock that this run already holds renews it; releasing a lock that it does not hold does nothing.
  - Does not fail if another run holds the lock; see RV(refused).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  state:
    description: V(held) takes or renews the lock; V(renewed) renews it if this run holds it; V(released) releases it.
    type: str
    choices: [held, renewed, released]
    required: true
  owner:
    description: The run, with its identity C(run), C(who), C(host), C(what) and C(pid). Set by the action plugin.
    type: dict
    default: {}
  replace:
    description: The C(run) whose lock may be replaced; V(*) for any run.
    type: str
    default: ""
  path:
    description: The lock file.
    type: path
    default: /var/lib/kraftops/lock.json
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Lock | Take the lock
  kraftops.kafka.kafka_cluster_lock:
    state: held
    replace: "{{ '*' if kafka_break_lock else '' }}"
  register: __kafka_lock

- name: Lock | Release it
  kraftops.kafka.kafka_cluster_lock:
    state: released
"""

RETURN = r"""
held: {description: Whether this run holds the lock on this host now., returned: always, type: bool}
refused:
  description: The lock of another run, with its C(age_seconds), C(until) and C(left_seconds); null if there is none.
  returned: always
  type: dict
replaced: {description: The lock that was replaced; null if none was., returned: always, type: dict}
text: {description: Describes the owner of RV(refused) or RV(replaced)., returned: when there is one, type: str}
"""

import json
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._results.lock import LockOwner, LockResult
from ...module_utils._run import lock as _cluster_lock


class LockOptions(TypedDict):
    """The module's options."""

    state: str
    owner: LockOwner
    replace: str
    path: str


def act(params: LockOptions, check_mode: bool) -> LockResult:
    """Take, renew or release the lock; in check mode, only report a lock that blocks this run."""
    nothing: LockResult = {"refused": None, "replaced": None, "held": False}
    owner, path = params["owner"], params["path"]
    if check_mode:
        current = _cluster_lock.read_lock(path)
        other = current if current and current["left_seconds"] and current.get("run") != owner["run"] else None
        return {**nothing, "refused": other if params["state"] == "held" else None}
    if params["state"] == "released":
        _cluster_lock.give_back(owner["run"], path)
        return nothing
    if params["state"] == "renewed":
        return {**nothing, "held": _cluster_lock.renew_lock(owner["run"], path)}
    result = _cluster_lock.take_lock(owner, params["replace"], path)
    return {**nothing, **result, "held": result["refused"] is None}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["held", "renewed", "released"], "required": True},
            "owner": {"type": "dict", "default": {}},
            "replace": {"type": "str", "default": ""},
            "path": {"type": "path", "default": _cluster_lock.PATH},
        },
        supports_check_mode=True,
    )
    if not module.params["owner"].get("run"):
        module.fail_json(msg="owner must not be empty; the action plugin sets it")
    try:
        # The lock is not part of the desired state of a host, so taking and releasing it is not a change.
        module.exit_json(changed=False, **act(module.params, module.check_mode))
    except (OSError, json.JSONDecodeError) as problem:
        module.fail_json(msg=f"{module.params['path']}: {problem}")


if __name__ == "__main__":
    main()
