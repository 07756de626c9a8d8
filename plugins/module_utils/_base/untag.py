# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Copy Ansible's values (lazy, tagged or encrypted) into plain dict, list, str, int, float, bool and None."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

TEMPLATE = re.compile(r"\{\{.*?\}\}", re.DOTALL)
# Ansible takes a text with one of these for a template, unless it has the tag !unsafe.
JINJA = re.compile(r"\{[{%#]|^#jinja2:")
ENCRYPTED = ("AnsibleVaultEncryptedUnicode", "EncryptedString", "VaultExceptionMarker")
WORD = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")


class UnreadableError(ValueError):
    """A value that cannot be read: an undefined variable inside it, or a vault without its password."""


def untag_value(value: Any, templated: bool = False) -> Any:
    """Return a plain copy of a value; raise UnreadableError if it cannot be read.

    `templated`: braces in a string are an unresolved template. Otherwise they are just text.
    """
    exact_type = type(value)
    if value is None or exact_type in (bool, int, float):
        return value
    # Most values are plain already, and need no look at their base classes.
    if exact_type is str:
        return _text(value, templated) if templated else value
    if exact_type in (dict, list):
        return _container(value, templated)
    kinds = {kind.__name__ for kind in exact_type.__mro__}
    if "Undefined" in kinds:
        raise UnreadableError(str(getattr(value, "_undefined_message", None) or ""))
    if "AnsibleVaultEncryptedUnicode" in kinds:
        return str(value)
    if isinstance(value, str):
        return _text(value, templated)
    if isinstance(value, int):
        return int(value)
    if isinstance(value, float):
        return float(value)
    return _container(value, templated)


def skip_templates(value: Any) -> Any:
    """Return a container that has no templates, such as a module's result, in a form that is faster to read.

    From ansible-core 2.19 on, each access to an item of the original passes through the template engine.
    """
    return value._non_lazy_copy() if hasattr(value, "_non_lazy_copy") else value


def _text(value: str, templated: bool) -> str:
    """Return exactly str; ansible-core below 2.19 leaves a template unchanged if it cannot resolve it."""
    text = str.__str__(value)
    if templated and "{{" in text and "}}" in text:
        raise UnreadableError("")
    return text


def _container(value: Any, templated: bool) -> Any:
    if isinstance(value, Mapping):
        return {untag_value(key, templated): untag_value(item, templated) for key, item in value.items()}
    if isinstance(value, Iterable) and not isinstance(value, bytes):
        return [untag_value(item, templated) for item in value]
    return str(value)


def is_secret(value: Any) -> bool:
    """Return whether a value comes from a vault."""
    if type(value).__name__ in ENCRYPTED:
        return True
    tags = getattr(value, "_ansible_tags_mapping", None) or {}
    if any(tag.__name__ == "VaultedValue" for tag in tags):
        return True
    if isinstance(value, Mapping):
        return any(is_secret(item) for item in value.values())
    return isinstance(value, (list, tuple)) and any(is_secret(item) for item in value)


def template_words(value: Any) -> set[str]:
    """Return the words in the templates of a raw value. Skip vaulted values: their password may be missing here."""
    words: set[str] = set()
    if isinstance(value, (Mapping, list, tuple)):
        for item in value.values() if isinstance(value, Mapping) else value:
            words |= template_words(item)
    elif isinstance(value, str):
        for template in TEMPLATE.findall(str(value)):
            words.update(WORD.findall(template))
    return words


def words_behind(name: str, raw: Mapping[str, Any]) -> set[str]:
    """Return a variable's name and all words of its templates, and of those of the variables that they name."""
    waiting, seen = [name], {name}
    while waiting:
        words = template_words(raw.get(waiting.pop()))
        waiting += words - seen
        seen |= words
    return seen


def refers_to_secret(name: str, raw: Mapping[str, Any]) -> bool:
    """Return whether a variable is a secret or its template names one; ansible-core below 2.19 does not track this."""
    return any(is_secret(raw.get(word)) for word in words_behind(name, raw))
