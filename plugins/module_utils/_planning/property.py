# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One property of one node: declared in the inventory, loaded by the process at its start, and live."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Optional

from .._config import synonyms
from .._config.secret_values import is_secret
from .._config.update_mode import LISTENER_KEY, REPORTERS, find_scope, is_thread_pool
from .data_loss_confirmation import guard_change
from .difference import DYNAMIC_CLUSTER, Difference, show_value
from .node_input import Cluster, NodeState
from .operation import BROKER, CLUSTER, CONTROLLER, SET, Operation


@dataclass(frozen=True)
class Property:
    """One property of one node. All values are normalized, so that equal values compare as equal."""

    node: NodeState
    cluster: Cluster
    key: str

    @property
    def members(self) -> tuple[str, ...]:
        """All names of the property, such as log.retention.hours for log.retention.ms."""
        return tuple(name for name, _unit in synonyms.FAMILIES.get(self.key, ((self.key, 1),)))

    @property
    def declared(self) -> Optional[str]:
        """The value in the inventory; None when it has none."""
        return synonyms.stated_value(self.key, self.node.desired)

    @property
    def desired(self) -> Optional[str]:
        """The value that the node should use: the declared one, else Kafka's default."""
        return self.declared if self.declared is not None else synonyms.find_default(self.key, self.node.live)

    @property
    def loaded(self) -> Optional[str]:
        """The value that the process was started with, or would be."""
        value = synonyms.stated_value(self.key, self.node.before)
        return value if value is not None else synonyms.find_default(self.key, self.node.live)

    @property
    def live(self) -> Optional[str]:
        """The value that the process reports now; None for a secret and for a node that does not answer."""
        return None if self.node.live is None or self.secret else synonyms.current_value(self.key, self.node.live)

    @property
    def live_pool_size(self) -> Optional[str]:
        """The current size of a thread pool; a listener without its own setting has the size of all listeners."""
        prefixed = LISTENER_KEY.fullmatch(self.key)
        if self.live is not None or prefixed is None:
            return self.live
        return synonyms.current_value(prefixed.group(1), self.node.live or {})

    @property
    def secret(self) -> bool:
        """Whether its values are never shown."""
        files = (self.node.desired, self.node.file or {}, self.node.loaded or {})
        values = []
        for file in files:
            values += [file.get(name) for name in self.members]
        entry = (self.node.live or {}).get(self.key)
        if entry is not None:
            values += [entry.value, *(value for _name, value, _source in entry.synonyms)]
        return is_secret(self.key, tuple(values), self.node.live)

    @property
    def names_plugin(self) -> bool:
        """Whether the value may name a class that only a restart loads. A dynamic value would also outlast a rollback of its jar."""
        return self.key == REPORTERS and self.node.has_plugins

    @property
    def scope(self) -> Optional[str]:
        """The scope of a live change; None when it needs a restart."""
        entry = (self.node.live or {}).get(self.key)
        listener = self.key.startswith("listener.name.")  # Kafka reports these as read-only and still accepts them
        if self.names_plugin or self.secret or (entry is not None and entry.read_only and not listener):
            return None
        # A running listener rejects a store with another subject, and the process of another installation may not read our files.
        if listener and ".ssl." in self.key and self.loaded != self.desired:
            return None
        return find_scope(self.key, self.node.known_version)

    def override(self, source: int) -> Optional[str]:
        """Return the dynamic value at one level."""
        return synonyms.find_override(self.key, self.node.live or {}, source)

    def difference(
        self, old: Optional[str], new: Optional[str], kind: str, reason: str, operation: str = ""
    ) -> Difference:
        """Return a difference of this property, checked for data loss.

        `operation` is `set` or `delete` for a change through the admin API.
        """
        secret = self.secret
        result = Difference(
            self.node.host,
            self.key,
            show_value(self.key, old, secret),
            show_value(self.key, new, secret),
            kind,
            reason,
            kind,
            operation=self._operation(kind, new if operation == SET else None) if operation else None,
            wide=kind == DYNAMIC_CLUSTER,
            thread_pool=is_thread_pool(self.key),
        )
        return guard_change(self.node, self.cluster, result, (old, new))

    def _operation(self, kind: str, value: Optional[str]) -> Operation:
        if kind == DYNAMIC_CLUSTER:
            return Operation(CLUSTER, None, self.key, value)
        scope_name = CONTROLLER if self.node.role == "controller" else BROKER
        return Operation(scope_name, self.node.roll_node.node_id, self.key, value)
