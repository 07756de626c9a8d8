#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""List the secret files of a Connect worker, and remove the unused ones."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_connect_secrets
short_description: List and prune the secret files of a Connect worker
version_added: 0.3.0
description:
  - Never reads the secrets themselves. Removes nothing unless the worker is healthy and lists its connectors.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  declared:
    description: The files of the inventory. If given, other files are removed unless a connector or a file in O(folders) refers to them.
    type: list
    elements: path
  folders: {description: "The folders with the worker's current, loaded and previous files.", type: list, elements: path}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Connectors | List the secret files
  kraftops.kafka.kafka_connect_secrets:
"""

RETURN = r"""
files: {description: The paths of the files that remain., returned: always, type: list, elements: str}
healthy: {description: Whether the worker is healthy and has listed its connectors., returned: always, type: bool}
"""


import json
from pathlib import Path
from typing import Optional

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._connect import layout
from ...module_utils._connect.logins import list_files
from ...module_utils._connect.rest import Rest, RestError


def read_connector_references() -> Optional[list[str]]:
    """Return the secret files that connectors refer to, or None if the worker cannot tell."""
    try:
        rest = Rest.local(30)
        # A worker that is still starting lists no connectors. Without `status`, the list includes the newest ones.
        return None if rest.check_health() else list_files(json.dumps(rest.call("GET", "/connectors?expand=info")))
    except RestError:
        return None


def read_worker_references(folders: list[str]) -> list[str]:
    """Return the secret files that the files in these folders refer to."""
    references = []
    for folder in folders:
        for path in Path(folder).rglob("*"):
            if path.is_file() and path.parent != Path(layout.SECRETS):
                # A properties file may escape its colons.
                references += list_files(path.read_text("utf-8", "replace").replace("\\:", ":"))
    return references


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {"declared": {"type": "list", "elements": "path"}, "folders": {"type": "list", "elements": "path"}},
        required_together=[("declared", "folders")],
        supports_check_mode=True,
    )
    files = {str(path) for path in Path(layout.SECRETS).glob("*") if path.is_file()}
    used, unused = read_connector_references(), set()
    if used is not None and module.params["declared"] is not None:
        unused = files.difference(used, module.params["declared"], read_worker_references(module.params["folders"]))
    for path in () if module.check_mode else unused:
        Path(path).unlink(missing_ok=True)
    module.exit_json(
        changed=bool(unused),
        files=sorted(files - unused),
        healthy=used is not None,
        diff={"prepared": "\n".join(f"remove {path}" for path in sorted(unused))},
    )


if __name__ == "__main__":
    main()
