# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and write JAAS login configurations, in a property or in a file (javax.security.auth.login.Configuration)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TypedDict

from .listener import format_prefix

PROPERTY, SECTION = "sasl.jaas.config", "KafkaServer"
FILE_OPTION = "-Djava.security.auth.login.config="


class Entry(TypedDict):
    """A login module with its options."""

    module: str
    options: dict[str, str]


# The entries of a node, by the name of their property or of their section in the file.
Entries = Mapping[str, Sequence[Entry]]

# For java.io.StreamTokenizer, a slash ends a word, and even a single one begins a comment.
_TOKEN = re.compile(r"""/\*.*?\*/|/[^\n]*|("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[{};=]|[^\s{};="'/]+)""", re.DOTALL)
_ESCAPE = re.compile(r"\\([0-3][0-7]{2}|[0-7]{1,2}|.)", re.DOTALL)
_ESCAPED = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}


def format_entry(module: str, options: Mapping[str, str]) -> str:
    """Return the value of sasl.jaas.config."""
    quoted = {name: re.sub(r'[\\"]', r"\\\g<0>", value) for name, value in options.items()}
    pairs = "".join(f' {name}="{value}"' for name, value in quoted.items())
    return f"{module} required{pairs};".replace("\n", "\\n").replace("\r", "\\r")


def parse_entries(text: str) -> list[Entry]:
    """Return the entries in the value of sasl.jaas.config."""
    return list(_read_entries(_split_words(text)))


def parse_sections(text: str) -> dict[str, list[Entry]]:
    """Return the entries of each section of a file."""
    words, sections = _split_words(text), {}
    for start in (number for number, word in enumerate(words) if word == "{" and number):
        end = next((number for number in range(start, len(words)) if words[number] == "}"), len(words))
        sections[_unquote(words[start - 1])] = list(_read_entries(words[start + 1 : end]))
    return sections


def find_entries(entries: Entries, listener: str, mechanism: str) -> Sequence[Entry]:
    """Return the entries that a node uses for one mechanism of a listener (JaasContext.loadServerContext)."""
    places = (format_prefix(listener, mechanism) + PROPERTY, f"{listener.lower()}.{SECTION}", SECTION)
    return next((entries[place] for place in places if entries.get(place)), ())


def find_file(options: Iterable[str]) -> str:
    """Return the JAAS file that JVM options name, or an empty string. A second equals sign tells Java to use no other file."""
    paths = [option[len(FILE_OPTION) :] for option in options if option.startswith(FILE_OPTION)]
    return paths[-1].removeprefix("=").removeprefix("file:") if paths else ""


def find_option(entries: Sequence[Entry], name: str) -> str:
    """Return an option of the first entry that has it, or an empty string."""
    return next((str(entry["options"][name]) for entry in entries if name in entry["options"]), "")


def _split_words(text: str) -> list[str]:
    return [word for word in _TOKEN.findall(text) if word]


def _read_entries(words: Sequence[str]) -> Iterator[Entry]:
    entry: list[str] = []
    for word in (*words, ";"):
        if word != ";":
            entry.append(word)
        elif entry:
            triples = zip(entry, entry[1:], entry[2:])
            options = {_unquote(name): _unquote(value) for name, sign, value in triples if sign == "="}
            yield {"module": _unquote(entry[0]), "options": options}
            entry = []


def _unquote(word: str) -> str:
    """Return a word as java.io.StreamTokenizer reads it."""

    def unescape(match: re.Match[str]) -> str:
        text = match.group(1)
        return chr(int(text, 8)) if text[0] in "01234567" else _ESCAPED.get(text, text)

    return _ESCAPE.sub(unescape, word[1:-1]) if word[0] in "\"'" else word
