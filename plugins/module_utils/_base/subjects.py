# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Subjects of certificates as Kafka compares them: as Java's X500Principal writes them (RFC 2253)."""

from __future__ import annotations

import re

# Java's names for the parts of a subject. It writes all others as numbers, with the encoded value in hexadecimal.
PARTS = {
    "2.5.4.3": "CN",
    "2.5.4.6": "C",
    "2.5.4.7": "L",
    "2.5.4.8": "ST",
    "2.5.4.9": "STREET",
    "2.5.4.10": "O",
    "2.5.4.11": "OU",
    "0.9.2342.19200300.100.1.1": "UID",
    "0.9.2342.19200300.100.1.25": "DC",
}
PRINTABLE, IA5 = 0x13, 0x16
# OpenSSL's names for parts that have only one encoding (RFC 5280, appendix A). That of the others cannot be told from their text.
ENCODED = {
    "emailAddress": ("1.2.840.113549.1.9.1", IA5),
    "serialNumber": ("2.5.4.5", PRINTABLE),
    "dnQualifier": ("2.5.4.46", PRINTABLE),
    "jurisdictionC": ("1.3.6.1.4.1.311.60.2.1.3", PRINTABLE),
}
NUMBERS = {**{name: number for number, name in PARTS.items()}, "street": "2.5.4.9"}
CODECS = {0x0C: "utf-8", PRINTABLE: "ascii", 0x14: "latin-1", IA5: "ascii", 0x1E: "utf-16-be"}
# With every part encoded, what it prints can be converted whatever the certificate has.
COMMAND = "openssl x509 -noout -subject -nameopt RFC2253,oid,dump_all -in client.crt"
_PART = re.compile(r"([A-Za-z]+|[0-9]+(?:\.[0-9]+)+)=(?!\s)((?:[^,+;\\]|\\.)+?)(?<![^\\]\s)([,+](?!$)|$)")
_ESCAPE = re.compile(rb"\\([0-9A-Fa-f]{2}|.)")


def is_subject(name: str) -> bool:
    """Return whether a user's name is the subject of a certificate."""
    return "=" in name


def format_part(number: str, text: str, encoded: bytes) -> str:
    """Return one part of a subject, from the number of its type and its value."""
    if number not in PARTS:
        return f"{number}=#{encoded.hex()}"
    escaped = re.sub(r'[,=+<>#;"\\]', r"\\\g<0>", text)
    return f"{PARTS[number]}=" + re.sub("^ +| +$", lambda blanks: "\\ " * len(blanks.group()), escaped)


def spell_name(name: str) -> str:
    """Return a user's name as Kafka compares it; a subject may be in Java's or OpenSSL's spelling of RFC 2253. Raise ValueError.

    Spellings with blanks or slashes are refused, because tools that print them disagree about the order of the parts.
    """
    relatives: list[list[str]] = [[]]
    at = 0
    while is_subject(name) and at < len(name):
        found = _PART.match(name, at)
        if not found:
            raise ValueError(name)
        relatives[-1].append(_spell_part(found.group(1), found.group(2)))
        relatives += [[]] if found.group(3) == "," else []
        at = found.end()
    return ",".join("+".join(sorted(parts, key=_find_place)) for parts in relatives) or name


def _find_place(part: str) -> tuple[int, list[int], str]:
    """Order parts that + joins as the certificate does, the shortest encoding first. Java keeps that order, OpenSSL reverses it."""
    kind, _equals, value = part.partition("=")
    numbers = [int(number) for number in NUMBERS.get(kind, kind).split(".")]
    size = len(_ESCAPE.sub(b"x", value.encode())) + 2 if kind in NUMBERS else len(value) // 2
    return size + sum(max(1, -(-number.bit_length() // 7)) for number in numbers), numbers, value


def _spell_part(kind: str, value: str) -> str:
    if kind[0].isdigit():
        encoded = bytes.fromhex(value[1:]) if value.startswith("#") else b""
        if len(encoded) < 2 or (kind in PARTS and encoded[0] not in CODECS):
            raise ValueError(kind)
        content = encoded[2 + (encoded[1] & 0x7F if encoded[1] & 0x80 else 0) :]
        return format_part(kind, content.decode(CODECS[encoded[0]]) if kind in PARTS else "", encoded)
    data = _ESCAPE.sub(
        lambda found: bytes.fromhex(found[1].decode()) if len(found[1]) == 2 else found[1], value.encode()
    )
    if kind in NUMBERS:
        return format_part(NUMBERS[kind], data.decode(), b"")
    if kind not in ENCODED:
        raise ValueError(kind)
    number, tag = ENCODED[kind]
    return format_part(number, "", bytes([tag, *([0x81] if len(data) > 0x7F else []), len(data)]) + data)
