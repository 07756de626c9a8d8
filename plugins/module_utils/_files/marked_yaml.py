# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write YAML in which each secret has a marked line of its own, and hide such lines.

The mark is in the file, so a diff can also hide a secret that the inventory no longer has.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from typing import Any

from .._base.problems import HIDDEN
from .._base.secrets import digest_secret
from .formats import yaml_string

MARK = "  # secret"
_STRING = r'"(?:[^"\\\n]|\\.)*"'
_MARKED = re.compile(rf"^( *(?:- )?(?:{_STRING}|\w+): )(.*){MARK}$", re.MULTILINE)
_PLAIN_KEY = re.compile(r"(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z_][a-z0-9_]*")
# Whether a value is secret, given the keys that lead to it.
IsSecret = Callable[[tuple[str, ...], Any], bool]


def write_entries(entries: list[dict[str, Any]], indent: int, is_secret: IsSecret = lambda _keys, _value: False) -> str:
    """Return mappings as the items of a list. Every string is quoted and on one line."""
    return "".join(f"{' ' * indent}{line}\n" for line in _write_items(entries, (), is_secret))


def write_mapping(mapping: dict[str, Any], is_secret: IsSecret) -> str:
    """Return a mapping as a whole document."""
    return "".join(f"{line}\n" for line in _write_mapping(mapping, (), is_secret))


def _write_items(entries: list[dict[str, Any]], keys: tuple[str, ...], is_secret: IsSecret) -> Iterator[str]:
    for entry in entries:
        first, *rest = list(_write_mapping(entry, keys, is_secret)) or ["{}"]
        yield f"- {first}"
        yield from (f"  {line}" for line in rest)


def _write_mapping(mapping: dict[str, Any], keys: tuple[str, ...], is_secret: IsSecret) -> Iterator[str]:
    for key, value in mapping.items():
        name, inside = key if _PLAIN_KEY.fullmatch(str(key)) else yaml_string(str(key)), (*keys, str(key))
        if value and isinstance(value, dict):
            yield f"{name}:"
            yield from (f"  {line}" for line in _write_mapping(value, inside, is_secret))
        elif value and isinstance(value, list) and all(isinstance(item, dict) for item in value):
            yield f"{name}:"
            yield from (f"  {line}" for line in _write_items(value, inside, is_secret))
        else:
            yield f"{name}: {_write_flow(value)}{MARK if is_secret(inside, value) else ''}"


def _write_flow(value: Any) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_write_flow, value))}]"
    if isinstance(value, dict):
        return "{" + ", ".join(f"{yaml_string(str(key))}: {_write_flow(item)}" for key, item in value.items()) + "}"
    return yaml_string(value) if isinstance(value, str) else json.dumps(value, default=str)


def has_secrets(text: str) -> bool:
    """Return whether a text has a marked line."""
    return MARK in text and bool(_MARKED.search(text))


def hide_marked(text: str) -> str:
    """Return a text with a digest in place of each marked value."""
    return _MARKED.sub(lambda line: line[1] + digest_secret(line[1].strip(" -"), line[2]), text)


def hide_quoted(message: str, text: str) -> str:
    """Return a checker's message about a text without the marked values of that text."""
    secrets: set[str] = set()
    for line in _MARKED.finditer(text):
        for value in re.findall(rf"{_STRING}|[^\s,\[\]{{}}]+", line[2]):
            secrets.update(form for form in (value.strip('"'), _read_string(value)) if form)
    # Go's YAML parser quotes the first seven characters of a long value.
    secrets |= {f"{secret[:7]}..." for secret in secrets}
    for secret in sorted(secrets, key=len, reverse=True):
        message = re.sub(rf"(?<!\w){re.escape(secret)}(?!\w)", HIDDEN, message)
    # Go's URL parser also quotes the part that it cannot read, which may be a part of the password.
    return re.sub(rf"(parse \"{re.escape(HIDDEN)}\": )[^\n]*", r"\1not a valid URL", message)


def _read_string(written: str) -> str:
    try:
        return str(json.loads(written))
    except ValueError:
        return written
