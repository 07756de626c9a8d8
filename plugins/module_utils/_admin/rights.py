# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask a node what the connected user may do with the cluster (KIP-430)."""

from __future__ import annotations

from .access import OPERATIONS
from .configs import ConfigsNode

# What the health checks, log levels, property changes and moves of partitions need.
NEEDED = ("describe", "describe_configs", "alter", "alter_configs")


class RightsNode(ConfigsNode):
    """A connection that also reads its own rights."""

    def find_missing_rights(self, kind: int) -> list[str]:
        """Return the needed operations that are denied; `kind` is BROKERS or CONTROLLERS, whichever the connected listener is for."""
        from kafka.errors import ClusterAuthorizationFailedError
        from kafka.protocol.admin import DescribeClusterRequest

        answer = self._ask(DescribeClusterRequest(endpoint_type=kind, include_cluster_authorized_operations=True))
        # A controller answers only those who may alter the cluster.
        if answer.error_code == ClusterAuthorizationFailedError.errno:
            return ["alter"]
        self._check(answer.error_code, answer.error_message)
        return [name for name in NEEDED if OPERATIONS[name] not in (answer.authorized_operations or ())]
