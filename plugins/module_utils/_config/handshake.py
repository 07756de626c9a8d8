# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether the two ends of a connection agree on a TLS version and a cipher suite."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import product
from typing import NamedTuple

from .._base.secrets import reference_of
from .._model.model import Cluster
from .links import read_links
from .listener import find_setting, read_listeners
from .property_types import base_name, split_list

VERSIONS, SUITES, CONTEXT = KEYS = ("ssl.enabled.protocols", "ssl.cipher.suites", "ssl.protocol")
TLS_12, TLS_13 = "TLSv1.2", "TLSv1.3"
ECDSA, RSA = KEY_TYPES = ("ECDSA", "RSA")

_GCM, _CHACHA = ("AES_128_GCM_SHA256", "AES_256_GCM_SHA384"), "CHACHA20_POLY1305_SHA256"
_CBC = ("AES_128_CBC_SHA", "AES_256_CBC_SHA", "AES_128_CBC_SHA256")


def _name_suites(exchanges: Iterable[str], ciphers: Iterable[str]) -> frozenset[str]:
    return frozenset(f"TLS_{exchange}_WITH_{cipher}" for exchange, cipher in product(exchanges, ciphers))


OF_TLS_13 = frozenset(f"TLS_{cipher}" for cipher in (*_GCM, _CHACHA))
# What Python, Go, librdkafka and Java all offer by default.
OF_TOOLS = OF_TLS_13 | _name_suites(("ECDHE_ECDSA", "ECDHE_RSA"), (*_GCM, _CHACHA))
OF_JAVA = (
    OF_TOOLS
    | _name_suites(("ECDHE_ECDSA", "ECDHE_RSA", "ECDH_ECDSA", "ECDH_RSA"), (*_GCM, *_CBC, "AES_256_CBC_SHA384"))
    | _name_suites(("DHE_RSA", "DHE_DSS", "RSA"), (*_GCM, *_CBC, "AES_256_CBC_SHA256"))
    | {f"TLS_DHE_RSA_WITH_{_CHACHA}", "TLS_EMPTY_RENEGOTIATION_INFO_SCSV"}
)


class End(NamedTuple):
    """One end of the connections to a listener. Each of its suites belongs to a TLS version that it has enabled."""

    listener: str
    is_client: bool
    suites: frozenset[str]


def select_limits(properties: Mapping[str, str]) -> dict[str, str]:
    """Return the properties that limit the TLS versions and the cipher suites."""
    return {key: value for key, value in properties.items() if key.endswith(KEYS) and base_name(key) in KEYS}


def read_suites(properties: Mapping[str, str], listener: str, is_client: bool = False) -> frozenset[str]:
    """Return the suites that a node can use on a listener. The listener's prefix also applies to the connections that the node opens."""
    versions, listed, context = (_read_list(properties, key, listener) for key in KEYS)
    suites = frozenset(listed) or OF_JAVA
    # ssl.protocol only selects Java's defaults for clients. An empty list stands for those defaults.
    has_defaults = not listed or find_setting(properties, VERSIONS, listener) == ""
    if (versions and TLS_13 not in versions) or (is_client and context == [TLS_12] and has_defaults):
        suites -= OF_TLS_13
    return suites & OF_TLS_13 if versions and TLS_12 not in versions else suites


def _read_list(properties: Mapping[str, str], key: str, listener: str) -> list[str]:
    """Return nothing for a value that is in a vault or with a config provider, because it is unknown here."""
    text = find_setting(properties, key, listener) or ""
    return [] if reference_of(text) or "${" in text else split_list(text)


def list_ends(properties: Mapping[str, str], is_broker: bool) -> Iterator[End]:
    """Yield a node's listeners with TLS, and its links with TLS to other nodes."""
    for listener in read_listeners(properties):
        if listener.has_tls:
            yield End(listener.name.upper(), False, read_suites(properties, listener.name))
    for link in read_links(properties, is_broker).values():
        if link.has_tls:
            yield End(link.listener, True, read_suites(properties, link.listener, is_client=True))


def list_key_types(cluster: Cluster) -> tuple[str, ...]:
    """Return the key types that the suites must fit. A supplied certificate may have another type after each renewal.

    A found cluster runs with keys that are unknown here, so no type is demanded.
    """
    if cluster.is_found:
        return ()
    return KEY_TYPES if cluster.tls_mode == "files" else (ECDSA,)


def can_agree(first: frozenset[str], second: frozenset[str], key_types: Iterable[str]) -> bool:
    """Return whether a handshake succeeds. The version is chosen first, so two ends that have TLS 1.3 never fall back to 1.2."""
    common = first & second
    if first & OF_TLS_13 and second & OF_TLS_13:
        return bool(common & OF_TLS_13)
    return bool(common) and all(any(f"DHE_{key_type}_" in suite for suite in common) for key_type in key_types)


def is_mismatch(first: End, second: End, key_types: Iterable[str]) -> bool:
    """Return whether one end connects to the other, and fails."""
    do_meet = first.listener == second.listener and first.is_client != second.is_client
    return do_meet and not can_agree(first.suites, second.suites, key_types)
