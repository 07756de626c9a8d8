# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep Prometheus' templates, such as {{ $labels.instance }}, away from Ansible, which uses the same braces for its own."""

from __future__ import annotations

import copy
import re
from collections.abc import Callable, Mapping
from typing import Any

from .._base.untag import words_behind
from .variable_sharing import SharedValues

_QUOTED = r""""(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`"""
_BRACES = re.compile(rf"""\{{\{{((?:{_QUOTED}|[^"'`])*?)\}}\}}""", re.DOTALL)
# What only Go's templates have, once their strings are reduced to one quote: a variable, a raw string, a field or the dot,
# a comment, a keyword, or a function with its argument after a blank.
_GO = re.compile(
    r"""[$`]|(?:^|[\s(|])\.(?:[A-Z]|[\s)|]|$)|^/\*|^(?:end|else|break|continue)$"""
    r"""|^(?:if|else|with)\s|^(?!not\b)\w+\s+["\d]|^range\s+\w"""
)
# Unicode reserves these for a program's internal use.
_HIDE, _SHOW = str.maketrans("{}", "\ufdd0\ufdd1"), str.maketrans("\ufdd0\ufdd1", "{}")


def read_with_templates(name: str, own: Mapping[str, Any]) -> tuple[Any, bool]:
    """Return what SharedValues.read does. Ansible's templates are resolved, and those of Prometheus stay text."""
    raw = getattr(own, "_vars", None)
    if raw is None:
        return SharedValues().read(name, own)
    hidden = {word: _change_texts(raw[word], _hide) for word in words_behind(name, raw) if word in raw}
    value, is_secret = SharedValues().read(name, _with_variables(own, {**raw, **hidden}))
    return _change_texts(value, lambda text: text.translate(_SHOW)), is_secret


def _hide(text: str) -> str:
    if hasattr(text, "__UNSAFE__"):
        return text
    hidden = _BRACES.sub(lambda match: match[0].translate(_HIDE) if _is_go(match[1]) else match[0], text)
    if hidden == text:
        return text
    # Since ansible-core 2.19, tags say whether the rest may be a template, and whether it came from a vault.
    for tag in getattr(text, "_ansible_tags_mapping", {}).values():
        hidden = tag.tag(hidden)
    return hidden


def _is_go(inside: str) -> bool:
    bare = re.sub(_QUOTED, lambda match: "`" if match[0].startswith("`") else '"', inside)
    return bool(_GO.search(bare.strip("-").strip()))


def _change_texts(value: Any, change: Callable[[str], str]) -> Any:
    """Return a value with its strings changed; the same object if none is, so that it keeps what Ansible knows about it."""
    if isinstance(value, dict):
        mapping = {key: _change_texts(item, change) for key, item in value.items()}
        return value if all(mapping[key] is item for key, item in value.items()) else mapping
    if isinstance(value, list):
        items = [_change_texts(item, change) for item in value]
        return value if all(new is old for new, old in zip(items, value)) else items
    return change(value) if isinstance(value, str) else value


def _with_variables(own: Any, variables: dict[str, Any]) -> Any:
    """Return the variables of a host with other raw values. Ansible has no public interface for that."""
    view = copy.copy(own)
    view._vars = variables
    if hasattr(own, "_templar"):
        view._templar = type(own._templar)(loader=own._templar._loader, variables=variables)
    return view
