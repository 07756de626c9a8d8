# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The model and the nodes of a cluster in the forms of earlier releases."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from .._base.endpoint import Endpoint
from .._model.model import Model, from_plain


def with_old_keys(plain: Mapping[str, Any]) -> dict[str, Any]:
    """Return a plain model with the keys that its nodes no longer have. Today's filters take it too."""
    model = from_plain(plain)
    nodes = {
        name: {
            **plain["nodes"][name],
            "client_port": Endpoint.parse(node.broker).port if node.broker else None,
            "controller_port": Endpoint.parse(node.controller).port if node.controller else None,
            "node_exporter_port": _find_port(model, name, "node_exporter"),
            "mtail_port": _find_port(model, name, "mtail"),
            "properties": dict(node.properties),
            "log_levels": dict(node.log_levels),
        }
        for name, node in model.nodes.items()
    }
    monitors = {
        name: {**monitor, "node_exporter_port": _find_port(model, name, "node_exporter")}
        for name, monitor in plain["monitoring_nodes"].items()
    }
    return {**plain, "nodes": nodes, "monitoring_nodes": monitors}


def _find_port(model: Model, host: str, component: str) -> Optional[int]:
    services = (service for service in model.services[host] if service.component == component)
    return next(
        (service.ports[f"{component}_port"] for service in services if service.installed or service.scraped), None
    )
