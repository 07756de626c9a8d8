# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How the modules that talk to Kafka are told where it listens."""

from __future__ import annotations


class ModuleDocFragment:
    """Documentation of the option groups in module_utils/_admin/module.py."""

    # One node, asked about itself.
    ADDRESS = r"""
requirements:
  - kafka-python, which every node of this collection has
  - with TLS, the right to read the certificates in /etc/kafka/tls of a node; run the task there, with C(become)
options:
  address:
    description: The node's own listener, as C(SSL://host:port) with TLS, as in a default cluster, or C(host:port) without.
      An IPv6 address needs brackets.
    type: str
    required: true
"""

    # Any broker of a cluster.
    BOOTSTRAP = r"""
requirements:
  - kafka-python, which every node of this collection has
  - with TLS, the right to read the certificates in /etc/kafka/tls of a node; run the task there, with C(become)
options:
  bootstrap:
    description:
      - Brokers, each as C(SSL://host:port) with TLS, as in a default cluster, or C(host:port) without. An IPv6 address needs brackets.
      - Set it once for a play with C(module_defaults) and C(group/kraftops.kafka.bootstrap).
      - The first that answers, and has applied all that the active controller has committed, is asked.
    type: list
    elements: str
    required: true
"""

    # One node by its listeners.
    LISTENERS = r"""
requirements:
  - kafka-python, which every node of this collection has
  - with TLS, the right to read the certificates in /etc/kafka/tls of a node; run the task there, with C(become)
options:
  broker:
    description: The node's own listener as a broker, as C(SSL://host:port) or C(host:port); empty for a pure controller.
    type: str
    default: ""
  controller:
    description: The node's own controller listener, in the same form; empty for a pure broker.
    type: str
    default: ""
"""

    # All nodes of a cluster.
    NODES = r"""
requirements:
  - kafka-python, which every node of this collection has
  - with TLS, the right to read the certificates in /etc/kafka/tls of a node; run the task there, with C(become)
options:
  nodes:
    description:
      - All nodes of the cluster, as the filter P(kraftops.kafka.cluster_nodes#filter) returns them.
      - Set it once for a play with C(module_defaults) and C(group/kraftops.kafka.nodes).
    type: list
    elements: dict
    required: true
    suboptions:
      name: {description: The node's name., type: str, required: true}
      node_id: {description: The node's id., type: int, required: true}
      broker:
        description: Its listener as a broker, as C(SSL://host:port) or C(host:port); empty for a pure controller.
        type: str
        default: ""
      controller:
        description: Its controller listener, in the same form; empty for a pure broker.
        type: str
        default: ""
      available:
        description: Whether it can be relied on; V(false) for a node that is down, unreachable or in maintenance.
        type: bool
        default: true
"""
