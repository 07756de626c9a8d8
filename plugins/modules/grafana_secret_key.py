#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the key that Grafana encrypts passwords with."""

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_secret_key
short_description: Create the key that Grafana encrypts passwords with
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
description:
  - Grafana encrypts the passwords of data sources and receivers in its database. Without C(security.secret_key) it uses a public
    default key from its source code.
  - This module writes a random key to a file on the host, for C($__file{}) in C(grafana.ini). It never changes an existing key.
  - Passwords can be decrypted only with the key that encrypted them. So the module does not create a key if a database already exists
    without one; a warning explains how to change that.
attributes:
  check_mode:
    description: Can run in check mode and return changed status prediction without modifying the target.
    support: full
  diff_mode:
    description: A key is never shown.
    support: none
options:
  path: {description: File of the key; its folder is created., type: path, required: true}
  database: {description: File of Grafana's database., type: path, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Configure | Make the key that Grafana encrypts passwords with
  kraftops.kafka.grafana_secret_key:
    path: /etc/grafana/secret_key
    database: /var/lib/grafana/grafana.db
"""

RETURN = r"""
available:
  description: Whether the file has a key; in check mode, also whether it would be created.
  returned: always
  type: bool
"""

import os
import secrets

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._files.atomic import replace_file
from ..module_utils._files.directories import make_directory

OWNER = "root"
GROUP = "grafana"
MODE = 0o640
NO_KEY = (
    "{database}: passwords in it are encrypted with Grafana's public default key, so anyone with a copy of the file can read them. "
    "To change that, write a random string to {path} (root:grafana, mode 0640) and run again; "
    "then re-enter the passwords of your own data sources and contact points in Grafana."
)


def correct_permissions(module: AnsibleModule) -> bool:
    """Correct owner, group and mode of the file; return whether that was needed."""
    params = {"path": module.params["path"], "owner": OWNER, "group": GROUP, "mode": f"{MODE:04o}"}
    return bool(module.set_fs_attributes_if_different(module.load_file_common_arguments(params), False))


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "database": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    path = module.params["path"]
    if os.path.exists(path):
        module.exit_json(changed=correct_permissions(module), available=True)
    if os.path.exists(module.params["database"]):
        module.warn(NO_KEY.format(**module.params))
        module.exit_json(changed=False, available=False)
    if not module.check_mode:
        try:
            make_directory(os.path.dirname(path))
            replace_file(path, secrets.token_hex(32), MODE, OWNER, GROUP)
        except OSError as error:
            module.fail_json(msg=f"{error.filename}: {error.strerror}. Fix this and run again.")
    module.exit_json(changed=True, available=True)


if __name__ == "__main__":
    main()
