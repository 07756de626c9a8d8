#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the stores and secrets of a node of a found cluster on its host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_found_secrets
short_description: Keep the stores and secrets of a node of a found cluster on its host
version_added: 0.2.0
description:
  - While another installation runs the node, copies its key stores, trust stores and JAAS file to F(/etc/kafka/found), and writes its
    secret properties to a file there.
  - Derives the logins with which the collection's tools connect as the node does. With TLS, that needs C(keytool) and C(openssl).
  - Nothing leaves the host. The result and the diff have only the names of files.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  metadata_log_dir: {description: "The node's metadata directory, by which its process is recognized.", type: path, required: true}
  java_home: {description: The Java installation that the collection runs Kafka with., type: path, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Configure | Keep the node's secrets
  kraftops.kafka.kafka_found_secrets:
    metadata_log_dir: /srv/messages
    java_home: /usr/lib/jvm/java-21-openjdk-amd64
"""

RETURN = r"""
changed_files: {description: The files that were written or corrected., returned: success, type: list, elements: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.kafka_found_secrets import ARGUMENTS, keep_secrets
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    finish_step(module, keep_secrets)


if __name__ == "__main__":
    main()
