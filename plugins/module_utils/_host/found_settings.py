# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The listeners and security settings of a node with their real values, and the form in which they may leave the host."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Optional

from .._base.identity import FOUND_FOLDER, TOOLS_FOLDER
from .._config import jaas
from .._config.found import (
    JAAS_FILE,
    OF_METADATA_CLIENT,
    PROVIDERS,
    SECRETS_FILE,
    is_kept,
    is_password,
    is_store,
    refer_to_secret,
)
from .._config.links import Link, read_links
from .._config.listener import find_setting, format_prefix, read_listeners
from .._config.property_types import base_name, split_list
from .._files.java_properties import parse_properties
from .._results.host_report import KeptFiles
from .._results.installations import LoginEntry, PublicSettings, StoreReport
from .info import read_text
from .key_stores import Store, describe_leaf, read_chain, read_trusted

KEYS, TRUST = "keystore", "truststore"
# The properties that have a store's content in place of its file.
INLINE = {KEYS: ("ssl.keystore.key", "ssl.keystore.certificate.chain"), TRUST: ("ssl.truststore.certificates",)}
# ConfigTransformer: ${provider:[path:]key}.
_REFERENCE = re.compile(r"\$\{([^}]*?):(?:([^}]*?):)?([^}]*?)\}")
# The options of a login module that are not secret.
_SHOWN = ("username", "tokenauth")


@dataclass(frozen=True)
class Settings:
    """What a node is started with. The values of `properties` are resolved, and its paths are absolute."""

    properties: Mapping[str, str] = field(repr=False)
    is_broker: bool
    jaas_file: str
    java_home: str
    default_trust: Store
    """What Java trusts if Kafka has no trust store."""
    provider_files: tuple[str, ...] = ()
    unresolved: tuple[str, ...] = ()
    """The properties whose provider does not have the value."""

    @property
    def links(self) -> dict[str, Link]:
        """How the node connects to the others."""
        return read_links(self.properties, self.is_broker)

    def read_jaas(self) -> dict[str, list[jaas.Entry]]:
        """Return the JAAS entries of the properties and of the file."""
        own = {key: value for key, value in self.properties.items() if base_name(key) == jaas.PROPERTY}
        sections = jaas.parse_sections(read_text(self.jaas_file)) if self.jaas_file else {}
        return {
            **{name: entries for name, entries in sections.items() if name.endswith(jaas.SECTION)},
            **{key: jaas.parse_entries(value) for key, value in own.items()},
        }

    def find_store(self, listener: str, kind: str) -> Optional[Store]:
        """Return the key store or the trust store of a listener, or None if it has none."""

        def find(key: str) -> str:
            return find_setting(self.properties, key, listener) or ""

        text, path = "\n".join(map(find, INLINE[kind])).strip(), find(f"ssl.{kind}.location")
        secrets = find(f"ssl.{kind}.password"), find("ssl.key.password") if kind == KEYS else ""
        is_pem = find(f"ssl.{kind}.type").upper() == "PEM"
        return Store(path, is_pem, text, *secrets) if path or text else None

    def list_stores(self) -> dict[tuple[str, Store], str]:
        """Return the kind and the content of each store in use, with the name of its property."""
        secured = [item.name for item in read_listeners(self.properties) if item.has_tls]
        found: dict[tuple[str, Store], str] = {}
        for listener in (*secured, *(link.listener for link in self.links.values() if link.has_tls)):
            for kind in (KEYS, TRUST):
                if store := self.find_store(listener, kind):
                    key = f"ssl.{kind}.location" if store.path else INLINE[kind][0]
                    own = format_prefix(listener) + key
                    found.setdefault((kind, store), own if own in self.properties else key)
        return {**self._list_client_stores(), **found}

    def _list_client_stores(self) -> dict[tuple[str, Store], str]:
        """Return the stores of the clients for the metadata of tiered storage. Each client inherits the common settings."""
        matches = [match for match in map(OF_METADATA_CLIENT.fullmatch, self.properties) if match]
        if not self.is_broker or any(match.group() in self.unresolved for match in matches):
            return {}
        clients: dict[str, dict[str, str]] = {"common.client": {}}
        for match in matches:
            clients.setdefault(match["client"], {})[match["name"]] = self.properties[match.group()]
        found = {}
        for match in (match for match in matches if is_store(match.group())):
            kind = KEYS if KEYS in match["name"] else TRUST
            of_client = replace(self, properties={**clients["common.client"], **clients[match["client"]]})
            if store := of_client.find_store("", kind):
                found[kind, store] = match.group()
        return found

    def name_copies(self) -> dict[str, str]:
        """Return the path of the copy of each file by its present path."""
        named = {value for key, value in self.properties.items() if is_store(key) and os.path.isfile(value)}
        copies = {path: path for path in named if os.path.dirname(path) == FOUND_FOLDER}
        for path in sorted(named - copies.keys()):
            name = re.sub(r"[^A-Za-z0-9._-]", "_", os.path.basename(path))
            candidates = (f"{FOUND_FOLDER}/{f'{number}-' * (number > 1)}{name}" for number in range(1, len(named) + 5))
            taken = {*copies.values(), SECRETS_FILE, JAAS_FILE, TOOLS_FOLDER}
            copies[path] = next(candidate for candidate in candidates if candidate not in taken)
        return {**copies, **({self.jaas_file: JAAS_FILE} if self.jaas_file else {})}

    def list_secrets(self) -> dict[str, str]:
        """Return the content of SECRETS_FILE."""
        return {key: value for key, value in self.properties.items() if value and is_password(key)}

    def list_public(self) -> dict[str, str]:
        """Return the properties as the inventory has them."""
        copies, secrets = self.name_copies(), self.list_secrets()
        stores = {key: copies.get(value, value) for key, value in self.properties.items() if is_store(key)}
        return {**self.properties, **stores, **{key: refer_to_secret(key) for key in secrets}}


def read_settings(
    properties: Mapping[str, str], options: Iterable[str], java_home: str, environment: Mapping[str, str], folder: str
) -> Settings:
    """Return the settings of a node; `folder` is the working directory of its process."""
    files: list[str] = []
    unresolved, resolved = [], {}
    for key, text in ((key, text.strip()) for key, text in properties.items() if is_kept(key)):
        found = {match.group(): _resolve(match, properties, environment, folder) for match in _REFERENCE.finditer(text)}
        files += [path for _value, path in found.values() if path]
        unresolved += [key] * any(value is None for value, _path in found.values())
        value = _REFERENCE.sub(lambda match: found[match.group()][0] or "", text).strip()  # noqa: B023 (called at once)
        resolved[key] = os.path.normpath(os.path.join(folder, value)) if value and is_store(key) else value
    system = dict(option[2:].partition("=")[::2] for option in options if option.startswith("-D"))
    login_file = jaas.find_file(f"-D{name}={value}" for name, value in system.items())
    trust = system.get("javax.net.ssl.trustStore") or os.path.join(java_home, "lib", "security", "cacerts")
    return Settings(
        resolved,
        "broker" in properties.get("process.roles", ""),
        os.path.normpath(os.path.join(folder, login_file)) if login_file else "",
        java_home,
        Store(os.path.join(folder, trust), password=system.get("javax.net.ssl.trustStorePassword", "")),
        tuple(dict.fromkeys(files)),
        tuple(unresolved),
    )


def _resolve(
    match: re.Match[str], properties: Mapping[str, str], environment: Mapping[str, str], folder: str
) -> tuple[Optional[str], str]:
    """Return the value of a reference, or None if its provider lacks it; and the file that it comes from, if any."""
    name, place, key = match.groups()
    if name not in split_list(properties.get("config.providers", "")):
        return match.group(), ""
    kind = properties.get(f"config.providers.{name}.class", "").strip().removeprefix(f"{PROVIDERS}.")
    path = os.path.join(folder, place or "")
    if kind == "FileConfigProvider":
        return parse_properties(read_text(path)).get(key), path
    if kind == "DirectoryConfigProvider":
        path = os.path.join(path, key)
        return read_text(path) if os.path.isfile(path) else None, path
    return environment.get(key) if kind == "EnvVarConfigProvider" else None, ""


def describe_settings(settings: Settings) -> PublicSettings:
    """Return what the checks on the control node need, without any secret."""
    entries: dict[str, list[LoginEntry]] = {
        place: [{"module": entry["module"], "options": _hide_options(entry["options"])} for entry in listed]
        for place, listed in settings.read_jaas().items()
    }
    return {
        "properties": settings.list_public(),
        "jaas": entries,
        "jaas_file": settings.jaas_file,
        "stores": list(_describe_stores(settings)),
        "unresolved": list(settings.unresolved),
    }


def _hide_options(options: Mapping[str, str]) -> dict[str, str]:
    return {name: options[name] if name in _SHOWN else "" for name in (*_SHOWN, "password") if name in options}


def _describe_stores(settings: Settings) -> Iterator[StoreReport]:
    """Yield each store in use with the `error` of reading it; a key store also has the `subject` and the end of its certificate."""
    of_brokers = settings.links.get("broker")
    own = settings.find_store(of_brokers.listener, KEYS) if of_brokers else None
    for (kind, store), key in settings.list_stores().items():
        error, subject, ends = "", "", 0.0
        try:
            if kind == KEYS:
                subject, ends = describe_leaf(read_chain(store, settings.java_home)[0])
            else:
                read_trusted(store, settings.java_home)
        except (OSError, ValueError) as problem:
            error = str(problem)
        yield {
            "key": key,
            "path": store.path,
            "error": error,
            "subject": subject,
            "ends": ends,
            "between_brokers": kind == KEYS and store == own,
        }


def list_kept_files() -> KeptFiles:
    """Return the `files` in FOUND_FOLDER, and the names of the `secrets` that are stored there; nothing without that folder."""
    if not os.path.isdir(FOUND_FOLDER):
        return {}
    files = [os.path.join(FOUND_FOLDER, name) for name in sorted(os.listdir(FOUND_FOLDER))]
    return {"files": files, "secrets": sorted(parse_properties(read_text(SECRETS_FILE)))}
