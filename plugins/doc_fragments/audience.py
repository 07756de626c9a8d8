# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whom a plugin is for, as meta/surface.yml lists it."""

from __future__ import annotations


class ModuleDocFragment:
    """Documentation that all plugins share."""

    PUBLIC = r"""
options: {}
notes:
  - For users. Call it in your own plays.
"""

    INTERNAL = r"""
options: {}
notes:
  - Internal. The playbooks of this collection call it and prepare its input; run those instead.
"""
