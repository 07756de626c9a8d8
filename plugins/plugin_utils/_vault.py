# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read files of the control node that Ansible Vault may have encrypted."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase

from ._pem import VAULT, convert_to_pem, read_pem


def make_reader(action: ActionBase | LookupBase, task_vars: dict[str, Any] | None) -> Callable[[str], str]:
    """Return a function that returns a file as decrypted PEM text, or raises ValueError."""
    lookup = lookup_loader.get("ansible.builtin.file", loader=action._loader, templar=action._templar)

    def read(path: str) -> str:
        text = read_pem(path)
        if not text.startswith(VAULT):
            return text
        try:
            decrypted = str(lookup.run([path], task_vars, rstrip=False)[0])
        except AnsibleError as problem:
            raise ValueError(str(problem).partition("\n")[0]) from problem
        return convert_to_pem(decrypted.encode("utf-8", "surrogateescape"))

    return read
