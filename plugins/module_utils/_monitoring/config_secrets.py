# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell which values of a scrape job, a remote write or a receiver of Alertmanager are secret."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from .._base.secrets import SECRET_NAME
from .._files.marked_yaml import IsSecret

# Everything below these keys is secret unless it is known to be harmless, so that a misspelt key shows nothing.
_CLOSED = re.compile("basic_auth|authorization|oauth2?|sigv4|azuread|params|endpoint_params|(.*_)?headers?")
_HARMLESS = re.compile(r".*_(file|ref)|files|username|type|client_id|scopes|region|module|format|(match|collect)\[\]")
_ADDRESS = re.compile("(.*_)?url|metrics_path|targets?")
_SECRET_KEY = re.compile(rf"{SECRET_NAME.pattern}|^(.*_)?key$|^__param_(?!target$|module$)", re.IGNORECASE)
# A login or a query in a URL.
_LOGIN_OR_QUERY = re.compile(r"://[^\s]*[@?]")
# A long word of letters and digits in a path is likely to be a token.
_TOKEN_IN_PATH = re.compile(r"(?<![:/])/(?=[\w=-]*\d)[\w=-]{16,}")


def is_secret(keys: tuple[str, ...], value: Any) -> bool:
    """Return whether a value must be hidden; `keys` lead to it."""
    if value is None or isinstance(value, bool) or value in ("", [], {}):
        return False
    if isinstance(value, dict):
        return any(is_secret((*keys, str(key)), item) for key, item in value.items())
    if isinstance(value, list):
        return any(is_secret(keys, item) for item in value)
    if _LOGIN_OR_QUERY.search(str(value)):
        return True
    # A header may have any name.
    if len(keys) > 1 and keys[-2] in ("headers", "proxy_connect_header"):
        return True
    if _ADDRESS.fullmatch(keys[-1]):
        return "@" in str(value) or bool(_TOKEN_IN_PATH.search(str(value)))
    if _HARMLESS.fullmatch(keys[-1]):
        return False
    return bool(_SECRET_KEY.search(keys[-1])) or any(map(_CLOSED.fullmatch, keys))


def is_secret_in(entries: list[dict[str, Any]]) -> IsSecret:
    """Return `is_secret` for some entries. It also knows the values that their relabeling puts into secret parameters."""
    rules = []
    for entry in entries:
        if isinstance(entry.get("relabel_configs"), list):
            rules += [rule for rule in entry["relabel_configs"] if isinstance(rule, dict)]
    replacements = [rule.get("replacement") for rule in rules if _SECRET_KEY.search(str(rule.get("target_label")))]
    return lambda keys, value: is_secret(keys, value) or (keys[-1] == "replacement" and value in replacements)


def list_values(value: Any, keys: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield each scalar of some entries, with the keys that lead to it."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from list_values(item, (*keys, str(key)))
    elif isinstance(value, list):
        for item in value:
            yield from list_values(item, keys)
    elif keys:
        yield keys, value


def list_secrets(entries: list[dict[str, Any]]) -> list[str]:
    """Return the secrets of some entries."""
    is_hidden = is_secret_in(entries)
    return [str(value) for keys, value in list_values(entries) if is_hidden(keys, value)]
