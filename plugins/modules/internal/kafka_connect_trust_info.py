#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the clients on a Connect worker that lack a certificate authority."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_connect_trust_info
short_description: Find the clients on a Connect worker that lack a certificate authority
version_added: 0.3.0
description:
  - Reads the trust stores that the running worker and its connectors use. Fails if the worker is set up, but does not answer.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  authorities: {description: The text of the F(ca.crt) of a cluster., type: str, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Find the clients on a Connect worker that lack a certificate authority
  kraftops.kafka.kafka_connect_trust_info:
    authorities: "{{ lookup('ansible.builtin.file', 'ca.crt') }}"
"""

RETURN = r"""
lines: {description: "The clients that trust some of a cluster's authorities, but not all.", returned: success, type: list, elements: str}
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.identity import find_certificates
from ...module_utils._connect import layout
from ...module_utils._connect.logins import list_files
from ...module_utils._connect.rest import Rest, RestError

LOADED = "/run/kafka_connect/worker.properties"


def read_configs() -> dict[str, str]:
    """Return the config of each client as text. A mirror that was switched over never connects again."""
    configs = {"the worker": Path(LOADED).read_text("utf-8")}
    for name, connector in Rest.local().read_connectors().items():
        if layout.SWITCHED_OVER not in connector.config:
            configs[f"the connector {name}"] = "\n".join(connector.config.values())
    return configs


def lacks_authority(config: str, authorities: str) -> bool:
    """Return whether a config names a trust store that has only a part of a cluster's authorities."""
    for path in map(Path, list_files(config)):
        if path.name.startswith("truststore-") and path.exists():
            wanted, trusted = find_certificates(authorities), find_certificates(path.read_text("utf-8"))
            if wanted & trusted and wanted - trusted:
                return True
    return False


def main() -> None:
    """Run the module."""
    options = {"authorities": {"type": "str", "required": True}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    try:
        configs = read_configs() if Path(layout.WORKER_FILE).exists() else {}
        lines = [name for name, config in configs.items() if lacks_authority(config, module.params["authorities"])]
    except (OSError, RestError) as error:
        module.fail_json(msg=str(error))
    else:
        module.exit_json(changed=False, lines=lines)


if __name__ == "__main__":
    main()
