# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the certificate requests that wait for a signature."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _unsigned_requests
short_description: Describe the certificate requests that wait for a signature
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Reads what M(kraftops.kafka.kafka_certificate_request) has returned on each host.
positional: hostvars
options:
  _input: {description: The hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Certificates | Show the requests
  kraftops.kafka.show_text:
    lines: "{{ (ansible_play_hosts | kraftops.kafka.unsigned_requests(hostvars)).lines }}"
"""

RETURN = r"""
_value:
  description: C(lines) for people, none if nothing waits, and C(needed), whether a host has no valid certificate until then.
  type: dict
"""

from pathlib import Path
from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.text import count_things
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


class UnsignedRequests(TypedDict):
    """What to print, and whether the run has to wait for the signatures."""

    lines: list[str]
    needed: bool


def unsigned_requests(hosts: Any, hostvars: Any) -> UnsignedRequests:
    """Return the requests; see DOCUMENTATION."""
    waiting = []
    for results in read_results(hostvars, hosts).values():
        waiting += [answer for answer in results.requested.get("results", ()) if answer.get("reason")]
    if not waiting:
        return {"lines": [], "needed": False}
    needed = not all(answer["usable"] for answer in waiting)
    folders = ", ".join(sorted({str(Path(answer["file"]).parent) for answer in waiting}))
    verb = "is waiting" if len(waiting) == 1 else "are waiting"
    then = "run again" if needed else "run again; until then, the current certificates remain in use"
    return {
        "lines": [
            f"{count_things(len(waiting), 'certificate request')} {verb} for a signature in {folders}: "
            f"sign them, put each certificate beside its request as <name>.crt, and {then}.",
            *(f"  {Path(answer['file']).name}: certificate {answer['reason']}" for answer in waiting),
        ],
        "needed": needed,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_unsigned_requests": unsigned_requests}
