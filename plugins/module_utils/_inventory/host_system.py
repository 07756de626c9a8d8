# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what the inventory says about a host's operating system, beyond the table of systems."""

from __future__ import annotations

import re
from typing import Any

from .._base.values import BadValueError, parse_mapping, parse_text
from .._host.hardening import TOOLS
from .._host.operating_systems import PROGRAMS, SYSTEMS, find_named

# A package name, or something that an RPM provides, such as a path; it may have a version. It must not look like an option.
PACKAGE = re.compile(r"[A-Za-z0-9/][A-Za-z0-9/+._:~()=*-]*")
PATH = re.compile(r"(/[A-Za-z0-9_+-][A-Za-z0-9._+-]*)+")


def parse_like(value: Any) -> str:
    """Return the id and version of a system in the table, or an empty string."""
    text = parse_text(value)
    if text and not find_named(text):
        known = ", ".join(f"{system.id} {system.version}" for system in SYSTEMS)
        raise BadValueError("not a supported system", f"Use one of {known}")
    return text


def parse_packages(value: Any) -> dict[str, list[str]]:
    """Return the packages to install for each name."""
    packages = {name: own if isinstance(own, list) else [own] for name, own in parse_mapping(value).items()}
    bad = [
        name
        for name, own in packages.items()
        if not all(isinstance(item, str) and PACKAGE.fullmatch(item) for item in own)
    ]
    if bad:
        raise BadValueError(f"{', '.join(bad)}: not a package", "Use its name, a list of names, or [] for none")
    return packages


def parse_programs(value: Any) -> dict[str, str]:
    """Return the path of each program."""
    programs = parse_mapping(value)
    if unknown := [name for name in programs if name not in PROGRAMS]:
        raise BadValueError(f"unknown: {', '.join(unknown)}", f"Valid keys are {', '.join(PROGRAMS)}")
    paths = {name: path for name, path in programs.items() if (name, path) != ("sudo_tools", "")}
    if bad := [name for name, path in paths.items() if not (isinstance(path, str) and PATH.fullmatch(path))]:
        raise BadValueError(f"{', '.join(bad)}: not an absolute path", "Use letters, digits and / . _ + -")
    if programs.get("sudo_tools") == TOOLS:
        raise BadValueError(
            f"sudo_tools: the tools are in {TOOLS} already", """Use "" if sudo's PATH includes that directory"""
        )
    return programs


# The variables, by the key that choose_system takes.
VARIABLES = {"like": "host_system_like", "packages": "host_package_names", "programs": "host_program_paths"}
