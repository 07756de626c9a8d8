# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Placeholders for secrets: a digest where people may see it, and a reference where the value itself is not needed.

A digest is keyed (HMAC-SHA-256), so that a guess cannot be confirmed without the run's key.
"""

from __future__ import annotations

import hashlib
import hmac
import re
import secrets
from typing import NamedTuple, Optional

SECRET_NAME = re.compile(
    r"passw|secret|credential|token|jaas|private|keystore\.key|keystore\.certificate|truststore\.certificates|api[._-]?key",
    re.IGNORECASE,
)
SECRET_VALUE = re.compile(r"passw(or)?d|secret|credential|token", re.IGNORECASE)
_FIELD = r"(?:passw(?:or)?d|pwd|secret|token|(?:private|api|account|access)[._-]?key|\bsig)"
# Secrets that show what they are, wherever they stand. A placeholder such as token=${next} is none.
EMBEDDED_SECRET = re.compile(
    r"-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----(?:[\w+/=\s\\:,]|-(?!----))*(?:-----END [A-Z ]*-----)?"
    rf"""|{_FIELD}(?:\\?["']\s*:|\s*=)\s*(\\?["'])(?![${{]|\1).+?(?:(?<!\\)\1|$)|{_FIELD}=(?![${{])[^\s"'\\&;]+"""
    r"""|(?:authorization|\bx-[\w-]{0,40}(?:key|token))\\?["']?\s*[:=]\s*\\?["']?(?!(?:\w+ )?[${])\w[\w+/=.~ -]{7,}"""
    r"|\bBearer [\w+/=.~-]{16,}|^Basic [\w+/=]{8,}$|\beyJ[\w-]{8,}\.eyJ[\w.-]+"
    r"|(?<=://)[^/@:\s]*:(?!\$\{)[^/@\s]+(?=@)|(?<=:thin:)\w+/(?!\$\{)[^@\s]+(?=@)|hooks\.slack\.com/services/\S+",
    re.IGNORECASE | re.MULTILINE,
)
_SHORT_NAME = re.compile(r"(^|[._-])(pwd|pass(code)?|authorization|credentials?\.base64|(sas|shared)[._-]?key)$", re.I)

DIGITS = 16
DIGEST = re.compile(rf"digest [0-9a-f]{{{DIGITS}}}")
_REFERENCE = re.compile(rf"SECRET (\w+)\[(.+)\] of (.+), (digest [0-9a-f]{{{DIGITS}}})")


class _Key:
    """The key of this process: a private random one until it receives the run's."""

    value = secrets.token_hex(32)


def holds_secret(key: str, value: str) -> bool:
    """Tell whether a setting is a secret although its name has none of the usual words."""
    is_named = _SHORT_NAME.search(key) and not re.fullmatch(r"|true|false|none|\$\{.*\}", value, re.IGNORECASE)
    return bool(is_named or EMBEDDED_SECRET.search(value))


def use_key(key: Optional[str]) -> None:
    """Use the run's key, so that digests match between processes; ignore an empty one."""
    if key:
        _Key.value = str(key)


def digest_secret(name: str, value: str) -> str:
    """Return the digest of a secret: equal for equal values of one name, even if one of them is only a reference."""
    found = reference_of(value)
    if found is not None:
        return found.digest
    return "digest " + hmac.new(_Key.value.encode(), f"{name}\0{value}".encode(), hashlib.sha256).hexdigest()[:DIGITS]


class Reference(NamedTuple):
    """Where a secret is set: the key of a mapping, in a variable, of a host; its digest allows comparison."""

    variable: str
    key: str
    host: str
    digest: str

    def as_text(self) -> str:
        """Return the text that replaces the secret."""
        return f"SECRET {self.variable}[{self.key}] of {self.host}, {self.digest}"


def reference_of(value: Optional[str]) -> Optional[Reference]:
    """Return the reference that replaces a secret, or None for any other value."""
    match = _REFERENCE.fullmatch(value) if value else None
    return Reference(*match.groups()) if match else None
