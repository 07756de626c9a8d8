#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Request a certificate from another authority than the cluster's own."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_certificate_request
short_description: Request a certificate from another authority than the cluster's own
version_added: 0.1.0
description:
  - Requests a certificate if the host has none, or one that lacks a name or has less than a third of its lifetime left.
  - Creates the private key on the host, from where it never leaves. M(kraftops.kafka.kafka_certificates) installs the signed certificate.
  - Runs through an action plugin of the same name, whose only option is O(owner); it sets the others, and stores the request on the control
    node.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  owner:
    description: The certificate, as P(kraftops.kafka.preflight_questions#filter) returns it.
    type: dict
  path: {description: The file on the host for the private key and its certificate., type: path, required: true}
  trust: {description: The file on the host with the authorities that it trusts., type: path, required: true}
  subject: {description: "The subject to request, such as C(/O=orders/CN=kafka-node).", type: str, required: true}
  names:
    description: Names and addresses of this host. The first is the one that others use.
    type: list
    elements: str
    required: true
  supplied: {description: "The signed certificate, if there is one.", type: str, default: ""}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Certificates | Request those that are missing
  kraftops.kafka.kafka_certificate_request:
    owner: "{{ item }}"
  loop: "{{ (__kafka_model | kraftops.kafka.preflight_questions(inventory_hostname)).certificates }}"
"""

RETURN = r"""
reason: {description: "Why a signature is needed, or empty.", returned: success, type: str, sample: missing}
usable: {description: Whether peers accept the present certificate., returned: success, type: bool}
request: {description: The request. Only for the action plugin., returned: success, type: str}
file: {description: The request on the control node., returned: success, type: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.certificate_request import ARGUMENTS, request_missing
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), request_missing)


if __name__ == "__main__":
    main()
