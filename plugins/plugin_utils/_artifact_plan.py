# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the source and the digest of an artifact, on the control node."""

from __future__ import annotations

from ..module_utils._artifact.catalogue import SourcePlan, suggest_entry
from ..module_utils._artifact.published_digest import published_digest
from ..module_utils._artifact.source import plan_sources
from ..module_utils._steps.artifact_install import InstallOptions
from ._artifact_components import components


def plan_artifact(arguments: InstallOptions) -> tuple[dict[str, SourcePlan], list[str]]:
    """Return the plan for all architectures, and a warning if the digest was read from where it is published."""
    component, version = arguments["component"], arguments["version"]
    plans = plan_sources(components(arguments["catalogue"]), component, version, arguments["source"])
    warnings: list[str] = []
    for plan in plans.values():
        address = plan.pop("published", "")
        if address:
            plan["digest"] = published_digest(address)
            pinned = suggest_entry(component, version, "any", "sha512").replace("sha512:…", plan["digest"])
            warnings.append(f"{component} {version}: its digest is not pinned; it was read from {address}. {pinned}.")
    return plans, warnings[:1]
