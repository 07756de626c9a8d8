# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take the first step out of a runbook. An alert carries it, because the runbook may be out of reach during an outage."""

from __future__ import annotations

import re

_FIRST_ITEM = re.compile(r"^## Look at\s+- (.+(?:\n +(?!- )\S.*)*)", re.MULTILINE)
_CODE_OR_LINK = re.compile(r"`([^`]*)`|\[([^\]]*)\]\([^)]*\)")


def find_first_step(runbook: str) -> str:
    """Return the first item under "Look at" as plain text for a template of Prometheus; empty if there is none."""
    found = _FIRST_ITEM.search(runbook)
    if not found:
        return ""
    plain = _CODE_OR_LINK.sub(lambda mark: mark[1] or mark[2] or "", " ".join(found[1].split()))
    return "Look at: " + plain.replace("{{", '{{ "{{" }}')
