# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The base of all modules that talk to Kafka: their connection options and error messages.

A module names the nodes it talks to by one of the option groups below; the doc fragment `connection` documents them. Listener
security is the same for all modules, so it belongs only in `KafkaModule`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.endpoint import Endpoint
from .._base.errors import InputError
from .node import AdminError, LibraryError

Options = Mapping[str, Mapping[str, Any]]

# One node, queried about itself.
ADDRESS: Options = {"address": {"type": "str", "required": True}}
# Any broker of a cluster.
BOOTSTRAP: Options = {"bootstrap": {"type": "list", "elements": "str", "required": True}}
# One node by its listeners.
LISTENERS: Options = {"broker": {"type": "str", "default": ""}, "controller": {"type": "str", "default": ""}}
# All nodes of a cluster.
NODES: Options = {
    "nodes": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "name": {"type": "str", "required": True},
            "node_id": {"type": "int", "required": True},
            **LISTENERS,
            "available": {"type": "bool", "default": True},
        },
    }
}


class KafkaModule(AnsibleModule):
    """A module that talks to Kafka and supports check mode."""

    def __init__(self, options: Options, **rules: Any) -> None:
        """Read the options that the module was called with; `rules` are AnsibleModule's, such as `required_together`."""
        super().__init__(argument_spec={**options}, supports_check_mode=True, **rules)

    def parse_endpoint(self, option: str, text: str) -> Endpoint:
        """Return the endpoint in `text`; raise InputError with the name of the option it comes from."""
        try:
            return Endpoint.parse(text)
        except ValueError as problem:
            raise InputError(f"{option}: {problem}") from problem

    def read_endpoint(self, option: str) -> Optional[Endpoint]:
        """Return the endpoint in an option, or None if it is empty."""
        text = self.params[option]
        return self.parse_endpoint(option, text) if text else None

    def read_address(self) -> Endpoint:
        """Return the endpoint of the option `address`."""
        return self.parse_endpoint("address", self.params["address"])

    def read_bootstrap(self) -> list[Endpoint]:
        """Return the endpoints of the option `bootstrap`."""
        return [self.parse_endpoint("bootstrap", text) for text in self.params["bootstrap"]]

    def read_listeners(self, role: str) -> dict[int, Endpoint]:
        """Return the endpoints in the option `nodes` by node id; `role` is broker or controller."""
        return {
            node["node_id"]: self.parse_endpoint(f"nodes, {node['name']}, {role}", node[role])
            for node in self.params["nodes"]
            if node[role]
        }

    def run_action(self, action: Callable[[KafkaModule], Mapping[str, object]]) -> None:
        """Exit with what `action` returns, or fail with its error message."""
        try:
            self.exit_json(**action(self))
        except (AdminError, InputError, LibraryError) as problem:
            self.fail_json(msg=str(problem))
