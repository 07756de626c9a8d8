# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a variable once for all hosts that have the same one: Ansible resolves its templates again for each host and access."""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterator, Mapping
from typing import Any

from .._base.untag import WORD, is_secret, untag_value

# With these, a template reads variables of its host without naming them.
INDIRECT = frozenset(("vars", "varnames", "template", "template_text", "include", "import"))
ONLY_A_NAME = re.compile(r"\{\{ *([A-Za-z_]\w*) *\}\}")


class SharedValues:
    """What was computed from the values of an inventory. Hosts share the results, and must not change them."""

    def __init__(self) -> None:
        """Start with nothing read."""
        self._known: dict[Hashable, tuple[Any, Any]] = {}

    def remember(self, what: Hashable, value: Any, compute: Callable[[Any], Any]) -> Any:
        """Return `compute(value)`, computed once for this very object. The hosts of a group have the same object."""
        key = (what, id(value))
        if key not in self._known:
            self._known[key] = (value, compute(value))  # with the object, so that no other one gets its id
        return self._known[key][1]

    def read(self, name: str, own: Mapping[str, Any]) -> tuple[Any, bool]:
        """Return a host's variable as plain data, and whether it has a secret; raise what its templates raise."""
        raw = getattr(own, "_vars", own)
        behind = self._find_behind(name, raw)
        sources = tuple((word, id(raw[word])) for word in behind if word in raw)
        key = (sources, id(own) if INDIRECT.intersection(behind) else None)

        def resolve(_raw: Any) -> tuple[Any, bool]:
            templar = _find_engine(own)
            value = templar.template(_fill_names(raw[name], raw)) if templar else own[name]
            secret = is_secret(value) or any(is_secret(raw[word]) for word, _id in sources)
            return untag_value(value, templated=not templar and _is_unresolved(raw[name], value)), secret

        resolved: tuple[Any, bool] = self.remember(key, raw[name], resolve)
        return resolved

    def find_words(self, value: Any) -> list[str]:
        """Return the words of the strings with templates in a raw value."""
        words: list[str] = self.remember("words", value, _list_words)
        return words

    def _find_behind(self, name: str, raw: Mapping[str, Any]) -> list[str]:
        names, seen = [name], {name}
        for word in names:  # grows
            new = [other for other in self.find_words(raw.get(word)) if other not in seen]
            names += new
            seen.update(new)
        return names


def _find_templates(value: Any) -> Iterator[str]:
    """Yield the strings with braces, but not those that are marked as text with !unsafe before ansible-core 2.19."""
    if isinstance(value, Mapping):
        value = [*value, *value.values()]
    if isinstance(value, (list, tuple)):
        for item in value:
            yield from _find_templates(item)
    elif isinstance(value, str) and ("{{" in value or "{%" in value) and not hasattr(value, "__UNSAFE__"):
        yield value


def _list_words(raw: Any) -> list[str]:
    words: set[str] = set()
    for text in _find_templates(raw):
        words.update(WORD.findall(text))
    return sorted(words)


def _find_engine(own: Mapping[str, Any]) -> Any:
    """Return what resolves the templates of a host since ansible-core 2.19, or None."""
    templar = getattr(own, "_templar", None)
    return templar if type(templar).__name__ == "TemplateEngine" else None


def _fill_names(value: Any, raw: Mapping[str, Any]) -> Any:
    """Return a raw value with the variables in place of templates that only name one.

    Ansible copies all variables for each template, so the passwords of 2,000 users would cost 2,000 times 2,000.
    """
    if isinstance(value, dict):
        return {key: _fill_names(item, raw) for key, item in value.items()}
    if isinstance(value, list):
        return [_fill_names(item, raw) for item in value]
    named = ONLY_A_NAME.fullmatch(value) if isinstance(value, str) else None
    if not named or named[1] not in raw or any(_find_templates(raw[named[1]])):
        return value
    is_template = any(tag.__name__ == "TrustedAsTemplate" for tag in getattr(value, "_ansible_tags_mapping", ()))
    return raw[named[1]] if is_template else value


def _is_unresolved(raw: Any, value: Any) -> bool:
    """Return whether a template is still there: before 2.19, ansible-core leaves one unchanged that it cannot resolve."""
    templates = set(_find_templates(raw))
    return bool(templates) and not templates.isdisjoint(_find_templates(value))
