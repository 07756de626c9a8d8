# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write a new inventory on the control node: all of its files, or none."""

from __future__ import annotations

import os
import shutil
import tempfile
from pathlib import Path
from typing import Any

import yaml
from ansible.plugins.action import ActionBase

from ...module_utils._base.untag import JINJA, untag_value
from ...module_utils._files.atomic import flush_file, flush_folder, rename_durably

HEADER = "# Written by adopt.yml, from what was found on the running nodes.\n---\n"
WIDTH = 140


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("path", "files"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Write the files, or only show them in check mode."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        folder = Path(os.path.expanduser(str(self._task.args["path"])).rstrip("/")).absolute()
        texts = {str(name): _write_text(data) for name, data in untag_value(self._task.args["files"]).items()}
        diff = [
            {"before": "", "after": text, "before_header": "(new)", "after_header": str(folder / name)}
            for name, text in texts.items()
        ]
        try:
            _create_folder(folder, texts, self._task.check_mode)
        except OSError as problem:
            return {**result, "failed": True, "msg": f"Cannot write {folder} on the control node: {problem.strerror}"}
        return {**result, "changed": True, "diff": diff}


class _Dumper(yaml.SafeDumper):
    """Writes what was found on a host so that Ansible never evaluates it, and each topic or ACL on a line of its own."""

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        """Mark a text that looks like a template."""
        return super().represent_scalar("!unsafe" if JINJA.search(value) else tag, value, style)

    def represent_sequence(self, tag: str, sequence: Any, flow_style: bool | None = None) -> yaml.SequenceNode:
        """Write the mappings in a list in braces."""
        node = super().represent_sequence(tag, sequence, flow_style)
        for item in node.value:
            if isinstance(item, yaml.MappingNode):
                item.flow_style = True
        return node


def _write_text(data: Any) -> str:
    """Return data as YAML that people can edit."""
    return HEADER + yaml.dump(data, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=WIDTH)


def _create_folder(folder: Path, texts: dict[str, str], check: bool) -> None:
    """Write the files into a temporary folder beside the new one, and rename it."""
    if os.path.lexists(folder):
        raise FileExistsError(0, "it already exists")
    if check:
        return
    folder.parent.mkdir(parents=True, exist_ok=True)
    temporary = Path(tempfile.mkdtemp(prefix=f".{folder.name}.", dir=folder.parent))
    try:
        for name, text in texts.items():
            (temporary / name).parent.mkdir(exist_ok=True)
            (temporary / name).write_text(text, encoding="utf-8")
            flush_file(str(temporary / name))
            flush_folder(str((temporary / name).parent))
        temporary.chmod(0o755)
        rename_durably(str(temporary), str(folder))
    except OSError:
        shutil.rmtree(temporary, ignore_errors=True)
        raise
