#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin system_packages, which runs Ansible's apt or dnf module."""

from __future__ import annotations

DOCUMENTATION = r"""
module: system_packages
short_description: Install packages of the operating system without restarting any service
version_added: 0.1.0
description:
  - Runs M(ansible.builtin.apt) with needrestart suspended, or M(ansible.builtin.dnf). Recommended packages are not installed.
  - Waits while another package manager runs, such as unattended-upgrades on a new machine.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  manager: {description: The package manager of the host., type: str, choices: [apt, dnf], default: apt}
  release: {description: The release that dnf upgrades to; empty for the host's own., type: str, default: ""}
  name: {description: The packages to install., type: list, elements: str}
  upgrade: {description: Upgrade all installed packages instead., type: bool, default: false}
  cache_valid_time:
    description: Seconds for which apt's package lists are not updated again, unless the installation fails with them.
    type: int
    default: 0
  timeout: {description: Seconds to wait for another package manager., type: int, default: 900}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Install | Install openssl
  kraftops.kafka.system_packages:
    name: openssl
"""

RETURN = r""" # """
