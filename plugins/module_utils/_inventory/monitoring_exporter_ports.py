# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ports of the lag exporters, for clusters that set none. Adding a cluster never moves the port of another one."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from itertools import count

from .._model.model import Model

VARIABLE = "kafka_exporter_port"


def number_clusters(names: Iterable[str], first: int, taken: Collection[int]) -> dict[str, int]:
    """Give the clusters the free ports from `first` on, in the order of their names."""
    return dict(zip(sorted(names), (port for port in count(first) if port not in taken)))


def keep_ports(model: Model, existing: Mapping[str, int]) -> Model:
    """Return the model with the ports that the numbered clusters have on the monitoring host, unless another service needs one."""
    numbered, host = model.numbered_exporters, model.monitoring[0]
    taken: set[int] = set()
    for service in model.services[host]:
        if service.cluster not in numbered:
            taken.update(service.open_ports)
    ports: dict[str, int] = {}
    for name in numbered:
        if name in existing and existing[name] not in {*taken, *ports.values()}:
            ports[name] = existing[name]
    first = min(model.clusters[name].kafka_exporter_port for name in numbered)
    ports.update(number_clusters(set(numbered) - set(ports), first, {*taken, *ports.values()}))
    clusters = {name: replace(model.clusters[name], kafka_exporter_port=port) for name, port in ports.items()}
    services = [
        replace(service, ports={VARIABLE: ports[service.cluster]}) if service.cluster in ports else service
        for service in model.services[host]
    ]
    return replace(model, clusters={**model.clusters, **clusters}, services={**model.services, host: services})
