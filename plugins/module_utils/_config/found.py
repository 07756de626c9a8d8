# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Clusters with `kafka_security: found`, which keep the listeners and the security settings of another installation.

The inventory has these properties verbatim, with two exceptions. Stores are named by their copies in FOUND_FOLDER, and each secret is a
reference that Kafka's FileConfigProvider resolves on the host.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Optional

from .._base.identity import FOUND_FOLDER
from .._base.secrets import SECRET_NAME
from .listener import ADVERTISED, BETWEEN_BROKERS, BOUND, OF_CONTROLLERS, PROTOCOL_MAP
from .property_types import PASSWORD, base_name, newest_definition, split_list

SECRETS_FILE, JAAS_FILE = f"{FOUND_FOLDER}/secrets.properties", f"{FOUND_FOLDER}/jaas.conf"
PROVIDER = "found"
# Every node of such a cluster has this property, so it also tells what kind of cluster a node belongs to.
MARK = f"config.providers.{PROVIDER}.class"
PROVIDERS = "org.apache.kafka.common.config.provider"

AUTHORIZER, SUPER_USERS, IS_OPEN = "authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found"
SECURITY_KEYS = re.compile(
    r"(sasl|ssl|security|delegation\.token)\..+|authorizer\.class\.name|super\.users|allow\.everyone\.if\.no\.acl\.found"
    r"|connections\.max\.reauth\.ms"
)
STORES = ("ssl.keystore.location", "ssl.truststore.location")
_OTHER_KEYS = (
    BOUND,
    ADVERTISED,
    PROTOCOL_MAP,
    OF_CONTROLLERS,
    BETWEEN_BROKERS,
    "early.start.listeners",
    "principal.builder.class",
)
_REFERENCE = re.compile(rf"\$\{{{PROVIDER}:{re.escape(SECRETS_FILE)}:([^}}]+)\}}")
# A security setting of the clients with which a broker reads and writes the metadata of tiered storage.
OF_METADATA_CLIENT = re.compile(
    r".*remote\.log\.metadata\.(?P<client>common\.client|producer|consumer|admin)\.(?P<name>(ssl|sasl|security)\..+)"
)


def _name_setting(key: str) -> str:
    """Return a property's name without its listener or client."""
    match = OF_METADATA_CLIENT.fullmatch(key)
    return match["name"] if match else base_name(key)


def is_store(key: str) -> bool:
    """Return whether a property names the file of a key store or a trust store."""
    return _name_setting(key) in STORES


def is_kept(key: str) -> bool:
    """Return whether a property belongs to the listeners or the security of a node."""
    name = _name_setting(key)
    return name in _OTHER_KEYS or bool(SECURITY_KEYS.fullmatch(name))


def is_password(key: str) -> bool:
    """Return whether the value of such a property must stay on its host."""
    name = _name_setting(key)
    known = newest_definition(name)
    return known.kind == PASSWORD if known else bool(SECRET_NAME.search(name))


def refer_to_secret(key: str) -> str:
    """Return the text that stands for the secret of a property."""
    return f"${{{PROVIDER}:{SECRETS_FILE}:{key}}}"


def name_secret(value: str) -> Optional[str]:
    """Return the key in SECRETS_FILE that a value refers to, or None for any other value."""
    match = _REFERENCE.fullmatch(value)
    return match.group(1) if match else None


def select_kept(properties: Mapping[str, str]) -> dict[str, str]:
    """Return the properties of listeners and security. A secret that the inventory itself supplies is left empty."""
    kept = {key: value for key, value in properties.items() if is_kept(key)}
    return {key: "" if is_password(key) and not name_secret(value) else value for key, value in kept.items()}


def add_provider(properties: Mapping[str, str]) -> dict[str, str]:
    """Return the properties with which Kafka resolves the references, in addition to the node's own providers."""
    return {
        "config.providers": ",".join(dict.fromkeys([*split_list(properties.get("config.providers", "")), PROVIDER])),
        MARK: f"{PROVIDERS}.FileConfigProvider",
        f"config.providers.{PROVIDER}.param.allowed.paths": SECRETS_FILE,
    }


def is_open(properties: Mapping[str, str]) -> bool:
    """Return whether a node has an authorizer that lets everyone use a resource without ACLs."""
    return bool(properties.get(AUTHORIZER)) and properties.get(IS_OPEN, "").strip().lower() == "true"


def split_super_users(properties: Mapping[str, str]) -> list[str]:
    """Return the names of the super users, without `User:`."""
    names = (name.strip() for name in properties.get(SUPER_USERS, "").split(";"))
    return [name.removeprefix("User:") for name in names if name.startswith("User:")]
