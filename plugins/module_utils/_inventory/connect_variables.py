# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the entries of Connect's variables. Any of their values may be a secret, so no message shows one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from .._access.declared import MAKE_ONE, MAKE_OR_KEEP, find_problems
from .._base import values
from .._base.endpoint import Endpoint
from .._model.connect import ABSENT, RUNNING, STATES, Connection
from .cluster_external import CONNECTION as LOGIN_KEYS
from .components import CONNECT_ENTRIES
from .variable_parsers import Parse, text_matching
from .variable_reader import HostReader
from .variable_table import PARSERS

PASSWORD, CONNECTION = "kafka_connect_password", "kafka_connect_connection"
CONNECTORS, MIRRORS = CONNECT_ENTRIES


class Entry:
    """A mapping inside a variable, which reports its problems under its own place, such as kafka_mirrors[old][from]."""

    def __init__(self, reader: HostReader, place: str, value: object) -> None:
        """Report a value that is not a mapping."""
        self._reader, self._place = reader, place
        self.given: dict[str, Any] = {}
        try:
            self.given = values.parse_mapping(value)
        except values.BadValueError as bad:
            self.refuse("", bad.why, bad.fix)

    def refuse(self, key: str, why: str, fix: str) -> None:
        """Report a problem with a key, or with the whole entry if the key is empty."""
        self._reader.report(f"{self._place}[{key}]" if key else self._place, None, values.BadValueError(why, fix))

    def open(self, key: str) -> Entry:
        """Return the mapping under a key."""
        return Entry(self._reader, f"{self._place}[{key}]", self.given.get(key))

    def read(self, key: str, parse: Parse, default: Any = "") -> Any:
        """Return the value of a key, or the default if it is missing or invalid."""
        try:
            return default if self.given.get(key) is None else parse(self.given[key])
        except values.BadValueError as bad:
            self.refuse(key, bad.why, bad.fix)
            return default

    def read_all(self, parse: Parse) -> dict[str, str]:
        """Return all valid values. A key without a value is not named, because it may be the end of a secret with a comma."""
        if None in self.given.values():
            self.refuse("", "has a key without a value", "Set a value, and quote values that contain a comma")
        return {key: value for key in self.given if (value := self.read(key, parse, None)) is not None}

    def require(self, key: str, fix: str) -> None:
        """Report a key that is missing or empty."""
        if self.given.get(key) in (None, "", [], {}):
            self.refuse(key, "missing", fix)

    def allow(self, *keys: str) -> None:
        """Report all other keys."""
        for key, value in self.given.items():
            if key not in keys:
                self.refuse("" if value is None else key, "unknown key", f"Valid keys are {', '.join(keys)}")

    def drop(self, config: Mapping[str, str], problems: Iterable[tuple[str, str, str]]) -> dict[str, str]:
        """Report the problems of a config, and return it without their keys: a literal password must not reach the model."""
        kept = dict(config)
        for key, why, fix in problems:
            self.refuse(key, why, fix)
            kept.pop(key, None)
        return kept


def read_state(entry: Entry, name: str) -> str:
    """Return the state of a connector or mirror, and check its name. What is to be deleted may have been named elsewhere."""
    state: str = entry.read("state", values.one_of(*STATES), RUNNING)
    if not name or (state != ABSENT and not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,199}", name)):
        entry.refuse("", "not a valid name", "Use letters, digits and . _ -, starting with a letter or digit")
    return state


def parse_secret(value: object) -> str:
    """Return a secret verbatim."""
    if not isinstance(value, str):
        raise values.BadValueError("not text, and YAML may have changed it", "Quote it")
    return value


def parse_new_password(value: object) -> str:
    """Return a password that the collection sets, which must be as good as those in kafka_users."""
    for problem in find_problems({"user": {"password": value}}, []):
        text = problem.partition("user: ")[2].removeprefix("its password ").replace(MAKE_OR_KEEP, MAKE_ONE)
        raise values.BadValueError(*text.partition(". ")[::2])
    return str(value)


def parse_topics(value: object) -> list[str]:
    """Return names and prefixes of topics."""
    return _parse_patterns(value, "[A-Za-z0-9._-]{0,249}")


def parse_groups(value: object) -> list[str]:
    """Return names and prefixes of consumer groups. Kafka would split a name at a comma."""
    return _parse_patterns(value, "[^*,]*")


def _parse_patterns(value: object, name: str) -> list[str]:
    example = '[orders, shop-*], and no regular expression: write "*" for .*, shop-* for shop-.+, and [a, b] for a|b'
    parse = text_matching(re.compile(rf"(?!\.\*){name}\*?"), "list of names or prefixes", example)
    return list(dict.fromkeys(values.parse_elements(value, parse, "names", '["orders", "shop-*"]')))


def _parse_servers(value: object) -> list[str]:
    servers = []
    for text in values.parse_elements(value, values.parse_text, "servers", '["kafka-1:9092"]'):
        try:
            endpoint = Endpoint.parse(text)
            values.parse_address(endpoint.host)
        except ValueError as error:
            raise values.BadValueError("not host:port", "Use kafka-1:9092, or [fd00::1]:9092 for IPv6") from error
        if "://" in text:
            raise values.BadValueError("has a protocol before the host", "Remove it, and set the key protocol")
        servers.append(str(endpoint))
    return servers


def read_connection(entry: Entry) -> Connection:
    """Return a connection that the inventory spells out, with the login keys of kafka_external_*."""
    entry.allow("bootstrap", *LOGIN_KEYS, "password")
    entry.require("bootstrap", "List some brokers, as in [kafka-1:9092]")
    entry.read("password", parse_secret)
    login = {key: entry.read(key, PARSERS[f"kafka_external_{key}"]) for key in LOGIN_KEYS}
    protocol = login["protocol"] = login["protocol"] or "PLAINTEXT"
    unused = [] if protocol.endswith("SSL") else ["ca_file", "certificate_file"]
    if protocol.startswith("SASL"):
        login["mechanism"] = login["mechanism"] or "SCRAM-SHA-512"
        for key in ("user", "password"):
            entry.require(key, f"Set it, because {protocol} needs a login")
    else:
        unused += ["mechanism", "user", "password"]
    for key in filter(entry.given.get, unused):
        entry.refuse(key, f"not used with {protocol}", "Set protocol to the listener's protocol, or remove the key")
    return Connection(entry.read("bootstrap", _parse_servers, []), **login)
