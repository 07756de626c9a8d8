# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what another installation has left in the folders that the collection uses too. Changes nothing."""

from __future__ import annotations

import glob
import os
import re
import stat

from .._base.program_dirs import USUAL
from .._results.host_report import OldFiles
from .info import read_text

CONFIG = "/etc/kafka"
# _artifact/install.py leaves this file in every folder that it installs.
MARKER = ".artifact.json"
# The collection writes these, with whatever secrets the inventory has put into them.
OWN_FILES = ("server.properties", "jvm.options")
_KEY_STORE = re.compile(r"(?!.*trust).*\.(jks|jceks|p12|pfx|keystore|keytab)", re.IGNORECASE)
_SECRET = re.compile(r"PRIVATE KEY-----|^[^#\n]*(password|\buser_\w+)[ \t]*=[ \t]*[^\s$]", re.IGNORECASE | re.MULTILINE)


def find_old_programs(folder: str = USUAL) -> str:
    """Return the real path of another installation's Kafka at or in a folder, or an empty string."""
    if os.path.islink(folder) and not os.path.exists(folder):
        return os.path.realpath(folder)
    for home in (folder, *sorted(glob.glob(f"{glob.escape(folder)}/*"))):
        if glob.glob(f"{glob.escape(home)}/libs/kafka-clients-*.jar") and not os.path.exists(f"{home}/{MARKER}"):
            return os.path.realpath(home)
    return ""


def is_old_secret(path: str, config: str = CONFIG) -> bool:
    """Return whether a file that the collection does not write seems to have a key or a password."""
    if not os.path.isfile(path) or os.path.relpath(path, config) in OWN_FILES:
        return False
    return bool(_KEY_STORE.fullmatch(os.path.basename(path)) or _SECRET.search(read_text(path)))


def find_open_secrets(config: str = CONFIG) -> list[str]:
    """Return the old secrets that every user of the host can read."""
    found = []
    for folder, folders, names in os.walk(config):
        if not os.stat(folder).st_mode & stat.S_IXOTH:
            folders.clear()
            continue
        for path in (os.path.join(folder, name) for name in names):
            if not os.path.islink(path) and is_old_secret(path, config) and os.stat(path).st_mode & stat.S_IROTH:
                found.append(path)
    return sorted(found)


def describe_old_files() -> OldFiles:
    """Return the old `programs` and the `open_secrets`, each only if there are any."""
    old_files: OldFiles = {}
    if programs := find_old_programs():
        old_files["programs"] = programs
    if secrets := find_open_secrets():
        old_files["open_secrets"] = secrets
    return old_files
