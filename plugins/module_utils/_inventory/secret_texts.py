# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""List the secrets in the collection's variables, to keep them out of a bundle and to check their ends."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from .._base.secrets import SECRET_NAME, holds_secret
from .._base.untag import untag_value
from .._monitoring.additions import JOBS, REMOTE_WRITE, RULES
from .._monitoring.config_secrets import list_secrets, list_values

# In the receivers of Alertmanager, an address is the secret.
RECEIVER_KEY = re.compile(r"url$|_key$")


def list_secret_texts(hostvars: Mapping[str, Any], hosts: Iterable[str], names: Collection[str]) -> set[str]:
    """Return the texts of the variables and keys that are named like a secret."""
    texts: set[str] = set()
    for host in hosts:
        variables = hostvars[host]
        # Ansible cannot evaluate alert rules: they may have Prometheus' templates.
        for name in (name for name in names if name in variables and name != RULES):
            if name in (JOBS, REMOTE_WRITE):
                texts.update(list_secrets(untag_value(variables[name])))
                continue
            texts.update(
                _find_texts(
                    name, variables[name], name.startswith("alertmanager_") and name != "alertmanager_external_url"
                )
            )
    return texts


def find_line_breaks(name: str, value: Any) -> list[str]:
    """Return the places of the one-line secrets inside a variable that end with a line break."""
    places = []
    for keys, text in list_values(value):
        is_secret = SECRET_NAME.search(keys[-1]) or RECEIVER_KEY.search(keys[-1]) or keys[-1].endswith(".key")
        if is_secret and isinstance(text, str) and re.fullmatch(r"\S+\r?\n", text):
            places.append(name + "".join(f"[{key}]" for key in keys))
    return list(dict.fromkeys(places))


def _find_texts(key: str, value: Any, is_receiver: bool) -> Iterator[str]:
    if isinstance(value, Mapping):
        for inner, item in value.items():
            # All secrets of a connector count, whatever their keys are.
            yield from _find_texts(key if key == "secrets" else str(inner), item, is_receiver)
    elif isinstance(value, (list, tuple)):
        for item in value:
            yield from _find_texts(key, item, is_receiver)
    elif (
        value
        and not isinstance(value, bool)
        and (SECRET_NAME.search(key) or holds_secret(key, str(value)) or (is_receiver and RECEIVER_KEY.search(key)))
    ):
        yield str(value)
