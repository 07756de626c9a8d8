# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the key with which Grafana encrypts passwords."""

from __future__ import annotations

import os
import secrets
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._files.atomic import replace_file
from .._files.directories import make_directory
from .._results.components import CountedWarnings
from .step import give_warning

ARGUMENTS = {
    "path": {"type": "path", "required": True},
    "database": {"type": "path", "required": True},
    "acknowledged": {"type": "list", "elements": "str", "default": []},
}
OWNER = "root"
GROUP = "grafana"
MODE = 0o640
NO_KEY = (
    "{database}: passwords in it are encrypted with Grafana's public default key, so anyone with a copy of the file can read them. "
    "To change that, write a random string to {path} (root:grafana, mode 0640) and run again; "
    "then re-enter the passwords of your own data sources and contact points in Grafana."
)


class KeyOptions(TypedDict):
    """The options of grafana_secret_key."""

    path: str
    database: str


class KeyResult(CountedWarnings, total=False):
    """The result of grafana_secret_key."""

    available: bool


def correct_permissions(module: AnsibleModule) -> bool:
    """Correct owner, group and mode of the file; return whether that was needed."""
    params = {"path": module.params["path"], "owner": OWNER, "group": GROUP, "mode": f"{MODE:04o}"}
    return bool(module.set_fs_attributes_if_different(module.load_file_common_arguments(params), False))


def keep_key(module: AnsibleModule) -> KeyResult:
    """Create the key unless a database exists without one, and return the module's result."""
    params: KeyOptions = module.params
    path = params["path"]
    if os.path.exists(path):
        return {"changed": correct_permissions(module), "available": True}
    if os.path.exists(params["database"]):
        counted = give_warning(module, "grafana_default_key", NO_KEY.format(**params))
        return {"changed": False, "available": False, "acknowledged": counted}
    if not module.check_mode:
        make_directory(os.path.dirname(path))
        replace_file(path, secrets.token_hex(32), MODE, OWNER, GROUP)
    return {"changed": True, "available": True}
