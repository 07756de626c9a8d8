#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write all files of a role in one call."""

from __future__ import annotations

DOCUMENTATION = r"""
module: config_files
short_description: Write all configuration files of a role in one call
version_added: 0.1.0
description:
  - Creates directories, writes files and removes obsolete ones, after comparing their content.
  - One call takes as long as one C(template) task, however many files it writes.
  - Validates all files, and looks up their owners and groups, before writing the first one.
  - Replaces each file atomically, with its owner and mode.
  - In YAML, hides the value of a line that ends with two blanks and C(# secret), in the diff and in the checker's message.
  - Refuses a symbolic link in place of a file.
  - Can hold a file back, which reports the difference and leaves the file unchanged.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff, kraftops.kafka.digests]
options:
  directories:
    description: Directories that must exist before the files are written, parents first.
    type: list
    elements: dict
    default: []
    suboptions:
      path: {description: Absolute path., type: path, required: true}
      mode: {description: Permissions., type: str, default: "0755"}
      owner: {description: Owner., type: str, default: root}
      group: {description: Group., type: str, default: root}
  files:
    description: Files to write.
    type: list
    elements: dict
    default: []
    suboptions:
      path: {description: Absolute path., type: path, required: true}
      content: {description: The full text., type: str}
      copy_of: {description: "A file on the host to copy verbatim, instead of O(files[].content).", type: path}
      mode: {description: Permissions as an octal number in quotes., type: str, default: "0644"}
      owner: {description: Owner., type: str, default: root}
      group: {description: Group., type: str, default: root}
      hold:
        description:
          - Do not write the file; report a difference in RV(held).
          - For files that a running process must not load yet at its next start. A missing file is written.
        type: bool
        default: false
      sensitive:
        description: Hide the text. The diff and RV(written) show digests instead.
        type: bool
        default: false
      secrets:
        description: Keys of a properties file whose values are secret although their names do not show it.
        type: list
        elements: str
        default: []
      validate:
        description: A command that must accept the new text; C(%s) is replaced by a temporary file with it.
        type: str
      needs:
        description: Files on the host that the text names. If it changes, O(files[].read_by) must be able to read them.
        type: list
        elements: path
        default: []
      read_by: {description: The user of the program that reads the file., type: str}
  absent_marked:
    description:
      - Patterns, each with a text. Removes files that match, contain the text, and are not listed in O(files). For folders that
        also contain files of other origin.
    type: dict
    default: {}
  absent_globs:
    description:
      - Patterns. Removes files that match and are not listed in O(files). C(**) matches folders of any depth.
      - The diff shows the text of a removed file only if everyone could read it.
    type: list
    elements: str
    default: []
  keep:
    description:
      - A directory on the host, accessible only to root. Files are backed up there, under their full path, before O(files) replace
        them.
      - A call that replaces anything removes the backups of earlier calls, unless it has the same O(keep_for).
    type: path
  keep_for:
    description:
      - Identifies the start of the process that runs with the present files.
      - Calls with the same value add to the backups, and RV(previous) has all of them.
        So a run that was killed before the restart loses none.
    type: str
    default: ""
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Configure | Write the files of Prometheus
  kraftops.kafka.config_files:
    directories:
      - {path: /etc/prometheus/rules}
    files:
      - path: /etc/prometheus/rules/kafka.yml
        content: "{{ lookup('ansible.builtin.template', 'kafka.yml') }}"
        validate: /opt/prometheus/prometheus-3.13.4/promtool check rules %s
    absent_globs: ["/etc/prometheus/rules/*.yml"]
"""

RETURN = r"""
created:
  description: Directories that were created, or whose owner or mode was changed.
  returned: always
  type: list
  elements: str
changed_files:
  description: Files that were written, or whose owner or mode was changed.
  returned: always
  type: list
  elements: str
removed_files:
  description: Obsolete files that were removed.
  returned: always
  type: list
  elements: str
written:
  description: The files with changed text, each with C(path) and the changed lines as C(text); secrets are hidden.
  returned: always
  type: list
  elements: dict
previous:
  description:
    - The input for O(files) that restores the replaced files from their backups in O(keep), with their previous owner and mode.
      Empty without O(keep), and in check mode.
  returned: always
  type: list
  elements: dict
held:
  description: Held files that differ, each with its changed lines.
  returned: always
  type: list
  elements: dict
  sample: [{"path": "/etc/kafka/server.properties", "lines": ["-num.io.threads=8", "+num.io.threads=16"]}]
"""

from typing import Any

from ...module_utils._base.secrets import use_key
from ...module_utils._base.unlogged import UnloggedOptionModule
from ...module_utils._steps.config_files import ARGUMENTS, FilesOptions, write_files
from ...module_utils._steps.step import finish_step


def without_contents(params: FilesOptions) -> dict[str, Any]:
    """Return the arguments without file contents, because -vvv shows them in the result."""
    files = [{key: value for key, value in entry.items() if key != "content"} for entry in params["files"]]
    return {**params, "files": files}


def main() -> None:
    """Run the module."""
    module = UnloggedOptionModule(argument_spec=ARGUMENTS, unlogged="files", supports_check_mode=True)
    module.log(f"Invoked with files={[entry['path'] for entry in module.unlogged]}")
    use_key(module.params["digest_key"])
    params: FilesOptions = module.params.copy()
    params["files"] = module.unlogged
    module.params = without_contents(params)
    finish_step(module, lambda step: write_files(step, params))


if __name__ == "__main__":
    main()
