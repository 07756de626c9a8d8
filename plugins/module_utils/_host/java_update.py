# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whether Java has been updated under the running Kafka process, as unattended upgrades do."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Optional

from .._base.text import shorten_names
from .._results.process_info import JavaUpdate, LoadedJava
from .info import parse_assignments, read_text


def find_java_update(loaded: Optional[LoadedJava]) -> Optional[JavaUpdate]:
    """Compare the Java of a start with the one at the same path now; return None if they are the same, or one is unknown."""
    if not loaded:
        return None
    # Debian replaces the files in place. RHEL installs another folder, and changes a link.
    home = os.path.realpath(loaded["path"]).removesuffix("/bin/java")
    release = parse_assignments(read_text(os.path.join(home, "release")))
    running = loaded["runtime_version"] or loaded["version"]
    installed = release.get("JAVA_RUNTIME_VERSION") or release.get("JAVA_VERSION")
    return {"running": running, "installed": installed} if running and installed and running != installed else None


def describe_java_update(update: JavaUpdate) -> str:
    """Return both versions in a clause."""
    return f"Kafka still runs Java {update['running']}, but {update['installed']} is installed"


def format_java_updates(updates: Mapping[str, Optional[JavaUpdate]]) -> list[str]:
    """Return one line for all hosts with the same update."""
    hosts: dict[str, list[str]] = {}
    for host, update in updates.items():
        if update:
            hosts.setdefault(describe_java_update(update), []).append(host)
    advice = "To load it, run kraftops.kafka.rolling_restart"
    return [f"{shorten_names(names)}: {text}. {advice}." for text, names in hosts.items()]
