# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how the node exporters that run on a host were started. Changes nothing."""

from __future__ import annotations

import os
from collections.abc import Sequence

from .._results.installations import NodeExporter
from .info import user_name
from .installation import list_commands
from .old_files import MARKER

# The textfile directory that each program reads without an option. Debian's build has one.
PROGRAMS = {
    "node_exporter": "",
    "node-exporter": "",
    "prometheus-node-exporter": "/var/lib/prometheus/node-exporter",
}


def find_node_exporters() -> list[NodeExporter]:
    """Return the settings of each running node exporter."""
    return [_describe(pid, words) for pid, words in list_commands(PROGRAMS).items()]


def _describe(pid: int, words: Sequence[str]) -> NodeExporter:
    address, _colon, port = _find_option(words, "--web.listen-address").rpartition(":")
    folder = _find_option(words, "--collector.textfile.directory") or PROGRAMS[os.path.basename(words[0])]
    is_off = "--collector.disable-defaults" in words and "--collector.textfile" not in words
    if is_off or "--no-collector.textfile" in words or not folder.startswith("/") or "*" in folder:
        folder = ""
    return {
        "pid": pid,
        "own": os.path.exists(os.path.join(os.path.dirname(words[0]), MARKER)),
        "address": address.strip("[]"),
        "port": int(port) if port.isdecimal() else 9100,
        "has_web_config": bool(_find_option(words, "--web.config.file") or _find_option(words, "--web.config")),
        "textfile_dir": os.path.normpath(folder) if folder else "",
        "textfile_owner": user_name(os.stat(folder).st_uid) if os.path.isdir(folder) else "",
    }


def _find_option(words: Sequence[str], name: str) -> str:
    """Return the first value of an option, which follows an equals sign or is the next word."""
    for word, following in zip(words, [*words[1:], ""]):
        if word == name:
            return following
        if word.startswith(f"{name}="):
            return word.partition("=")[2]
    return ""
