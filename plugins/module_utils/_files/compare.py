# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare text files without showing secrets."""

from __future__ import annotations

import difflib
import os
from dataclasses import dataclass
from typing import Optional

from .._base.secrets import SECRET_NAME, SECRET_VALUE, digest_secret, holds_secret
from .java_properties import parse_properties


@dataclass(frozen=True)
class Difference:
    """The actual and the desired content of a file."""

    path: str
    before: Optional[str]
    after: str
    other_bytes: bool = False
    """Whether the bytes differ although both display as the same text."""
    sensitive: bool = False
    """Whether no line of the file may be shown."""
    secrets: frozenset[str] = frozenset()
    """Keys of a properties file whose values are secret although their names do not suggest it."""

    @property
    def exists(self) -> bool:
        """Whether the file existed."""
        return self.before is not None

    @property
    def changed(self) -> bool:
        """Whether the content differs, or the file does not exist."""
        return self.other_bytes or self.before != self.after

    def as_diff(self) -> dict[str, str]:
        """Return the structure that Ansible's `--diff` prints, without secrets."""
        return {
            "before": self._shown(self.before or ""),
            "after": self._shown(self.after),
            "before_header": self.path if self.exists else f"{self.path} (absent)",
            "after_header": self.path,
        }

    def changed_lines(self) -> list[str]:
        """Return the removed (-) and added (+) lines, without context, headers or secrets; for a sensitive file, its digests."""
        if self.sensitive:
            return [sign + self._shown(text).strip() for sign, text in (("-", self.before), ("+", self.after)) if text]
        lines = difflib.unified_diff((self.before or "").splitlines(), self.after.splitlines(), n=0, lineterm="")
        # The first two are the headers; a line that begins with `--` looks like one when it is removed.
        return [
            line[:1] + without_secret(line[1:], self.secrets) for line in list(lines)[2:] if not line.startswith("@@")
        ]

    def _shown(self, text: str) -> str:
        if self.sensitive:
            return f"{digest_secret(self.path, text)}\n" if text else ""
        return "".join(
            without_secret(line.rstrip("\r\n"), self.secrets) + line[len(line.rstrip("\r\n")) :]
            for line in text.splitlines(keepends=True)
        )


def without_secret(line: str, secrets: frozenset[str] = frozenset()) -> str:
    """Return a line of a file with a digest in place of its value, if the key or value looks like a secret or is known to be one."""
    for name, secret in parse_properties(line).items() if secrets else ():
        if name in secrets:
            return f"{name}={digest_secret(name, secret)}"
    key, equals, value = line.partition("=")
    is_secret = SECRET_NAME.search(key) or SECRET_VALUE.search(value) or holds_secret(key.strip(), value)
    return f"{key}={digest_secret(key.strip(), value)}" if equals and value and is_secret else line


def read_bytes(path: str) -> Optional[bytes]:
    """Return a file's bytes, or None if it does not exist."""
    if not os.path.isfile(path):
        return None
    with open(path, "rb") as stream:
        return stream.read()


def as_text(content: bytes) -> str:
    """Return bytes as text for display; escape those that are not UTF-8."""
    return content.decode("utf-8", "backslashreplace")


def compare_file(
    path: str, wanted: bytes, sensitive: bool = False, secrets: frozenset[str] = frozenset()
) -> Difference:
    """Compare a file with its desired content; never show lines of a sensitive file or values of secrets."""
    found = read_bytes(path)
    before = None if found is None else as_text(found)
    return Difference(path, before, as_text(wanted), found is not None and found != wanted, sensitive, secrets)


def read_text(path: str) -> Optional[str]:
    """Return a file's text, or None if it does not exist.

    Bytes that are not UTF-8 are kept as escapes: such a file differs from every text and is replaced instead of causing a crash.
    """
    if not os.path.isfile(path):
        return None
    with open(path, encoding="utf-8", errors="backslashreplace", newline="") as stream:
        return stream.read()
