# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: host_library."""

from __future__ import annotations

DOCUMENTATION = r"""
name: host_library
short_description: (Internal) What programs on a host need of this collection
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Some programs of the collection run on hosts without Ansible, such as the probes. They import helpers of the collection.
  - Returns the files that they import, directly and through each other, and the directories for them, as
    M(kraftops.kafka.config_files) takes them.
options:
  _terms:
    description: Programs on the control node.
    type: list
    elements: path
    required: true
  directory:
    description: The directory of the host that the programs have on their C(sys.path).
    type: path
    required: true
"""

EXAMPLES = r"""
- name: Configure | Write a probe and what it imports
  kraftops.kafka.config_files:
    directories: "{{ library.directories }}"
    files: "{{ library.files }}"
  vars:
    library: "{{ lookup('kraftops.kafka.host_library', role_path ~ '/files/kafka-probe', directory='/opt/kraftops_kafka/lib') }}"
"""

RETURN = r"""
_raw:
  description: One dict with C(directories) and C(files), both sorted by their C(path).
  type: list
  elements: dict
"""

from pathlib import PurePosixPath
from typing import Any, TypedDict

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._host_library import find_library


class LibraryFiles(TypedDict):
    """The options of config_files that install the library."""

    directories: list[dict[str, str]]
    files: list[dict[str, str]]


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], _variables: Any = None, *, directory: str, **_options: Any) -> list[LibraryFiles]:
        """Return directories and files."""
        home = PurePosixPath(str(directory))
        library = {home / path: text for path, text in find_library(map(str, terms)).items()}
        folders: set[PurePosixPath] = set()
        for parent in {path.parent for path in library}:
            folders.update(folder for folder in (parent, *parent.parents) if folder.is_relative_to(home))
        return [
            {
                "directories": [{"path": str(folder)} for folder in sorted(folders)],
                "files": [{"path": str(path), "content": text} for path, text in library.items()],
            }
        ]
