# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Remove secrets from text: those whose values are known, and whatever is written like one."""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Collection, Iterable, Mapping
from functools import lru_cache
from typing import Any
from urllib.parse import quote

from .._base.problems import HIDDEN
from .._base.secrets import SECRET_NAME
from .._config.secret_values import is_secret

# A shorter value would match inside ordinary words, and give itself away by that.
SHORTEST = 6
# Also the fields of SCRAM records and of requests, which Kafka logs at DEBUG.
_NAME = (
    rf"{SECRET_NAME.pattern}|\bpwd|passphrase|authorization\b|salt|auth_?bytes|hmac"
    r"|(?:stored|server|access|routing|service)[._-]?key"
)
PATTERNS = (
    # Also a block whose end or beginning was cut off with the rest of a log.
    (re.compile(r"-----BEGIN [A-Z ]*PRIVATE KEY-----(?:[\w+/=\s\\:,]|-(?!-))*(?:-----END [A-Z ]*-----)?"), HIDDEN),
    (re.compile(r"(?m)(?<!\S)[A-Za-z0-9+/]{64}\r?$"), HIDDEN),
    # The header of a request has its type as apiKey.
    (
        re.compile(
            rf"(?!(?<=Header\()apiKey=)((?:{_NAME})[\w.-]{{0,80}}\\?[\"']?[ \t]*[=:][ \t]*)[^\n]+", re.IGNORECASE
        ),
        rf"\1{HIDDEN}",
    ),
    (re.compile(r"(--[\w-]{0,40}(?:passw|secret|token)[\w-]{0,40} +|\bBearer +)\S+", re.IGNORECASE), rf"\1{HIDDEN}"),
    (re.compile(r"(://)[^\s/]+@"), rf"\1{HIDDEN}@"),
)
_QUOTED = re.compile(r"(?:passw|secret|token|user_)\w*\s*=\s*(?:\"([^\"]+)\"|'([^']+)'|([^\s;]+))", re.IGNORECASE)


def list_secret_values(properties: Mapping[str, str], options: Iterable[str], names: Collection[str]) -> set[str]:
    """Return the secrets among a node's properties and JVM options; `names` are further secret properties."""
    values = {value for key, value in properties.items() if key in names or is_secret(key, (value,), None)}
    values |= {option.partition("=")[2] for option in options if SECRET_NAME.search(option)}
    # A JAAS configuration has its passwords inside.
    quoted: set[str] = set()
    for value in values:
        quoted.update("".join(parts) for parts in _QUOTED.findall(value))
    return values | quoted


def hide_values(text: str, secrets: Iterable[str]) -> str:
    """Return a text without some values, also where they are written as in JSON, a URL or base64."""
    for form in _list_forms(frozenset(secrets)):
        text = text.replace(form, HIDDEN)
    return text


@lru_cache(maxsize=1)
def _list_forms(secrets: frozenset[str]) -> list[str]:
    """Return the longest first, since one may contain another."""
    forms = set()
    for secret in secrets:
        for part in {secret, *secret.splitlines()}:
            if len(part.strip()) >= SHORTEST:
                encoded = base64.b64encode(part.encode()).decode().rstrip("=")
                forms |= {part, json.dumps(part)[1:-1], quote(part, safe=""), encoded}
    return sorted(forms, key=len, reverse=True)


def redact_text(text: str, secrets: Iterable[str]) -> str:
    """Return a text without the known secrets, and without what looks like one."""
    text = hide_values(text, secrets)
    for pattern, replacement in PATTERNS:
        text = pattern.sub(replacement, text)
    return text


def redact_data(data: Any, secrets: Collection[str]) -> Any:
    """Return the same data with each text redacted."""
    if isinstance(data, dict):
        return {key: redact_data(value, secrets) for key, value in data.items()}
    if isinstance(data, (list, tuple)):
        return [redact_data(value, secrets) for value in data]
    return redact_text(data, secrets) if isinstance(data, str) else data
