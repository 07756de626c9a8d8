# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about what an earlier inventory has left on a host, and a run does not remove. The files of the earlier run tell what that is."""

from __future__ import annotations

import glob
import os
import re

from ansible.module_utils.basic import AnsibleModule

from .._base.text import shorten_names
from .._host.info import read_text
from .._results.components import CountedWarnings
from .step import give_warning

ARGUMENTS = {
    "glob": {"type": "str", "required": True},
    # A regular expression for lines, with at most one group. Without it, the paths themselves are what is found.
    "pattern": {"type": "str"},
    "declared": {"type": "list", "elements": "str", "default": []},
    "msg": {"type": "str", "required": True},
    "warning": {"type": "str", "default": "left_behind"},
    # The action adds it from the inventory.
    "acknowledged": {"type": "list", "elements": "str", "default": []},
}
PLACEHOLDER = "<found>"


def warn_leftovers(module: AnsibleModule) -> CountedWarnings:
    """Warn once about all that is found and not declared."""
    names = paths = glob.glob(module.params["glob"])
    if pattern := module.params["pattern"]:
        names = []
        for path in paths:
            names += re.findall(pattern, read_text(path), re.MULTILINE)
    # Another spelling of a directory that is in use must never be offered for deletion.
    declared = {os.path.realpath(name) for name in module.params["declared"]}
    if left := sorted({name for name in names if os.path.realpath(name) not in declared}):
        text = module.params["msg"].replace(PLACEHOLDER, shorten_names(left))
        return {"changed": False, "acknowledged": give_warning(module, module.params["warning"], text)}
    return {"changed": False}
