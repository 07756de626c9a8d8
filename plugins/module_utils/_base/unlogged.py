# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep an option that mixes secrets with harmless values out of the host's log and out of -vvv.

no_log does not suit such an option: Ansible takes every string and number below it for a secret. Since ansible-core 2.22, it hides them in
all output for the rest of the run, also inside words, and a module cannot take that back.
"""

from __future__ import annotations

import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

# Ansible quotes an entry of a list whole if it is not a mapping.
_QUOTED_ENTRY = re.compile(r"^Value '.*' (?=in the sub parameter field)", re.DOTALL)


class UnloggedOptionModule(AnsibleModule):
    """A module that takes one option out of its arguments before Ansible sees them. Its checked value is `unlogged`."""

    params: Any  # as in AnsibleModule: each module has its own type of options

    def __init__(self, *arguments: Any, unlogged: str, **rules: Any) -> None:
        """Read the arguments; `unlogged` is the name of the option, which must not be required."""
        self._unlogged_name = unlogged
        super().__init__(*arguments, **rules)
        if self._unlogged_errors:
            self.fail_json(msg=f"{unlogged} is not valid: {_QUOTED_ENTRY.sub('An entry ', self._unlogged_errors[0])}")

    def find_secrets(self) -> Any:
        """Return the part of `unlogged` that Ansible should hide wherever it appears, in the type of the option."""
        return None

    def _load_params(self) -> None:
        super()._load_params()
        name = self._unlogged_name
        option = self.argument_spec[name]
        given = {name: self.params[name]} if name in self.params else {}
        checked = ArgumentSpecValidator({name: option}).validate(given)
        self.unlogged: Any = checked.validated_parameters[name]
        self._unlogged_errors: list[str] = checked.error_messages
        self.params = {**self.params, name: None if self._unlogged_errors else self.find_secrets()}
        self.argument_spec: dict[str, Any] = {**self.argument_spec, name: {"type": option["type"], "no_log": True}}
