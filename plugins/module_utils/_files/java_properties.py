# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and write files of java.util.Properties, with the same result as Java.

The rules are those of `java.util.Properties.load` and `store`; a lab test compares both with Java itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

_BLANKS = " \t\f"
_LINE_END = re.compile(r"\r\n|\r|\n")
_NAME_END = re.compile(r"(?<!\\)(?:\\\\)*[=: \t\f]")
_ESCAPE = re.compile(r"\\(u[0-9a-fA-F]{4}|.)", re.DOTALL)
_PLAIN = {"t": "\t", "n": "\n", "r": "\r", "f": "\f"}
_ESCAPED = {"\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\r", "\f": "\\f"}
_IN_NAMES = "=:#! "
_LARGEST_CHAR = 0xFFFF  # in Java, which writes larger ones as two


def parse_properties(text: str) -> dict[str, str]:
    """Parse a file of java.util.Properties; the last of duplicate keys applies."""
    found = {}
    for line in _logical_lines(text):
        end = _NAME_END.search(line)
        name, rest = (line[: end.end() - 1], line[end.end() - 1 :]) if end else (line, "")
        value = rest.lstrip(_BLANKS)
        if value[:1] in ("=", ":"):
            value = value[1:].lstrip(_BLANKS)
        found[_unescaped(name)] = _unescaped(value)
    return found


def write_properties(properties: Mapping[str, str]) -> str:
    """Return properties as lines of a file, sorted by key; ASCII only, so that no encoding can change it."""
    return "".join(f"{_name(key)}={_value(properties[key])}\n" for key in sorted(properties))


def _logical_lines(text: str) -> Iterator[str]:
    whole, continued = "", False
    for line in _LINE_END.split(text):
        part = line.lstrip(_BLANKS)
        if not whole and (not part or part[0] in "#!"):
            continued = False
            continue
        whole += part
        continued = (len(part) - len(part.rstrip("\\"))) % 2 == 1
        if continued:
            whole = whole[:-1]
        else:
            yield whole
            whole = ""
    if whole or continued:
        yield whole


def replace_escapes(text: str) -> str:
    """Return a text with each backslash escape replaced by its character."""

    def plain(match: re.Match[str]) -> str:
        word = match.group(1)
        return chr(int(word[1:], 16)) if len(word) > 1 else _PLAIN.get(word, word)

    return _ESCAPE.sub(plain, text)


def _unescaped(text: str) -> str:
    # Join surrogate pairs into one character; a lone half remains unchanged.
    return replace_escapes(text).encode("utf-16", "surrogatepass").decode("utf-16", "surrogatepass")


def _name(text: str) -> str:
    return "".join(f"\\{char}" if char in _IN_NAMES else _escaped(char) for char in text)


def _value(text: str) -> str:
    """Escape a leading space, which would otherwise not be part of the value."""
    written = "".join(map(_escaped, text))
    return f"\\{written}" if text[:1] == " " else written


def _escaped(char: str) -> str:
    if char in _ESCAPED:
        return _ESCAPED[char]
    if " " <= char <= "~":
        return char
    code = ord(char)
    if code <= _LARGEST_CHAR:
        return f"\\u{code:04x}"
    code -= _LARGEST_CHAR + 1
    return f"\\u{0xD800 + (code >> 10):04x}\\u{0xDC00 + (code & 0x3FF):04x}"
