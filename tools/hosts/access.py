"""How programs on this machine reach the nodes of a cluster of containers, as the collection's modules do on the hosts."""

from __future__ import annotations

import functools
import ssl
import tempfile
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import node
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import ADMIN_FILE, TRUST_FILE
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.cluster_topology import build_model
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model

ROOT = Path(__file__).resolve().parents[2]
GROUPS = ("kafka_controllers", "kafka_brokers", "monitoring")


def read_defaults() -> dict[str, Any]:
    """Return the defaults of all roles."""
    files = sorted(ROOT.glob("roles/*/defaults/main.yml"))
    return {key: value for file in files for key, value in (yaml.safe_load(file.read_text("utf-8")) or {}).items()}


def read_model(listing: Mapping[str, Any]) -> Model:
    """Return the collection's own model of what `ansible-inventory --list` prints."""
    groups = {name: listing.get(name, {}).get("hosts", []) for name in GROUPS}
    kafka = list(dict.fromkeys([*groups["kafka_controllers"], *groups["kafka_brokers"]]))
    model, _findings, _readers = build_model({**groups, "kafka": kafka}, listing["_meta"]["hostvars"], read_defaults())
    return model


def find_endpoint(url: str, ip: str) -> Endpoint:
    """Return where this machine reaches a listener of a model's node."""
    return replace(Endpoint.parse(url), host=ip)


def borrow_certificate(read_file: Callable[[str], str]) -> None:
    """Let each AdminNode of this process connect with the administrator's certificate of a host, read when it is needed first."""
    make_context = functools.cache(lambda: _make_context(read_file(TRUST_FILE), read_file(ADMIN_FILE)))
    mock.patch.object(node, "make_context", make_context).start()


def _make_context(authority: str, identity: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cadata=authority)
    # Certificates have the names of the hosts, and this machine knows their addresses only.
    context.check_hostname = False
    with tempfile.NamedTemporaryFile("w") as file:  # only its owner can read it
        file.write(identity)
        file.flush()
        context.load_cert_chain(file.name)
    return context
