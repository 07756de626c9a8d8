# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the options for a change of log levels, and the variables of the log shipper."""

from __future__ import annotations

import json
import re
from typing import Any

from .._base import values
from .._base.addresses import AddressError, parse_web_address

EXAMPLE = (
    """Pass it as JSON: -e '{"kafka_log_level_override": {"kafka.server": "DEBUG"}}'; {} removes all active overrides"""
)
URLS_FIX = "Use a list of addresses with a scheme and port but no path, such as https://search-1:9200"


def parse_override(value: Any) -> dict[str, str]:
    """Return temporary levels by logger; `-e name={}` passes a string."""
    if isinstance(value, str):
        try:
            value = json.loads(value)
        except ValueError:
            value = None
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping of loggers to levels", EXAMPLE)
    return {str(key).strip(): item for key, item in value.items()}


def parse_steps(value: Any) -> list[int | str]:
    """Return the step sizes: numbers or percentages of nodes."""
    if isinstance(value, str) and value.strip().startswith("["):
        try:
            value = json.loads(value)
        except ValueError:
            value = []
    steps = [_parse_step(step) for step in (value if isinstance(value, list) else [value])]
    if not steps:
        raise _bad_step()
    return steps


def _parse_step(value: Any) -> int | str:
    word = "" if isinstance(value, bool) else str(value).strip()
    if not re.fullmatch(r"[1-9][0-9]{0,5}|([1-9][0-9]?|100)%", word):
        raise _bad_step()
    return word if word.endswith("%") else int(word)


def _bad_step() -> values.BadValueError:
    fix = "Use numbers or percentages of nodes, such as [1, 25%, 100%]"
    return values.BadValueError("not a list of step sizes", fix)


def parse_servers(value: Any) -> list[str]:
    """Return the search servers' addresses; reject one with a password, which would be visible everywhere."""
    if not isinstance(value, list) or not all(isinstance(url, str) for url in value):
        raise values.BadValueError("not a list of search server addresses", URLS_FIX)
    return list(dict.fromkeys(_url(index, url) for index, url in enumerate(value, 1)))


def _url(index: int, value: str) -> str:
    try:
        address = parse_web_address(value.strip())
    except AddressError as bad:
        if bad.secret:
            fix = "Set the name and password in log_shipper_user and log_shipper_password"
            raise values.BadValueError(bad.why, fix, secret=True) from bad
        raise values.BadValueError(f"element {index} is {bad.why}", bad.fix) from bad
    if not address.port or address.path:
        why = f"element {index} is an address {'with a path' if address.path else 'without a port'}"
        raise values.BadValueError(why, URLS_FIX)
    return str(address)


def parse_certificates(value: Any) -> str:
    """Return certificates as PEM text."""
    text = values.parse_text(value)
    if text and "-----BEGIN CERTIFICATE-----" not in text:
        raise values.BadValueError(
            "not a PEM certificate", "Use the content of the file, such as lookup('file', 'ca.pem')"
        )
    return text


def parse_word(value: Any) -> str:
    """Return a name or password; rsyslog accepts no whitespace in them."""
    text = values.parse_text(value)
    if any(character.isspace() or not character.isprintable() for character in text):
        raise values.BadValueError(
            "contains whitespace or invisible characters, which rsyslog does not accept", "Use another one", secret=True
        )
    return text
