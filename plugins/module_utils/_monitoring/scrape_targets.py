# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build Prometheus' scrape targets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypedDict

from .._base.endpoint import Endpoint
from .._model.model import Model
from .._model.service import Service

NODE_EXPORTER, NODE_JOB, CONNECT_JOB = "node_exporter", "node", "kafka_connect"
# The label that sets a target's protocol; Prometheus does not store it.
SCHEME = "__scheme__"


class Target(TypedDict):
    """An entry of a file for Prometheus' file_sd."""

    targets: list[str]
    labels: dict[str, str]


def scrape_targets(model: Model, unchanged: Mapping[str, bool] | None = None) -> dict[str, list[Target]]:
    """Return the targets of each job, in the form of Prometheus' file_sd (`file_sd_config`).

    `unchanged` tells whether node_exporter has TLS on the hosts where it is not yet, or not in this run, as the inventory says.
    """
    jobs: dict[str, list[Target]] = {}
    for host, services in model.services.items():
        for service in filter(lambda candidate: candidate.job, services):
            targets = jobs.setdefault(service.job, [])
            if service.scraped:
                local = bool(service.cluster) and model.lag_exporter_local
                endpoint = Endpoint("127.0.0.1" if local else service.address, next(iter(service.ports.values())))
                labels = {"instance": host, **_labels(model, host, service)}
                scheme = {SCHEME: "https"} if _has_tls(host, service, unchanged or {}) else {}
                targets.append({"targets": [str(endpoint)], "labels": {**labels, **scheme}})
    return jobs


def _has_tls(host: str, service: Service, unchanged: Mapping[str, bool]) -> bool:
    asked = service.component == NODE_EXPORTER and service.installed
    return unchanged.get(host, service.tls) if asked else service.tls


def find_exporters(jobs: Mapping[str, list[Target]]) -> dict[str, str]:
    """Return the URL of each host's node_exporter."""
    return {
        target["labels"]["instance"]: f"{target['labels'].get(SCHEME, 'http')}://{target['targets'][0]}"
        for target in jobs.get(NODE_JOB, [])
    }


def _labels(model: Model, host: str, service: Service) -> dict[str, str]:
    """Return a target's labels besides `instance`, the inventory name, which joins all series of a host."""
    if service.cluster:
        return {"cluster": service.cluster}
    if service.group not in ("kafka", "kafka_external"):
        # On a monitoring host too, because node_exporter serves the metrics of the worker's probe.
        if host in model.workers and service.job in (NODE_JOB, CONNECT_JOB):
            return {"cluster": model.workers[host].cluster, "role": "worker"}
        return {"role": service.group}
    node = model.monitored_nodes[host]
    labels = {"cluster": node.cluster, "role": node.role, "node_id": str(node.node_id)}
    return {**labels, "rack": node.rack} if node.rack else labels
