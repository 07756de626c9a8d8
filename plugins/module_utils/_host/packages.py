# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask apt or dnf which packages are installed, and whether it could install others. Installs nothing."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Sequence
from fnmatch import fnmatchcase

from .._base.programs import Finished, run_program
from .._files.directories import OPEN, make_directory
from .._results.host_report import PackageObstacles
from .operating_systems import DNF

# The second letter of dpkg-query(1) is the status. The first is only what was selected, such as h for a held package.
INSTALLED = ("i", "W", "t")
FORMAT = "${db:Status-Abbrev}\\t${Package}\\t${Version}\\n"
PATIENCE = 300
SIMULATE = ("apt-get", "--simulate", "--no-install-recommends")
# Other programs hook into apt-get update, and would mistake ours for an update of the system's lists.
OWN_LISTS = """\
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
Acquire::Languages "none";
Dir::State::Lists "{folder}/lists";
Dir::Cache::pkgcache "{folder}/cache";
Dir::Cache::srcpkgcache "";
"""
DNF_WOULD = re.compile("Operation aborted|Nothing to do")
DNF_UNKNOWN = re.compile(r"^No match for argument: (\S+)", re.MULTILINE)
APT_ERROR = re.compile("^(?:E: |W: Failed)(.*)", re.MULTILINE)


def _run(*command: str) -> Finished:
    return run_program(*command, timeout=PATIENCE)


def find_missing(manager: str, names: Sequence[str]) -> list[str]:
    """Return the packages that are not installed; `name=version` may have wildcards, as for apt."""
    wanted = {given: given.partition("=")[::2] for given in names}
    read = read_rpms if manager == DNF else read_debs
    installed = read([name for name, _version in wanted.values()]) if wanted else {}
    return [
        given
        for given, (name, version) in wanted.items()
        if not any(fnmatchcase(found, version or "*") for found in installed.get(name, ()))
    ]


def read_debs(names: Sequence[str]) -> dict[str, list[str]]:
    """Return the versions of those packages that are installed."""
    # dpkg-query fails if one of the names is unknown, but still lists the others.
    output = _run("dpkg-query", "--show", f"--showformat={FORMAT}", "--", *names).text
    found = (line.split("\t") for line in output.splitlines() if line.count("\t") == 2)
    return {name: [version] for status, name, version in found if status[1:2] in INSTALLED}


def read_rpms(names: Sequence[str]) -> dict[str, list[str]]:
    """Return the versions of what provides each name, with and without release: dnf installs that, whatever it is called."""
    found = {}
    for name in names:
        done = _run("rpm", "--query", "--queryformat=%{VERSION} %{EVR} ", "--whatprovides", "--", name)
        found[name] = [] if done.code else done.text.split()
    return found


def spell_for_dnf(name: str) -> str:
    """Return `name=version` as dnf takes it."""
    return name.replace("=", "-", 1)


def ask_manager(manager: str, names: Sequence[str]) -> PackageObstacles:
    """Return what stands in the way of installing packages.

    That is `unknown`, the names that no repository has; the `error` of the package manager; or why it was left `unasked`.
    """
    answer: PackageObstacles = {"unknown": [], "error": "", "unasked": ""}
    try:
        return {**answer, **((ask_dnf if manager == DNF else ask_apt)(names) if names else {})}
    except TimeoutError:
        return {**answer, "unasked": f"{manager} did not answer within {PATIENCE} s"}


def ask_dnf(names: Sequence[str]) -> PackageObstacles:
    """Let dnf plan the installation, and answer no."""
    options = ("--assumeno", "--setopt=install_weak_deps=False", "--setopt=strict=True")
    output = _run("dnf", "install", *options, "--", *map(spell_for_dnf, names)).text
    unknown = [name for name in names if spell_for_dnf(name) in DNF_UNKNOWN.findall(output)]
    if unknown or DNF_WOULD.search(output):
        return {"unknown": unknown}
    return {"error": " ".join((output.partition("Error:")[2] or output).split())}


def ask_apt(names: Sequence[str]) -> PackageObstacles:
    """Let apt simulate the installation. The host's lists may be old or empty, so a failure is checked with fresh, temporary lists."""
    if not _run(*SIMULATE, "-o", "Dir::Cache::pkgcache=", "install", "--", *names).code:
        return {}
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, OPEN)  # apt downloads as its own user
        make_directory(f"{folder}/lists/partial")
        with open(f"{folder}/apt.conf", "w", encoding="utf-8") as stream:
            stream.write(OWN_LISTS.format(folder=folder))
        own = f"--config-file={folder}/apt.conf"
        updated = _run("apt-get", own, "update").text
        done = _run(*SIMULATE, own, "install", "--", *names)
    if not done.code:
        return {}
    if failures := APT_ERROR.findall(updated):
        return {"error": f"the package lists cannot be updated: {failures[0].removeprefix(' to fetch').strip()}"}
    errors = APT_ERROR.findall(done.text)
    lacking = " ".join(
        line for line in errors if re.search("Unable to locate|no installation candidate|not found", line)
    )
    unknown = [name for name in names if name.partition("=")[0] in re.split("[ ']", lacking)]
    return {"unknown": unknown} if unknown else {"error": " ".join(errors) or " ".join(done.text.split())}
