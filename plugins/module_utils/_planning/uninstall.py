# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What to remove from a host: the counterpart of the steps that set up its components."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

PROGRAMS = "/opt"


def find_installed(components: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return the units, files and program folders of components. Packages and accounts stay: others may use them."""
    steps = []
    for component in components.values():
        steps += component["steps"]
    artifacts = [step["artifact_install"] for step in steps if "artifact_install" in step]
    installed = [f"{artifact.get('root', PROGRAMS)}/{artifact['component']}" for artifact in artifacts]
    folders = _collect(steps, "config_files", "directories", "path")
    rules = [step["jmx_rules"]["path"] for step in steps if "jmx_rules" in step]
    return {
        "units": _collect(steps, "systemd_units", "units", "name"),
        "files": _collect(steps, "config_files", "files", "path") + rules,
        "programs": installed + [path for path in folders if path.startswith(f"{PROGRAMS}/")],
    }


def _collect(steps: Iterable[Mapping[str, Any]], module: str, option: str, key: str) -> list[str]:
    values = []
    for step in steps:
        for item in step.get(module, {}).get(option, ()):
            values.append(str(item[key]))
    return list(dict.fromkeys(values))
