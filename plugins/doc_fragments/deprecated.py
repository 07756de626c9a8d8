# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options of earlier releases that have a successor."""

from __future__ import annotations


class ModuleDocFragment:
    """Documentation of the options in module_utils/_deprecated."""

    CONFIGS = r"""
options:
  bootstrap:
    description: Deprecated; use O(nodes) and O(operations). Addresses of brokers, for the other deprecated options.
    type: list
    elements: str
  cluster: {description: Deprecated. Values for all nodes by key. Implies O(managed) for these keys., type: dict}
  brokers: {description: "Deprecated. Values for single brokers, by id and then by key.", type: dict}
  controllers: {description: "Deprecated. Dedicated controllers by id, each with C(address) and C(values).", type: dict}
  managed: {description: Deprecated. Keys whose dynamic values are deleted unless they are declared., type: list, elements: str}
  resend: {description: Deprecated. Keys to set even if nothing differs., type: list, elements: str}
  foreign_overrides:
    description: Deprecated. What to do about the dynamic values of other keys; by default V(report).
    type: str
    choices: [report, remove]
"""
