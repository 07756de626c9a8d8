#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the certificates of a host valid."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_certificates
short_description: Keep the certificates of a host valid
version_added: 0.1.0
description:
  - Issues certificates that are missing, do not cover a name, or have less than a third of their lifetime left.
  - Creates each private key on the host, from where it never leaves. The control node signs only the public key.
  - Tests a new certificate with a TLS handshake before it replaces the previous one.
  - Runs through an action plugin of the same name, which has the certificate authority on the control node, and creates it if it does not
    exist.
  - Or installs what another authority has signed, after M(kraftops.kafka.kafka_certificate_request) or with a key from the control node.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  mode:
    description:
      - V(own), the cluster's own authority issues the certificates.
      - V(csr), another authority has signed the requests in O(folder). V(files), it has the private keys too.
      - In these modes, all O(certificates) are copies of the same one.
    type: str
    choices: [own, csr, files]
    default: own
  owner:
    description: The name of this host's files in O(folder), without their extension. For V(csr) and V(files).
    type: str
    default: ""
  folder:
    description: Folder of the cluster's certificate authority on the control node, with C(ca.crt) and C(ca.key).
    type: path
    required: true
  days:
    description: Lifetime of the certificates in days. The authority lives ten times as long.
    type: int
    default: 397
  cluster:
    description: The cluster's name, which is the organization in the subjects.
    type: str
    required: true
  names:
    description: Names and addresses of this host. The first is the one that others use.
    type: list
    elements: str
    required: true
  certificates:
    description: The certificates. Each file has the private key too.
    type: list
    elements: dict
    required: true
    suboptions:
      path: {description: Absolute path on the host., type: path, required: true}
      name: {description: The common name in its subject., type: str, required: true}
      group: {description: A group that may read it besides root., type: str, default: root}
  trust:
    description: The file on the host for the authority's certificate.
    type: path
    required: true
  metrics:
    description: File for node_exporter with the times when the certificates and the authority expire; by default there is none.
    type: path
  authority:
    description: The authority's certificate. Set by the action plugin.
    type: str
    default: ""
  signed:
    description: Signed certificates by path. Set by the action plugin.
    type: dict
    default: {}
  supplied:
    description: The certificate from O(folder), followed by intermediate ones. Set by the action plugin.
    type: str
    default: ""
  private_key:
    description: Its private key. Set by the action plugin.
    type: str
    default: ""
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Certificates | Keep the node's certificate valid
  kraftops.kafka.kafka_certificates:
    folder: "{{ inventory_dir }}/.kafka_tls/orders"
    cluster: orders
    names: [10.0.0.11, broker-1]
    certificates:
      - {path: /etc/kafka/tls/node.pem, name: kafka-node, group: kafka}
    trust: /etc/kafka/tls/trust.pem
"""

RETURN = r"""
reasons:
  description: Why each certificate was issued or, in check mode, would be, by path.
  returned: always
  type: dict
  sample: {/etc/kafka/tls/node.pem: expires in 100 days}
installed: {description: The files with a new certificate., returned: success, type: list}
requests:
  description: Requests to sign, by path. Only for the action plugin, which removes them.
  returned: success
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.certificates import ARGUMENTS, keep_certificates
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), keep_certificates)


if __name__ == "__main__":
    main()
