#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the password of Grafana's administrator."""

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_password
short_description: Set the password of Grafana's administrator
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
description:
  - Grafana reads the password from its configuration only when it creates its database. This module tries to log in, and sets the
    password with Grafana's own command only if the login is refused.
  - The password is passed on standard input, so it does not appear in the process list.
attributes:
  check_mode:
    description: Can run in check mode and return changed status prediction without modifying the target.
    support: full
  diff_mode:
    description: A password is never shown.
    support: none
options:
  url: {description: Address of Grafana on this host., type: str, required: true}
  user: {description: "Name of the administrator: C(security.admin_user) in the configuration.", type: str, default: admin}
  password: {description: The password., type: str, required: true}
  home: {description: Folder of the installed Grafana., type: path, required: true}
  config: {description: Its configuration file., type: path, required: true}
  record:
    description:
      - For a Grafana that accepts no login with a password. The module then tries none, and sets the password only if it differs from
        the one in this file, which it writes for its own user alone.
    type: path
  run_as: {description: The user that owns Grafana's database., type: str, default: grafana}
  timeout: {description: "Seconds that Grafana may take to start, its database included.", type: int, default: 60}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Service | Set the administrator's password
  kraftops.kafka.grafana_password:
    url: http://127.0.0.1:3000
    password: "{{ grafana_admin_password }}"
    home: /opt/grafana/grafana-13.2.3
    config: /etc/grafana/grafana.ini
"""

RETURN = r"""
login:
  description: The answer to the first login.
  returned: always
  type: str
  sample: accepted
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.grafana_password import ARGUMENTS, set_password
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), set_password)


if __name__ == "__main__":
    main()
