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

import os
import re
import time
from typing import Optional

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._base import local_http as _local_http

# The user that the role runs Grafana as, which owns the database.
OWNER = "grafana"
# How long Grafana may take to start, its database included.
START_SECONDS = 60
COLOR = re.compile(r"\x1b\[[0-9;]*m")
# The relevant line in the command's output: `Error: ✗ new password is too short`.
ERROR = re.compile(r"^Error:\W*(.+)", re.MULTILINE)


def login(module: AnsibleModule, timeout: float) -> Optional[int]:
    """Log in, waiting for Grafana to answer; return the status, or None if it does not answer."""
    credentials = _local_http.Login(module.params["user"], module.params["password"])
    deadline = time.monotonic() + timeout
    while True:
        answer = _local_http.get_answer(f"{module.params['url'].rstrip('/')}/api/user", login=credentials)
        if answer is not None and answer.status < 500:
            return answer.status
        if time.monotonic() > deadline:
            return None if answer is None else answer.status
        time.sleep(0.5)


def find_error(output: str) -> str:
    """Return why Grafana's command failed: the line that begins with `Error:`, or else the whole output."""
    plain = COLOR.sub("", output).strip()
    errors = ERROR.findall(plain)
    return errors[-1] if errors else plain


def reset(module: AnsibleModule) -> None:
    """Set the password with Grafana's own command, as the owner of its database."""
    home, config = module.params["home"], module.params["config"]
    command = ["runuser", "-u", OWNER, "--", os.path.join(home, "bin", "grafana"), "cli"]
    command += ["--homepath", home, "--config", config, "admin", "reset-admin-password", "--password-from-stdin"]
    code, out, err = module.run_command(command, data=module.params["password"], binary_data=True, cwd=home)
    if code != 0:
        reason = find_error(f"{out}\n{err}").replace(module.params["password"], "********")
        module.fail_json(msg=f"Grafana rejected the administrator's password: {reason}")


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "user": {"type": "str", "default": "admin"},
            "password": {"type": "str", "required": True, "no_log": True},
            "home": {"type": "path", "required": True},
            "config": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    url, user = module.params["url"], module.params["user"]
    status = login(module, 0 if module.check_mode else START_SECONDS)
    if status == 200:
        module.exit_json(changed=False, login="accepted")
    if module.check_mode:
        module.exit_json(changed=True, login="nothing answers" if status is None else f"status {status}")
    if status != 401:
        module.fail_json(
            msg=f"Cannot check the password of Grafana at {url}: {f'status {status}' if status else 'no answer'}."
        )
    reset(module)
    after = login(module, 10)
    if after != 200:
        hint = "Grafana sets the administrator's name when it creates its database, and keeps it"
        module.fail_json(
            msg=f"Grafana at {url} still refuses the new password of the user {user} (status {after}). {hint}."
        )
    module.exit_json(changed=True, login="refused, then set")


if __name__ == "__main__":
    main()
