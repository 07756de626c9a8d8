#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manage an index template of Elasticsearch or OpenSearch."""

from __future__ import annotations

DOCUMENTATION = r"""
module: search_index_template
short_description: Manage an index template of Elasticsearch or OpenSearch
version_added: 0.1.0
description:
  - Compares a composable index template with the search server's, and updates it if they differ.
  - Treats different notations of the same setting as equal (nested or dotted keys, numbers or strings).
  - Warns if no server answers, or fails with O(require). Always fails if a server refuses the request, and reports the user and the reason.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  urls:
    description: Addresses of the servers of one cluster, each with scheme and port; the first that answers is used.
    type: list
    elements: str
    required: true
  user: {description: User for HTTP basic authentication; empty for none., type: str, default: ""}
  password: {description: Password of O(user)., type: str, default: ""}
  ca_file:
    description: File on this host with the CA certificates to trust; empty for the host's own.
    type: str
    default: ""
  name: {description: Name of the template., type: str, required: true}
  template: {description: "The template in the format of the API.", type: dict, required: true}
  require: {description: Fail if no server answers., type: bool, default: false}
  timeout: {description: Seconds that each server may take to answer., type: int, default: 10}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Service | Update the index template of the search server
  kraftops.kafka.search_index_template:
    urls: [https://search-1:9200]
    user: shipper
    password: "{{ log_shipper_password }}"
    name: logs-kafka
    template:
      index_patterns: [logs-kafka.*-*]
      priority: 200
      data_stream: {}
"""

RETURN = r"""
reachable:
  description: Whether a server answered.
  returned: success
  type: bool
url:
  description: The server that answered; empty if none did.
  returned: success
  type: str
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.search_index_template import ARGUMENTS, put_template


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    module.exit_json(**put_template(module))


if __name__ == "__main__":
    main()
