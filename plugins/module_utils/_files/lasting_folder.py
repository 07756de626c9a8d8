# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a CA that is written into a folder of the control node would still be there for the next run."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple, Optional

# Variables that AWX gives to each job, and what ansible-runner, which runs its jobs, puts into the environment.
AWX_VARIABLES, RUNNER = ("awx_job_id", "tower_job_id"), "AWX_ISOLATED_DATA_DIR"
CI_MARKS = ("CI", "JENKINS_URL", "TF_BUILD", "TEAMCITY_VERSION")
CI_FOLDERS = ("GITHUB_WORKSPACE", "CI_PROJECT_DIR", "WORKSPACE", "BUILD_SOURCESDIRECTORY")
AHEAD = "Run kraftops.kafka.create_authority on your own machine and commit the encrypted files, or use a persistent folder (docs/awx.md)"


class Obstacle(NamedTuple):
    """Why no CA is written into a folder, and what to do; `is_awx` if every job of this kind would meet it."""

    why: str
    fix: str
    is_awx: bool = False


def find_obstacle(folder: str, variables: Mapping[str, Any]) -> Optional[Obstacle]:
    """Return why a CA in this folder would be lost or cannot be written, or None; `variables` are those of a host."""
    path = Path(os.path.realpath(folder))
    is_awx = RUNNER in os.environ or any(name in variables for name in AWX_VARIABLES)
    is_ci = any(os.environ.get(name, "").lower() not in ("", "false", "0") for name in CI_MARKS)
    if (is_awx or is_ci) and not _list_job_folders(variables).isdisjoint((path, *path.parents)):
        job = "AWX or ansible-runner" if is_awx else "CI"
        return Obstacle(f"belongs to this job of {job}, so the key of a new CA would be lost with it", AHEAD, is_awx)
    existing = next(item for item in (path, *path.parents) if os.path.exists(item))
    if not os.access(existing, os.W_OK | os.X_OK) or not existing.is_dir():
        return Obstacle(f"cannot hold a new CA, because {existing} cannot be written", "Use another folder")
    return None


def _list_job_folders(variables: Mapping[str, Any]) -> set[Path]:
    named = [variables.get("inventory_dir"), os.getcwd(), *map(os.environ.get, CI_FOLDERS)]
    if RUNNER in os.environ:  # <folder of the job>/artifacts/<id>
        named.append(os.environ[RUNNER].rpartition("/artifacts/")[0])
    return {Path(os.path.realpath(str(name))) for name in named if name} - {Path("/")}
