# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explain why Ansible cannot read a variable, without quoting a secret.

A generated password may contain {{, {% or {#. Ansible then treats it as a template, and its error quotes a part of the password.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from .._base.secrets import SECRET_NAME
from .._base.untag import words_behind
from .._config.secret_values import is_secret
from .secret_references import VARIABLES as PROPERTY_VARIABLES
from .variable_sharing import ONLY_A_NAME

# Variables that may contain a secret anywhere, although their names do not say so.
SECRET_HOLDERS = (
    "alertmanager_receivers",
    "alertmanager_smtp",
    "alertmanager_watchdog",
    "grafana_datasources",
    "grafana_settings",
    "host_download_proxy",
    "kafka_connect_connection",
    "kafka_connect_properties",
    "kafka_connectors",
    "kafka_mirrors",
    "kafka_users",
    "prometheus_remote_write",
    "prometheus_scrape_configs",
)
# Braces in this variable may be templates of Prometheus.
ALERT_RULES = "prometheus_alert_rules"
DEFINE = "Define the variables that it uses, or set the value directly"
CORRECT = "Fix the template, or set the value directly"
FOR_PROMETHEUS = ". If the braces are meant for Prometheus, write !unsafe before the text: summary: !unsafe '{{ ... }}'"
USE_UNSAFE = "If the braces belong to the secret, write !unsafe before it, as in password: !unsafe '...'"
_OPENING = re.compile(r"\{[{%#]")
# Python's words for an operator with the wrong types. The names of the types differ between versions of ansible-core.
_WRONG_TYPES = re.compile(
    r"unsupported operand type|can only concatenate|not supported between instances|can't multiply sequence|not all arguments converted"
)
CONVERT = "Convert text to a number with the filter int, as in 19000 + kafka_node_id | int, or join texts with ~"
_LOGIN = re.compile(r"://[^/]*@")


def explain_unreadable(error: Exception, name: str, raw: Mapping[str, Any]) -> tuple[str, str]:
    """Return why a variable is unreadable, and what to do. `raw` has the host's variables with their templates unresolved."""
    message = str(error)
    name_match = re.search(r"'([A-Za-z_][A-Za-z0-9_]*)' is undefined", message)
    undefined = name_match[1] if name_match else ""
    # An undefined variable may well be called vault_something.
    if not name_match and re.search(r"decrypt|vault (secret|password|format|id|exception)", message, re.IGNORECASE):
        why = "encrypted, but no matching vault password was given"
        return why, "Provide it with --ask-vault-pass or --vault-password-file"
    if places := [place for place, text in find_secret_templates(name, raw) if undefined in text]:
        where = ", ".join(list(dict.fromkeys(places))[:3])
        why = f"Ansible cannot evaluate it as a template. The error is not shown, because it may quote a secret in {where}"
        return why, f"{USE_UNSAFE}. Otherwise, check the template's syntax, and define the variables that it uses"
    advice = FOR_PROMETHEUS if name == ALERT_RULES else ""
    if "recursi" in message.lower():
        return "its template refers to itself", CORRECT + advice
    if not name_match and _is_bad_template(error):
        return "invalid template: check its brackets, quotes, and the names of filters and tests", CORRECT + advice
    if "ansible_facts" in words_behind(name, raw) or _is_fact(undefined):
        why = "needs host facts, which are not available: the inventory is checked before any host is contacted"
        return why, "Set the value directly, or use inventory variables only"
    why, fix = (f"refers to {undefined}, which is undefined", DEFINE) if name_match else _explain_failure(message, name)
    return why, fix + advice


def _explain_failure(message: str, name: str) -> tuple[str, str]:
    """Explain the error of a valid template without repeating it, because filters and lookups quote their input."""
    if _WRONG_TYPES.search(message):
        return "its template combines values of different types, for example by adding text to a number", CONVERT
    if not message or "undefined" in message.lower():
        return "refers to something undefined", DEFINE
    show = f"To see Ansible's own error, run ansible <host> -m debug -a var={name} with this inventory. {CORRECT}"
    if re.search("has no (attribute|element)", message):
        return "its template uses a key or an element that does not exist", show
    return "a filter, a lookup or a calculation in its template fails", show


def find_secret_templates(name: str, raw: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the place and text of each template that may be a secret, in a variable and in the variables that it uses."""
    waiting, seen = [(name, False)], set()
    for variable, inherited in waiting:  # grows
        if (variable, inherited) in seen:
            continue
        seen.add((variable, inherited))
        for keys, text in _list_templates(raw.get(variable), ()):
            place = variable + "".join(f"[{key}]" for key in keys)
            is_property = name in PROPERTY_VARIABLES and bool(keys) and is_secret(keys[0], (), None)
            named = variable in SECRET_HOLDERS or SECRET_NAME.search(f"{place} {text}") or _LOGIN.search(text)
            secret = bool(inherited or is_property or named)
            # A reference to a variable, usually from a vault, is not a secret. Generated passwords contain no spaces,
            # so {{ name }} is a reference even if the vault was forgotten, and the error should then name the variable.
            reference = ONLY_A_NAME.fullmatch(text)
            if secret and not (reference and (reference[1] in raw or " " in text)):
                yield place, text
            waiting += [(word, secret) for word in re.findall(r"\w+", text) if word in raw]


def find_cut_secrets(name: str, raw: Mapping[str, Any]) -> list[str]:
    """Return the places of the secrets from which Ansible silently removes a part, because {# ... #} is a comment in Jinja."""
    return [place for place, text in find_secret_templates(name, raw) if {*_OPENING.findall(text)} == {"{#"}]


def _list_templates(value: Any, keys: tuple[str, ...]) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield each string that Ansible evaluates as a template, with the keys that lead to it."""
    if isinstance(value, (Mapping, list)):
        for key, item in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from _list_templates(item, (*keys, str(key)))
    elif isinstance(value, str) and _OPENING.search(value) and not _is_marked_unsafe(value):
        yield keys, value


def _is_marked_unsafe(text: str) -> bool:
    """Return whether a string has !unsafe. Since ansible-core 2.19, such a string has other tags, but is not tagged as trusted."""
    tags = [tag.__name__ for tag in getattr(text, "_ansible_tags_mapping", ())]
    return hasattr(text, "__UNSAFE__") or (bool(tags) and "TrustedAsTemplate" not in tags)


def _is_bad_template(error: Exception) -> bool:
    """Return whether Jinja cannot parse a template, however Ansible wraps the error."""
    seen: BaseException | None = error
    while seen is not None:
        if "Syntax" in type(seen).__name__ or re.search(
            r"syntax error|no (filter|test) named|could not load", str(seen), re.I
        ):
            return True
        seen = seen.__cause__
    return False


def _is_fact(name: str) -> bool:
    """Return whether only fact gathering sets a variable; connection variables have the same prefix."""
    return name.startswith("ansible_") and not name.startswith(("ansible_ssh_", "ansible_become", "ansible_host"))
