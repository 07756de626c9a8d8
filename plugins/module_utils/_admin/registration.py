# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The registrations of nodes, which outlive the nodes themselves."""

from __future__ import annotations

from .messages import message_classes
from .topics import BrokerNode

# BROKER_ID_NOT_REGISTERED, and the same for controllers
NOT_REGISTERED = (102, 136)
# The metadata.version from which Kafka can unregister a controller.
UNREGISTERS_CONTROLLERS = 33


class RegistrationNode(BrokerNode):
    """A connection to one broker, which forwards changes to the active controller."""

    def unregister_broker(self, node_id: int) -> bool:
        """Remove the registration of a stopped broker; return whether there was one. Kafka itself checks nothing."""
        return self._unregister(message_classes("UnregisterBroker")[0](broker_id=node_id))

    def unregister_controller(self, node_id: int) -> bool:
        """Remove the registration of a stopped controller, from metadata.version 33 (Kafka 4.4) on; return whether there was one."""
        return self._unregister(message_classes("UnregisterController")[0](controller_id=node_id))

    def _unregister(self, request: object) -> bool:
        answer = self._ask(request)
        if answer.error_code in NOT_REGISTERED:
            return False
        self._check(answer.error_code, answer.error_message)
        return True
