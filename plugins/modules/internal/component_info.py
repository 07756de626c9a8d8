#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report how the components of a host differ from their desired state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: component_info
short_description: Report how the components of a host differ from their desired state
version_added: 0.1.0
description:
  - Compares packages, users, programs, files and services of all components in one call, which takes about as long as one task.
  - Uses the same code as the modules that change them, in check mode. Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.digests]
options:
  roles:
    description: Roles to compare by their C(steps.yml), without the name of the collection.
    type: list
    elements: str
    default: []
  stage: {description: Only the steps of these stages of O(roles)., type: list, elements: str, default: []}
  files: {description: Only these files of O(roles)., type: list, elements: str, default: []}
  components:
    description:
      - Further components, with the steps that set each up, in order; each is a dictionary of one module and its arguments.
      - Known are M(kraftops.kafka.artifact_install), M(kraftops.kafka.config_files), M(kraftops.kafka.host_metrics),
        M(kraftops.kafka.jmx_rules), M(kraftops.kafka.kafka_certificates), M(kraftops.kafka.kafka_storage),
        M(kraftops.kafka.search_index_template) and M(kraftops.kafka.systemd_units), without their collection.
      - Besides them C(packages) or C(apt) with the list C(name), C(account) with the C(name) of a system user and its group, C(group)
        with the C(name) of a group, and C(sysctl) with the live C(settings) of the kernel.
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Compare node_exporter with its desired state
  kraftops.kafka.component_info:
    roles: [node_exporter]
"""

RETURN = r"""
components:
  description:
    - The differences of each component, by its name; secrets are hidden.
    - C(changed) is whether anything would be changed, C(lines) is what, for people.
    - C(steps) are by module those that would change something or hold a file back. Those of C(config_files) have its C(changed_files) and
      C(held), and those of C(kafka_certificates) its C(reasons).
    - For Prometheus, C(usage) has its series and stored data, and the memory and free disk space of its host.
  returned: always
  type: dict
  sample:
    node_exporter: {changed: true, lines: [restart node_exporter.service], steps: {systemd_units: {changed: true}}}
"""

from ...module_utils._base.secrets import use_key
from ...module_utils._base.unlogged import UnloggedOptionModule
from ...module_utils._results.components import ComponentInfoResult
from ...module_utils._steps.compare import compare_component


def main() -> None:
    """Run the module."""
    module = UnloggedOptionModule(
        unlogged="components",  # has whole files, some with secrets
        argument_spec={
            "components": {"type": "dict", "default": {}},
            # For the action plugin.
            "roles": {"type": "list", "elements": "str", "default": []},
            "stage": {"type": "list", "elements": "str", "default": []},
            "files": {"type": "list", "elements": "str", "default": []},
            "digest_key": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    use_key(module.params["digest_key"])
    components = {name: compare_component(module, steps) for name, steps in module.unlogged.items()}
    module.exit_json(**ComponentInfoResult(changed=False, components=components))


if __name__ == "__main__":
    main()
