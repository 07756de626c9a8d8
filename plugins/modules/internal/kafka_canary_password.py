#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the passwords of the canary on its host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_canary_password
short_description: Create the canary's password for each cluster
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
description:
  - Writes a random password to a file that only root can read, unless the file has one. Removes those of other clusters.
  - Returns the passwords for M(kraftops.kafka.kafka_canary), so the task needs C(no_log).
attributes:
  check_mode:
    description: Can run in check mode and return changed status prediction without modifying the target.
    support: full
  diff_mode:
    description: A password is never shown.
    support: none
options:
  clusters: {description: The names of the clusters., type: list, elements: str, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Create the canary's password
  kraftops.kafka.kafka_canary_password:
    clusters: [orders]
  register: created
  no_log: true
"""

RETURN = r"""
passwords: {description: "The password by cluster; in check mode, a new one is not stored.", returned: success, type: dict}
"""

import glob
import os
import secrets
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.canary import PASSWORD_FILE, PASSWORD_VARIABLE
from ...module_utils._canary.settings import read_password
from ...module_utils._files.atomic import replace_file
from ...module_utils._files.directories import make_directory
from ...module_utils._steps.step import finish_step


class PasswordsResult(TypedDict):
    """The module's result."""

    changed: bool
    passwords: dict[str, str]


def keep_passwords(module: AnsibleModule) -> PasswordsResult:
    """Create the missing passwords, and return the module's result."""
    stored = {cluster: read_password(cluster) for cluster in module.params["clusters"]}
    new = {cluster: secrets.token_hex(32) for cluster, password in stored.items() if not password}
    for cluster, password in {} if module.check_mode else new.items():
        make_directory(os.path.dirname(PASSWORD_FILE))
        replace_file(PASSWORD_FILE.format(cluster), f"{PASSWORD_VARIABLE}={password}\n", 0o600)
    unused = set(glob.glob(PASSWORD_FILE.format("*"))) - set(map(PASSWORD_FILE.format, stored))
    for path in () if module.check_mode else unused:
        os.unlink(path)
    return {"changed": bool(new or unused), "passwords": {**stored, **new}}


def main() -> None:
    """Run the module."""
    options = {"clusters": {"type": "list", "elements": "str", "required": True}}
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), keep_passwords)


if __name__ == "__main__":
    main()
