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
  acknowledged: {description: Names of warnings that are only counted., type: list, elements: str, default: [], version_added: 0.4.0}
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

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.grafana_secret_key import ARGUMENTS, keep_key
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), keep_key)


if __name__ == "__main__":
    main()
