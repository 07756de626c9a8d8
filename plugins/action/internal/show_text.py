# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Print lines verbatim. Callbacks show results as JSON or YAML, with quoted text and escaped line breaks."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.text_block import text_block
from ...module_utils._base.untag import untag_value

try:
    from ansible.module_utils.secrets import mask_secrets
except ImportError:  # before ansible-core 2.22, which hides nothing in printed text
    mask_secrets = str

MASKED = (
    "Ansible has hidden parts of the text above, because they equal a password or a value in a file that Ansible Vault encrypts. "
    "Keep only secrets in such files, and use no ordinary word as a password. This affects only what is printed."
)


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("lines", "title"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the lines in one call, so that those of several hosts are not interleaved."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(
            # Not a list, because Ansible would split a text at its commas.
            {"lines": {"type": "raw", "required": True}, "title": {"type": "str", "default": ""}}
        )
        wanted = untag_value(given["lines"], templated=False)
        lines = [wanted] if isinstance(wanted, str) else [str(line) for line in wanted]
        if lines:
            text = text_block(lines, str(given["title"]))
            # Separated from the result of the previous task, which may be right above.
            self._display.display("\n" + text)
            if mask_secrets(text) != text:
                self._display.warning(MASKED)
        # With -v, the callbacks would print the lines again in their own format.
        return {**result, "changed": False, "_ansible_verbose_override": True}
