# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create directories with the mode that is asked for. `os.makedirs` obeys the umask, which hardened hosts set to 027 or 077."""

from __future__ import annotations

import os

OPEN = 0o755


def make_directory(path: str, mode: int = OPEN) -> None:
    """Create a missing directory, and missing parents that everyone can pass. Existing ones are left unchanged."""
    path = os.path.abspath(path)
    if os.path.isdir(path):
        return
    make_directory(os.path.dirname(path))
    try:
        os.mkdir(path, mode)
    except FileExistsError:
        if not os.path.isdir(path):
            raise
    else:
        os.chmod(path, mode)
