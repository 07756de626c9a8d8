#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reload a running Prometheus or Alertmanager if its files have changed, and verify it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: prometheus_reload
short_description: Reload a running Prometheus or Alertmanager if its files have changed, and verify it
version_added: 0.1.0
description:
  - Records a digest of the files at each reload (in C(/var/lib/kraftops/reloaded), readable only by root), with the time of the reload
    as reported by the program. Does not depend on clocks or file times.
  - Reloads if the content has changed, if the last reload failed, or if the program has loaded its files since the recorded reload (at
    a start or a manual reload), because their content at that time is unknown. This also completes a run that was interrupted between
    writing and reloading.
  - Asks the program to reload over HTTP, which returns the error on failure. If that is disabled, as in Prometheus by default, reloads
    the systemd unit and reads the result from the program's metrics and its journal.
  - Fails with the program's error if it rejects the files; the program continues with its previous configuration.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  url: {description: Address of the program on this host., type: str, required: true}
  program:
    description: The program to reload.
    type: str
    choices: [prometheus, alertmanager]
    default: prometheus
  unit: {description: Its systemd unit; empty for the unit named after the program., type: str, default: ""}
  user: {description: User for HTTP basic authentication; empty for none., type: str, default: ""}
  password: {description: The password of O(user)., type: str}
  path_prefix: {description: A path below which the program is asked if it answers with status 404 at O(url)., type: str, default: ""}
  paths:
    description: Files, and folders with their files, that it reads only at start and at a reload.
    type: list
    elements: path
    required: true
  timeout:
    description:
      - Seconds that the program may take to answer and to load its files; at its start, it replays its write-ahead log.
      - A reload of Prometheus may take nine minutes more, because it waits for the queue of each remote write that was removed.
    type: int
    default: 60
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Service | Reload Prometheus if its files have changed
  kraftops.kafka.prometheus_reload:
    url: http://127.0.0.1:9090
    paths: [/etc/prometheus/prometheus.yml, /etc/prometheus/rules]
"""

RETURN = r"""
reloaded_at:
  description: Time of the last successful reload, in seconds since 1970; 0 if the program does not answer in check mode.
  returned: success
  type: float
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.prometheus_reload import ARGUMENTS, reload_files
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), reload_files)


if __name__ == "__main__":
    main()
