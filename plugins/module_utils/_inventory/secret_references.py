# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Secret properties of the model: the model is a fact on every host, so it holds references, which each host's task resolves."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from .._access.declared import list_passwords
from .._base.secrets import Reference, digest_secret, reference_of
from .._base.untag import refers_to_secret, untag_value
from .._base.values import BadValueError, property_value
from .._config.secret_values import is_secret
from .._config.security import format_plain_logins
from .._model.model import Model

# Values that are never secret, even from a vault: a vault may hold all variables of a host.
_NO_SECRET = re.compile(r"[+-]?[0-9]+(\.[0-9]+)?|true|false", re.IGNORECASE)
# Variables that may hold a node's property, the most specific first.
VARIABLES = ("kafka_host_properties", "kafka_controller_properties", "kafka_broker_properties", "kafka_properties")


class SecretError(Exception):
    """A reference no longer leads to a secret; the text names it, never its value."""


def with_references(model: Model, hostvars: Mapping[str, Any]) -> Model:
    """Return a model with references in place of all secret properties."""
    nodes = {
        host: replace(node, properties=refer_to_secrets(host, node.properties, _untemplated(hostvars, host)))
        for host, node in model.nodes.items()
    }
    return replace(model, nodes=nodes)


def refer_to_secrets(host: str, properties: Mapping[str, str], variables: Mapping[str, Any]) -> dict[str, str]:
    """Return the properties of a host, with references to its untemplated variables in place of secrets."""
    return {
        key: Reference(_variable_of(key, variables), key, host, digest_secret(key, value)).as_text()
        if value
        and (is_secret(key, (value,), None) or (not _NO_SECRET.fullmatch(value) and _is_vaulted(key, variables)))
        else value
        for key, value in properties.items()
    }


def _untemplated(hostvars: Mapping[str, Any], host: str) -> Mapping[str, Any]:
    """Return a host's variables verbatim, without templating them all again."""
    own = hostvars[host]
    raw: Mapping[str, Any] = getattr(own, "_vars", own)
    return raw


def _entries(key: str, variables: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the variables that hold a property, the most specific first, each with its value."""
    for name in VARIABLES:
        given = variables.get(name)
        if isinstance(given, Mapping):
            yield from ((name, value) for written, value in given.items() if str(written).strip() == key)


def _variable_of(key: str, variables: Mapping[str, Any]) -> str:
    """Return the variable that holds a property; one that is a single template may hold any."""
    templates = [name for name in VARIABLES if isinstance(variables.get(name), str)]
    return next((name for name, _value in _entries(key, variables)), next(iter(templates), VARIABLES[-1]))


def _is_vaulted(key: str, variables: Mapping[str, Any]) -> bool:
    """Return whether a property comes from a vault, directly or through a variable in its template."""
    nearest = next(_entries(key, variables), None)
    return nearest is not None and refers_to_secret("", {**variables, "": nearest[1]})


def with_secrets(properties: Mapping[str, str], host: str, variables: Mapping[str, Any]) -> dict[str, str]:
    """Return properties with the secrets in place of their references; `variables` are the host's.

    Raise SecretError if a variable has changed since the inventory was checked.
    """
    return {key: _secret(key, value, host, variables) for key, value in properties.items()}


def _secret(key: str, value: str, host: str, variables: Mapping[str, Any]) -> str:
    reference = reference_of(value)
    if reference is None:
        return value
    candidates = [given for _name, given in _entries(key, variables)]
    if reference.variable == "kafka_users":
        candidates = [format_plain_logins(list_passwords(untag_value(variables.get("kafka_users"))))]
    for given in candidates:
        try:
            secret = property_value(untag_value(given))
        except BadValueError:
            continue
        if digest_secret(key, secret) == reference.digest:
            return secret
    raise SecretError(
        f"{host}: {reference.variable}[{reference.key}] has changed since the inventory was checked, "
        "so the value to write is unknown. Use a value that does not change during a run, and run again."
    )
