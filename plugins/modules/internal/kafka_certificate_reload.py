#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Make the listeners of a running node serve the certificate in its file."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_certificate_reload
short_description: Make the listeners of a running node serve the certificate in its file
version_added: 0.1.0
description:
  - Runs on the host of the node. Compares the certificate that each listener serves with the file, and reloads those that differ
    (KIP-226). Open connections stay open.
  - Kafka reports success even if it keeps the previous certificate, so the module reads the serial number back from each listener.
  - A dedicated controller can reload from Kafka 4.3 on. No node can reload a certificate with another subject or authority, or with fewer
    names. The module reports these cases and changes nothing.
  - A node fetches the metadata log with the certificate that it was started with (KAFKA-20025), so it must restart before that expires.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff, kraftops.kafka.connection.nodes]
options:
  node_id:
    description: The id of this host's node, one of O(nodes).
    type: int
    required: true
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Reload | Serve the new certificate
  kraftops.kafka.kafka_certificate_reload:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: 11
"""

RETURN = r"""
served:
  description: The serial number that each listener serves at the end, by its name; without listeners that do not answer.
  returned: success
  type: dict
lines:
  description: The same for people, and whether the node needs a restart.
  returned: success
  type: list
  elements: str
"""

import os
import time
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._admin.configs import ConfigsNode, RefusedError
from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import POLL_SECONDS
from ...module_utils._admin.voters import find_active
from ...module_utils._base.endpoint import Endpoint
from ...module_utils._base.errors import InputError
from ...module_utils._base.identity import NODE_FILE, TRUST_FILE
from ...module_utils._base.units import format_duration
from ...module_utils._base.waiting import Wait
from ...module_utils._config.listener import Listener
from ...module_utils._config.synonyms import FROM_NODE
from ...module_utils._config.update_mode import node_scope_works
from ...module_utils._host.certificate import (
    Certificate,
    find_reload_obstacle,
    read_certificate,
    read_listener_certificate,
)
from ...module_utils._host.process_state import find_changed, kafka_version, read_network
from ...module_utils._host.served import list_secured, read_loaded_expiry, read_served

# For each answer, and for each change to apply. A broker tests a key store with a handshake for each of its threads.
TIMEOUT_MS = 60_000


class Listeners:
    """The listeners of this host's node that serve the certificate in one file."""

    def __init__(self, module: KafkaModule, path: str, listeners: list[Listener]) -> None:
        """Find the node; raise InputError if the node is not among `nodes`."""
        self.module, self.node_id = module, module.params["node_id"]
        node = next((node for node in module.params["nodes"] if node["node_id"] == self.node_id), None)
        if node is None:
            raise InputError(f"node_id = {self.node_id}: no such node in nodes")
        self.name, self.role = node["name"], "broker" if node["broker"] else "controller"
        self.endpoint = module.read_listeners(self.role)[self.node_id]
        self.path, self.listeners = path, listeners

    def read_file(self) -> Certificate:
        """Return the certificate in the file; raise OSError if it is not valid."""
        if self.path != NODE_FILE:
            return read_listener_certificate(self.path)
        return read_certificate(NODE_FILE, TRUST_FILE, self.endpoint.host)

    def read(self) -> dict[str, Certificate]:
        """Return the certificate that each listener serves."""
        return read_served(self.endpoint.host, self.listeners)

    def find_obstacle(self, served: Collection[Certificate], new: Certificate) -> str:
        """Return why the listeners cannot change to the new certificate without a restart, or an empty string."""
        if not node_scope_works(self.role, kafka_version(running=True)):
            return "controllers can reload certificates only in Kafka 4.3 and later"
        if find_changed([TRUST_FILE]):
            return "the trusted authorities have changed too"
        # Clients decide which CA they trust, and a public one changes its intermediate certificates at any time.
        compared = (old if self.path == NODE_FILE else replace(old, issuer=new.issuer) for old in served)
        return next(filter(None, (find_reload_obstacle(old, new) for old in compared)), "")

    def reload(self, names: Collection[str]) -> str:
        """Reload the named listeners; return why Kafka rejects the certificate, or an empty string. In check mode, only ask."""
        keys, resource = [f"listener.name.{name.lower()}.ssl.keystore.location" for name in names], str(self.node_id)
        # A broker tests a key store only if the path differs from the present one, so this is another spelling of it.
        candidate = os.path.join(os.path.dirname(self.path), ".", os.path.basename(self.path))
        with ConfigsNode(self._find_receiver(), timeout_ms=TIMEOUT_MS) as node:
            try:
                node.alter(resource, [(key, candidate) for key in keys], validate_only=True)
            except RefusedError as refusal:
                return f"Kafka rejects it: {refusal.said}"
            if not self.module.check_mode:
                node.alter(resource, [(key, self.path) for key in keys], validate_only=False)
                self._wait_for(keys, dynamic=True)
                # The dynamic value was only the trigger; it would hide the one in server.properties.
                node.alter(resource, [(key, None) for key in keys], validate_only=False)
                self._wait_for(keys, dynamic=False)
        return ""

    def _find_receiver(self) -> Endpoint:
        """Return who accepts the node's own configs: a broker itself, or the active controller."""
        if self.role == "broker":
            return self.endpoint
        with find_active(self.module.read_listeners("controller").values()) as active:
            return active.endpoint

    def _wait_for(self, keys: Collection[str], dynamic: bool) -> None:
        """Wait until the node has these dynamic values, or no longer has them.

        Each network thread reloads by itself, so one handshake says nothing about the others. But a node applies changes in order: once
        the values are gone again, all threads are done.
        """
        for _attempt in Wait(TIMEOUT_MS / 1000, pause=POLL_SECONDS):
            with ConfigsNode(self.endpoint, timeout_ms=TIMEOUT_MS) as node:
                entries = node.configs(str(self.node_id), keys).values()
            if any(entry["source"] == FROM_NODE for entry in entries) == dynamic:
                return


def find_behind(names: Collection[str], served: Mapping[str, Certificate], new: Certificate) -> list[str]:
    """Return which of these listeners do not serve a certificate."""
    return [name for name in names if served.get(name) != new]


def describe_served(names: Collection[str], served: Mapping[str, Certificate], new: Certificate) -> list[str]:
    """Return what the listeners serve; those with the same certificate share a line."""
    groups: dict[str, list[str]] = {}
    for name in names:
        text = "no answer, or a certificate that is not valid"
        if name in served:
            which = "as in the file" if served[name] == new else "not the one in the file"
            left = format_duration(served[name].ends - time.time())
            text = f"serial {served[name].serial}, {which}, expires in {left}"
        groups.setdefault(text, []).append(name)
    return [f"{', '.join(group)}: {text}" for text, group in groups.items()]


def describe_restart() -> list[str]:
    """Return a line if the node was started with other files."""
    if not find_changed([NODE_FILE, TRUST_FILE]):
        return []
    left = (read_loaded_expiry(NODE_FILE) or 0) - time.time()
    when = f"within {format_duration(left)}" if left > 0 else "now"
    return [
        "restart pending (certificate): the node still connects to the controllers with the previous certificate. "
        f"Run kraftops.kafka.site {when}"
    ]


def serve_certificate(listeners: Listeners) -> dict[str, Any]:
    """Reload the listeners whose certificate differs from the one in their file."""
    module = listeners.module
    try:
        new, before = listeners.read_file(), listeners.read()
    except OSError as problem:
        if not module.check_mode:
            raise InputError(f"{listeners.path} is not valid: {problem}. Run kraftops.kafka.site") from problem
        return {"served": {}, "before": {}, "after": {}, "lines": [f"{listeners.path} is not valid: {problem}"]}
    behind = find_behind(before, before, new)
    obstacle = (listeners.find_obstacle(before.values(), new) or listeners.reload(behind)) if behind else ""
    reloaded = [] if obstacle else behind
    served = listeners.read() if reloaded else before
    if not module.check_mode and (kept := find_behind(reloaded, served, new)):
        module.fail_json(
            msg=f"{listeners.name}: Kafka accepted the new certificate, but does not serve it on {', '.join(kept)}. "
            "server.log has the reason. Run kraftops.kafka.site, which restarts the node."
        )
    lines = describe_served([listener.name for listener in listeners.listeners], served, new)
    return {
        "served": {name: certificate.serial for name, certificate in served.items()},
        "before": {name: before[name].serial for name in reloaded},
        "after": dict.fromkeys(reloaded, new.serial),
        "lines": lines + ([f"cannot reload the new certificate: {obstacle}"] if obstacle else []),
    }


def serve_certificates(module: KafkaModule) -> dict[str, Any]:
    """Reload the node's own certificate, and those of single listeners."""
    files: dict[str, list[Listener]] = {NODE_FILE: []}
    for listener in list_secured(read_network(running=True)):
        files.setdefault(listener.certificate, []).append(listener)
    groups = [Listeners(module, path, listeners) for path, listeners in files.items()]
    served, before, after, lines = {}, {}, {}, []
    for group in groups:
        result = serve_certificate(group)
        served.update(result["served"])
        before.update(result["before"])
        after.update(result["after"])
        lines += result["lines"]
    lines += describe_restart()
    return {
        "changed": bool(after),
        "served": served,
        "lines": [f"{groups[0].name}: {line}." for line in lines],
        "diff": {"before": before, "after": after},
    }


def main() -> None:
    """Run the module."""
    KafkaModule({**NODES, "node_id": {"type": "int", "required": True}}).run_action(serve_certificates)


if __name__ == "__main__":
    main()
